#!/usr/bin/env bash
# Follows the manual on a fresh Debian without a network: installs a bundle, processes documents, joins and recovers
# a cluster, upgrades from an older package during uploads, rolls back, removes and purges.
# usage: bare.sh BUNDLE MAKER.pub OLDER.deb FOLDER   (root; FOLDER keeps the fresh Debian for the next time)
set -euo pipefail
bundle=$(realpath "$1") key=$(realpath "$2") older=$(realpath "$3") base=${4:?the folder is empty: set DEBIAN=FOLDER}
if [ ! -e "$base/ready" ]; then
	[ ! -e "$base" ] || packaging/remove.sh "$base"
	debootstrap --variant=minbase --include=systemd-sysv bookworm "$base" "$(apt-get indextargets --format '$(REPO_URI)' | head -n 1)" >/dev/null
	umount -q "$base/proc" "$base/sys" || true # some machines keep them mounted
	touch "$base/ready"
fi
root=$(mktemp -d)
trap 'rm -rf --one-file-system "$root"' EXIT
mkdir -p .cache
cp -a "$base/." "$root"
cp "$bundle" "$root/root/recto-new.bundle"
cp "$key" "$root/root/maker.key.pub"
cp "$older" "$root/root/older.deb"
cat >"$root/root/try" <<'IN'
#!/bin/bash
set -eE
trap 'echo "FAILED in line $LINENO: $BASH_COMMAND"; journalctl -u recto --no-pager | tail -n 30' ERR
cd /root
export HOME=/root DEBIAN_FRONTEND=noninteractive began=$SECONDS
say() { echo "$((SECONDS - began)) s: $*"; }
fresh() { # a fresh machine again
	apt-get purge -y -qq recto >/dev/null
	rm -rf /var/lib/recto /var/lib/private/recto
}
all() { recto ls --json -n 500; }
await_ready() { # [FLAGS that select the node]
	for _ in $(seq 120); do
		if recto status "$@" 2>/dev/null | grep ', ready$' >/dev/null; then return; fi
		sleep 1
	done
	return 1
}

say "a fresh Debian $(cat /etc/debian_version); network: $(ls /sys/class/net | xargs); systemd: $(systemctl is-system-running || true)"
tar xf recto-*.bundle
sha256sum --quiet -c SHA256SUMS
say "the bundle is whole"
apt install -y --no-install-recommends ./recto_*.deb 2>&1 | grep -o 'Recto runs.*token='
say "installed: $(recto version)"
find /usr/share/doc/recto -name '*.md' | while read -r page; do
	for link in $(grep -oP '\]\(\K[^)#:]+(?=[)#])' "$page" || true); do
		[ -e "${page%/*}/$link" ] || { echo "$page links to $link, which is not installed"; exit 1; }
	done
done
ls /usr/share/man/man1/recto.1.gz /usr/share/{bash-completion/completions/recto,zsh/vendor-completions/_recto,fish/vendor_completions.d/recto.fish} >/dev/null
say "the manual has no dead links; the man page and the completions are installed"
for file in $(grep -rhoP 'packaging/samples/[\w./-]*\w' /usr/share/doc/recto --include='*.md' | sort -u); do
	[ -e "/usr/share/doc/recto/$file" ] || { echo "an example names $file, which is not installed"; exit 1; }
