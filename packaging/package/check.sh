#!/usr/bin/env bash
# Checks the packages: lints the rpm, runs its binary on the oldest supported glibc, and installs, upgrades, downgrades
# and removes both packages under systemd in a fresh Debian. The OLDER packages are those of an earlier release.
# usage: check.sh RPM DEB OLD_LIBRARIES FOLDER [OLDER_RPM OLDER_DEB]   (root; FOLDER keeps the fresh Debian for the next time)
set -euo pipefail
rpm=$(realpath "$1") deb=$(realpath "$2") libraries=$3 base=${4:?}
root=$(mktemp -d)
trap 'rm -rf --one-file-system "$root"' EXIT

rpmlint --ignore-unused-rpmlintrc --rpmlintrc packaging/package/rpmlintrc "$rpm"

# This root holds no other libraries than glibc and the C++ runtime of RHEL 8's age.
mkdir -p "$root"/old/{lib64,proc,tmp}
cp -a "$libraries"/*/sysroot/lib64/*.so* "$libraries"/lib/lib{stdc++,gcc_s}.so.* "$root/old/lib64/"
rpm2cpio "$rpm" | (cd "$root/old" && cpio -id --quiet ./usr/bin/recto)
cp packaging/samples/invoice-scanned.pdf "$root/old/"
in_old_root() { HOME=/tmp unshare --mount --pid --fork --mount-proc --root "$root/old" "$@"; }
in_old_root /lib64/libc.so.6 | sed -n 1p
in_old_root /usr/bin/recto extract invoice-scanned.pdf | grep -F 520.29
rm -rf "$root/old"

if [ ! -e "$base/ready" ]; then
	[ ! -e "$base" ] || packaging/remove.sh "$base"
	mirror=$(apt-get indextargets --format "\$(REPO_URI)" | sed -n 1p)
	debootstrap --variant=minbase --include=systemd-sysv,rpm bookworm "$base" "$mirror" >/dev/null
	umount -q "$base/proc" "$base/sys" || true # some machines keep them mounted
	touch "$base/ready"
fi
cp -a "$base/." "$root"
cp "$rpm" "$root/root/new.rpm" && cp "$deb" "$root/root/new.deb"
if [ $# = 6 ]; then cp "$5" "$root/root/older.rpm" && cp "$6" "$root/root/older.deb"; fi
cp packaging/package/lifecycle.sh "$root/root/"
touch "$root/.recto-disposable"
cat >"$root/etc/systemd/system/lifecycle.service" <<'END'
[Unit]
Requires=multi-user.target
After=multi-user.target
[Service]
Type=oneshot
ExecStart=/bin/sh -c '/root/lifecycle.sh >/root/log 2>&1; systemctl poweroff --no-block'
END
systemd-nspawn --quiet --boot --private-network --register=no --keep-unit --directory="$root" systemd.unit=lifecycle.service >.cache/packages-boot.log 2>&1 || true
cat "$root/root/log"
grep -qx 'all cases pass' "$root/root/log"
