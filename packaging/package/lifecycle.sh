#!/usr/bin/env bash
# The part of check.sh that runs inside the fresh Debian, beside new.rpm, new.deb and optionally older.rpm and older.deb.
set -Eeuo pipefail
[ -e /.recto-disposable ] || { echo "This script deletes /var/lib/recto, so it runs only in a disposable system. Run: make soak NAME=packages" >&2 && exit 1; }
trap 'echo "FAILED in line $LINENO: $BASH_COMMAND"; journalctl -u recto --no-pager | tail -n 30' ERR
cd /root
export HOME=/root
config=/etc/recto/recto.toml

# Debian's rpm database does not list the system's libraries, hence --nodeps.
install_rpm() { rpm --force-debian -U --nodeps --force "$1.rpm"; }
install_deb() { dpkg -i "$1.deb" >/dev/null; }
purge_rpm() { rpm --force-debian -e recto; }
purge_deb() { dpkg -P recto >/dev/null; }

# expect_running restarts the service, and waits until the node is ready on the address of the configuration file.
expect_running() {
	systemctl restart recto
	for _ in $(seq 120); do
		if recto status 2>/dev/null | grep ', ready$' >/dev/null; then return; fi
		sleep 1
	done
	return 1
}
expect_private() {
	[ "$(stat -c '%a %U %G' $config)" = "640 root recto-config" ]
	if setpriv --reuid 65534 --regid 65534 --clear-groups cat $config 2>/dev/null; then return 1; fi
}
expect_nothing_left() {
	rm -rf /var/lib/recto /var/lib/private/recto
	local left
	left=$(find /etc /usr -name '*recto*' ! -name '*irecto*')
	[ -z "$left" ] || { echo "left behind: $left" && return 1; }
}

# Fedora, RHEL and SUSE disable every service that their presets do not name.
mkdir -p /etc/systemd/system-preset
for preset in disable enable; do
	echo "$preset *" >/etc/systemd/system-preset/99-default.preset
	install_rpm new
	[ "$(systemctl is-enabled recto || true) $(systemctl is-active recto || true)" = "${preset}d inactive" ]
	[ ! -e /var/lib/recto ]
	rpm -V --nodeps recto
	[ "$(rpm -qL recto)" = /usr/share/licenses/recto/LICENSE ]
	expect_private
	expect_running
	purge_rpm
	[ "$(systemctl is-active recto || true)" = inactive ]
	expect_nothing_left
done
echo "rpm: follows the presets, starts nothing, and leaves nothing behind"

install_deb new
[ "$(systemctl is-enabled recto) $(systemctl is-active recto)" = "enabled active" ]
expect_private
expect_running
purge_deb
expect_nothing_left
echo "deb: enables and starts the service, and leaves nothing behind"

for format in rpm deb; do
	[ -e older.$format ] || { echo "$format: upgrade skipped, because there is no older package" && continue; }
	install_$format older
	echo '# edited' >>$config
	expect_running
	for version in new older new; do
		install_$format $version
		systemctl is-enabled --quiet recto
		expect_private
		grep -qx '# edited' $config
		expect_running
	done
	purge_$format
	if [ $format = rpm ]; then rm $config.rpmsave && rmdir /etc/recto; fi # rpm saves an edited file
	expect_nothing_left
	echo "$format: the service reads its edited, private configuration after an upgrade and a downgrade"
done
echo "all cases pass"