done
cp /usr/share/doc/recto/packaging/samples/*.pdf .
say "the files of the examples are installed"
recto submit --wait e-invoice.pdf >fields
say "first document: $(head -n 1 fields)"
recto submit --wait invoice-scanned.pdf >fields
say "first scan: $(head -n 1 fields)"
recto tools bundle verify recto-*.bundle --key maker.key.pub
sed 's/Recto/Resto/' recto-new.bundle >changed
if recto tools bundle verify changed --key maker.key.pub; then exit 1; fi
systemctl stop recto
recto nodes rebuild --config /etc/recto/recto.toml
systemctl start recto
await_ready
recto submit --wait e-invoice-zugferd.pdf >fields
[ -z "$(find /var/lib/recto/ -user root)" ]
say "the service runs after a rebuild by root: $(head -n 1 fields)"
systemd-analyze security recto --no-pager | tail -n 1

recto up --data first --name first --listen 127.0.0.1:8520 --peer-listen 127.0.0.1:8521 >first.log 2>&1 & first=$!
await_ready --data first
recto submit --data first --wait e-invoice.pdf >/dev/null
systemctl stop recto
rm -r /var/lib/recto /var/lib/private/recto
token=$(recto nodes token create --data first 2>&1 | grep -o 'rct1[^ ]*')
printf '[cluster]\njoin = "127.0.0.1:8521"\ntoken = "%s"\nadvertise = "127.0.0.1"\n' "$token" >>/etc/recto/recto.toml
systemctl start recto
await_ready
timeout 180 recto nodes --wait --min-nodes 2 >/dev/null 2>&1
say "the service joined a cluster"
kill -9 $first
systemctl stop recto
echo yes | recto nodes recover --config /etc/recto/recto.toml >/dev/null 2>&1
systemctl start recto
await_ready
recto submit --wait e-invoice-zugferd.pdf >/dev/null
all | grep '"e-invoice.pdf"' >/dev/null
say "recovered after the loss of the other node"
fresh

began=$SECONDS
apt install -y --no-install-recommends ./older.deb >/dev/null 2>&1
echo "127.0.0.1 localhost" >/etc/hosts # that version needs it
export RECTO_HOME=/var/lib/recto
say "an older package: $(recto version)"
for _ in $(seq 100); do recto submit --wait e-invoice.pdf >/dev/null 2>&1 && break; sleep 0.3; done
flow() { # each file is sent until somebody says that it arrived
	for n in $(seq 1000); do
		[ ! -e stop ] || break
		{ cat e-invoice.pdf; echo "% $n"; } >"flow-$n.pdf"
		until recto submit "flow-$n.pdf" >/dev/null 2>&1; do [ ! -e stop ] || break 2; sleep 0.1; done
		echo "flow-$n.pdf" >>arrived
	done
}
flow & flow=$!
sleep 5
before=$(wc -l <arrived)
apt install -y --no-install-recommends ./recto_*.deb >/dev/null 2>&1
say "upgraded to $(recto version) after $before documents"
sleep 10
touch stop && wait $flow
for _ in $(seq 120); do all | grep -E '"state": ?"(queued|reading|received)"' >/dev/null || break; sleep 1; done
say "$(wc -l <arrived) documents were acknowledged, $before of them before the upgrade; one came earlier"
all >all
missing=0
while read -r f; do [ "$(grep -c "\"$f\"" all)" = 1 ] || { missing=$((missing + 1)); echo "$f: $(grep -c "\"$f\"" all) times"; }; done <arrived
say "missing or twice: $missing; states: $(grep -oE '"state": ?"[a-z]+"' all | sort | uniq -c | xargs)"
[ "$missing" = 0 ]
apt install -y --allow-downgrades ./older.deb >/dev/null 2>&1
await_ready
[ "$(all | grep -c '"flow-')" -ge "$(wc -l <arrived)" ]
say "rolled back to $(recto version) with all documents"
apt install -y --no-install-recommends ./recto_*.deb >/dev/null 2>&1

echo '# mine' >>/etc/recto/recto.toml
apt remove -y recto 2>&1 | grep -i stay || true
[ ! -e /usr/bin/recto ]
[ -e /etc/recto/recto.toml ]
[ -d /var/lib/private/recto/blobs ]
say "removed: documents and settings stay"
apt install -y --no-install-recommends ./recto_*.deb >/dev/null 2>&1
grep -q '^# mine' /etc/recto/recto.toml
[ "$(all | grep -c '"flow-')" -gt "$before" ]
say "installed again: documents and settings are there"
apt purge -y recto 2>&1 | grep -i stay || true
[ ! -e /etc/recto/recto.toml ]
[ -d /var/lib/private/recto/blobs ]
say "purged: documents stay"
echo "ALL WELL"
IN
chmod +x "$root/root/try"
cat >"$root/etc/systemd/system/try.service" <<'IN'
[Unit]
After=multi-user.target
[Service]
Type=oneshot
ExecStart=/bin/sh -c '/root/try >/root/said 2>&1; systemctl poweroff --no-block'
IN
mkdir -p "$root/etc/systemd/system/graphical.target.wants"
ln -s ../try.service "$root/etc/systemd/system/graphical.target.wants/try.service"
systemd-nspawn --quiet --boot --private-network --register=no --keep-unit --directory="$root" >.cache/bare-boot.log 2>&1 || true
cat "$root/root/said"
grep -q 'ALL WELL' "$root/root/said"
