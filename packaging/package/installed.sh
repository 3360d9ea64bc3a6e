#!/bin/sh
# Runs after the package was installed or upgraded. deb: configure [OLD VERSION]; rpm: 1 or 2.
set -e

# An upgrade keeps the mode of an edited file, and up to 0.9.0 everybody could read this one.
config=/etc/recto/recto.toml
if [ "$(stat -c '%a %u %g' $config 2>/dev/null)" = "644 0 0" ] && ! dpkg-statoverride --list $config >/dev/null 2>&1; then
	chgrp recto-config $config
	chmod 640 $config
fi
rm -f /etc/systemd/system/recto.service.d/config-group.conf # see removed.sh
rmdir /etc/systemd/system/recto.service.d 2>/dev/null || true

# The rpm leaves it to the distribution's presets whether the service is enabled, and does not start it.
if [ "$1" = 1 ]; then
	systemctl --no-reload preset recto.service >/dev/null 2>&1 || true
	echo "To start Recto: systemctl enable --now recto. Then: journalctl -u recto | grep setup"
fi
[ -d /run/systemd/system ] || exit 0
systemctl daemon-reload
before=$2
if [ -e /etc/recto/.removed ]; then # dpkg calls it an upgrade when settings of a removed package are there
	rm /etc/recto/.removed
	before=
fi
case "$1:$before" in
configure:?* | 2:*) # an upgrade: whoever stopped the service finds it stopped
	systemctl try-restart recto.service
	exit 0 ;;
configure:) ;;
*) exit 0 ;;
esac
since=$(date '+%F %T')
systemctl enable --now recto.service || {
	echo "recto does not start: journalctl -u recto says why"
	exit 0
}
for _ in $(seq 30); do
	log=$(journalctl -u recto.service -o cat --no-pager --since "$since" 2>/dev/null) || true
	link=$(echo "$log" | grep -o 'https\{0,1\}://[^ ]*/setup?token=[^ ]*' | tail -n 1) || true
	ready=$(echo "$log" | grep -o 'msg=ready\|"msg":"ready"') || true
	[ -z "$link$ready" ] || break
	sleep 1
done
if [ -n "$link" ]; then
	echo "Recto runs. Create your account with this one-time link: $link"
elif [ -n "$ready" ]; then
	echo "Recto runs, with the documents and accounts that were here."
else
	echo "Recto is starting: journalctl -u recto shows how far it is, and the one-time link for your account."
fi
