# shellcheck shell=bash
# Starts a private Podman for the test that sources this file, and defines the checks that the tests share.

# In namespaces of its own, the test changes no network of the machine, and leaves no mount or process behind.
if [ $$ != 1 ]; then
	work=$(mktemp -d)
	trap 'rm -rf --one-file-system "$work"' EXIT
	CONTAINER_WORK=$work unshare --net --mount --pid --mount-proc --kill-child "$0" "$@"
	exit
fi
work=$CONTAINER_WORK
ip link set lo up
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /dev/shm # Podman's locks

export CONTAINERS_CONF=$work/containers.conf CONTAINERS_STORAGE_CONF=$work/storage.conf DOCKER_HOST=unix://$work/podman.sock
unset CONTAINER_HOST CONTAINER_CONNECTION DOCKER_CONTEXT # they would select the containers of another engine
export TMPDIR=$work # holds the cache mounts of builds
export DISABLE_HC_SYSTEMD=true # see is_healthy
# Podman's default limits are higher than a process without CAP_SYS_RESOURCE may set.
cat >"$CONTAINERS_CONF" <<END
[containers]
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
log_driver = "k8s-file"
http_proxy = false
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
[network]
network_backend = "netavark"
network_config_dir = "$work/networks"
END
printf '[storage]\ndriver = "overlay"\ngraphroot = "%s/storage"\nrunroot = "/run/containers/storage"\n' "$work" >"$CONTAINERS_STORAGE_CONF"

say() { echo "$SECONDS s: $*"; }
fail() {
	echo "FAILED: $*" >&2
	for name in $(podman ps -a --format '{{.Names}}'); do echo "== $name" && podman logs --tail 30 "$name"; done >&2
	exit 1
}
trap 'fail "line $LINENO: $BASH_COMMAND"' ERR
trap 'podman rm -a -f -t 0 >/dev/null' EXIT

await() { # COMMAND...
	local deadline=$((SECONDS + 180))
	until "$@" >"$work/await.log" 2>&1; do
		((SECONDS < deadline)) || fail "$*: $(cat "$work/await.log")"
		sleep 1
	done
}
# Podman schedules health checks with systemd, which may not be running, so the test triggers them.
is_healthy() { podman healthcheck run "$1" && [ "$(podman inspect -f '{{.State.Health.Status}}' "$1")" = healthy ]; }
node_name() { podman exec "$1" recto status --json | jq -er .name; }
upload() { podman exec -i "$1" recto submit --wait --name "$2" - <"packaging/samples/$2"; }

# remember records the name and certificate of the node in a container.
remember() {
	known_name=$(node_name "$1") known_host=$(podman inspect -f '{{.Config.Hostname}}' "$1")
	podman cp "$1:/data/tls/cert.pem" "$work/cert.pem"
}
# expect_same checks that a new container runs the remembered node, with the given sample document.
expect_same() {
	await is_healthy "$1"
	[ "$(podman inspect -f '{{.Config.Hostname}}' "$1")" != "$known_host" ] || fail "$1 was not recreated"
	[ "$(node_name "$1")" = "$known_name" ] || fail "the node $known_name is now called $(node_name "$1")"
	podman exec "$1" recto nodes | grep -F "$known_name" >/dev/null
	curl -fsS --noproxy '*' --cacert "$work/cert.pem" https://localhost:8420/readyz >/dev/null
	podman cp "$1:/data/local.json" "$work/local.json"
	local id
	id=$(podman exec "$1" recto ls --json | jq -er '.. | .id? // empty' | sed -n 1p)
	curl -fsS --noproxy '*' --cacert "$work/cert.pem" -H "Authorization: Bearer $(jq -r .key "$work/local.json")" \
		"https://localhost:8420/api/v1/documents/$id/original" | cmp - "packaging/samples/$2"
}

podman system service --time 0 "$DOCKER_HOST" 2>"$work/service.log" &
await podman --url "$DOCKER_HOST" version
