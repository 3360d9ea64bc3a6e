#!/usr/bin/env bash
# Makes a container image without a container engine: the program, and of Debian the C and C++ libraries, the authorities
# that sign certificates, and time zones. Docker, Podman and containerd load the file.
# usage: image.sh PROGRAM VERSION ARCHITECTURE FILE
set -euo pipefail
program=$(realpath "$1") tag=${2//[~+]/-} arch=$3 out=$(realpath -m "$4") user=65532
created=$(date -u -d "@${SOURCE_DATE_EPOCH:-$(date +%s)}" +%FT%TZ)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# apt checks the signatures of what it downloads, also for another processor than this machine's.
mkdir -p apt/lists/partial cache/archives/partial root/{tmp,data,usr/bin,etc/ssl/certs,var/lib/dpkg/status.d} && : >status
apt() { apt-get -qq -o APT::Architecture="$arch" -o APT::Architectures::="$arch" -o Dir::State="$work/apt" -o Dir::State::status="$work/status" -o Dir::Cache="$work/cache" -o APT::Sandbox::User=root "$@"; }
apt update
apt download libc6 libgcc-s1 libstdc++6 ca-certificates tzdata
for p in *.deb; do
	dpkg-deb -x "$p" root
	dpkg-deb -f "$p" >"root/var/lib/dpkg/status.d/${p%%_*}" # scanners look there for what to warn of
done
# Vulnerability scanners identify the distribution by these files.
apt download base-files
dpkg-deb -x base-files_*.deb base
install -D -m 644 base/usr/lib/os-release root/usr/lib/os-release
ln -s ../usr/lib/os-release root/etc/os-release
cp base/etc/debian_version root/etc/
# Since Debian 13, packages have files only below /usr, but programs still name their loader in /lib or /lib64.
for dir in lib lib64; do
	if [ ! -e "root/$dir" ] && [ -d "root/usr/$dir" ]; then ln -s "usr/$dir" "root/$dir"; fi
done
cat root/usr/share/ca-certificates/mozilla/*.crt >root/etc/ssl/certs/ca-certificates.crt
rm -rf root/usr/share/{man,lintian,bug,locale,ca-certificates} root/usr/sbin root/usr/lib/*/gconv
find root/usr/share/doc -type f ! -name copyright -delete
cat >root/etc/passwd <<<"recto:x:$user:$user:Recto:/data:/"
cat >root/etc/group <<<"recto:x:$user:"
install -m 755 "$program" root/usr/bin/recto
chmod 1777 root/tmp
chmod 700 root/data

tar --sort=name --owner=0 --group=0 --numeric-owner --exclude=./data -C root -cf layer.tar .
tar --owner=$user --group=$user --numeric-owner -C root -rf layer.tar ./data

# The image, as https://github.com/opencontainers/image-spec has it: each part is named by its digest.
mkdir -p image/blobs/sha256
part() { # FILE: prints how others refer to it
	local sum size
	sum=$(sha256sum "$1" | cut -c-64) size=$(stat -c %s "$1")
	mv "$1" "image/blobs/sha256/$sum"
	echo "{\"digest\": \"sha256:$sum\", \"size\": $size}"
}
diff=sha256:$(sha256sum layer.tar | cut -c-64)
gzip -n layer.tar
layer=$(part layer.tar.gz)
# The health check's durations are in nanoseconds. Its start period allows for rebuilding a large index.
jq -n --arg arch "$arch" --arg diff "$diff" --arg version "$2" --arg user "$user:$user" --arg created "$created" '{
	architecture: $arch, os: "linux", created: $created, rootfs: {type: "layers", diff_ids: [$diff]},
	history: [{created: $created, created_by: "make image", comment: ("Recto " + $version + " and libraries from Debian")}],
	config: {
		User: $user, WorkingDir: "/data", Volumes: {"/data": {}}, Env: ["PATH=/usr/bin", "HOME=/data", "RECTO_HOME=/data"],
		Entrypoint: ["/usr/bin/recto"], Cmd: ["up", "--default-listen", ":8420"], ExposedPorts: {"8420/tcp": {}, "8421/tcp": {}, "8422/tcp": {}},
		Healthcheck: {Test: ["CMD", "/usr/bin/recto", "nodes", "ready"], Interval: 30000000000, Timeout: 10000000000, StartPeriod: 1800000000000, Retries: 3},
		Labels: {
			"org.opencontainers.image.title": "Recto", "org.opencontainers.image.version": $version,
			"org.opencontainers.image.licenses": "Apache-2.0", "org.opencontainers.image.created": $created
		}
	}}' >config
config=$(part config)
jq -n --argjson config "$config" --argjson layer "$layer" '("application/vnd.oci.image." as $kind | {
	schemaVersion: 2, mediaType: ($kind + "manifest.v1+json"),
	config: ($config + {mediaType: ($kind + "config.v1+json")}), layers: [$layer + {mediaType: ($kind + "layer.v1.tar+gzip")}]})' >manifest
jq -n --argjson manifest "$(part manifest)" --arg tag "$tag" --arg arch "$arch" '{schemaVersion: 2, manifests: [($tag, "latest") as $name | $manifest + {
	mediaType: "application/vnd.oci.image.manifest.v1+json", platform: {os: "linux", architecture: $arch},
	annotations: {"org.opencontainers.image.ref.name": $name, "io.containerd.image.name": ("docker.io/library/recto:" + $name)}}]}' >image/index.json
echo '{"imageLayoutVersion": "1.0.0"}' >image/oci-layout
# docker load reads this list. So does podman load, because index.json has two entries; in the OCI format, Podman would
# ignore the health check.
jq -n --argjson config "$config" --argjson layer "$layer" --arg tag "$tag" \
	'def path: "blobs/" + (.digest | sub(":"; "/")); [{Config: ($config | path), RepoTags: ["recto:" + $tag, "recto:latest"], Layers: [$layer | path]}]' >image/manifest.json
mkdir -p "$(dirname "$out")"
tar --sort=name --owner=0 --group=0 --numeric-owner -C image -cf "$out" .
echo "$out: recto:$tag"
