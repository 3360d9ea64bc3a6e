#!/usr/bin/env bash
# Runs the container image and compose.yml with Podman and runc, and checks that a recreated container keeps its name,
# certificate and documents. PREVIOUS is the binary of an earlier release, whose volume the image must take over.
# usage: main.sh IMAGE COMPOSE MINIO [PREVIOUS]   (root; CONTAINER_CASES="plain upgrade compose profiles" selects cases)
set -Eeuo pipefail
# In namespaces of its own, the test changes no network of the machine, and leaves no mount or process behind.
if [ $$ != 1 ]; then
	work=$(mktemp -d)
	trap 'rm -rf --one-file-system "$work"' EXIT
	CONTAINER_WORK=$work unshare --net --mount --pid --mount-proc --kill-child "$0" "$@"
	exit
fi
image=$1 compose=$2 minio=$3 previous=${4:+$(realpath "$4")} work=$CONTAINER_WORK
ip link set lo up
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /dev/shm # Podman's locks

export CONTAINERS_CONF=$work/containers.conf CONTAINERS_STORAGE_CONF=$work/storage.conf DOCKER_HOST=unix://$work/podman.sock
unset CONTAINER_HOST CONTAINER_CONNECTION # they would select the containers of another Podman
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
run_node() { podman run -d --name recto -p 8420:8420 -v "$1:/data" "${@:2}" recto >/dev/null; }
remove_node() {
	podman stop -t 60 recto >/dev/null
	[ "$(podman inspect -f '{{.State.ExitCode}}' recto)" = 0 ] || fail "the node did not stop cleanly"
	podman rm recto >/dev/null
}

test_plain() {
	run_node plain
	await is_healthy recto
	upload recto invoice-scanned.pdf | grep -F 110.26 >/dev/null
	remember recto
	remove_node
	run_node plain
	expect_same recto invoice-scanned.pdf
	say "podman run: a recreated container is healthy, with the same name, certificate and document"

	local command
	read -ra command < <(podman exec recto recto token create --worker test 2>&1 | grep -o 'worker --join .*')
	podman run -d --name worker recto "${command[@]}" >/dev/null
	await is_healthy worker
	podman rm -f -t 0 worker >/dev/null
	remove_node

	run_node plain --hostname archive
	await is_healthy recto
	[ "$(node_name recto)" = archive ] || fail "--hostname did not rename the node"
	podman cp recto:/data/tls/cert.pem "$work/cert.pem"
	curl -fsS --noproxy '*' --cacert "$work/cert.pem" --connect-to archive:8420:localhost:8420 https://archive:8420/readyz >/dev/null
	remove_node
	say "podman run: a remote worker is healthy, and --hostname renames the node"
}

test_upgrade() {
	[ -n "$previous" ] || { say "upgrade: skipped, because PREVIOUS names no binary" && return; }
	run_node upgrade -v "$previous:/usr/bin/recto:ro"
	await curl -fsSk --noproxy '*' https://localhost:8420/readyz
	upload recto e-invoice.pdf >/dev/null
	remember recto
	remove_node
	run_node upgrade
	expect_same recto e-invoice.pdf
	remove_node
	say "upgrade: the volume of the earlier release keeps its name, certificate and document"
}

run_compose() { "$compose" --progress quiet -f packaging/compose.yml "$@"; }
is_replicated() { [ "$(podman exec recto-postgres-1 psql -U recto -Atc 'SELECT count(*) FROM recto.headers')" = 1 ]; }

test_compose() {
	run_compose up -d
	await is_healthy recto-recto-1
	upload recto-recto-1 e-invoice.pdf >/dev/null
	remember recto-recto-1
	run_compose up -d --force-recreate
	expect_same recto-recto-1 e-invoice.pdf
	run_compose down --volumes
	say "compose: a recreated container is healthy, with the same name, certificate and document"
}

test_profiles() {
	packaging/containertest/images.sh "$minio" "$work"
	local -x COMPOSE_PROFILES=minio,postgres RECTO_ORIGINALS=s3 RECTO_SECRET=secret-for-this-test-only
	start_profiles
	await is_healthy recto-recto-1
	podman exec recto-recto-1 recto postgres set "postgres://recto:$RECTO_SECRET@postgres/recto?sslmode=disable" >/dev/null
	upload recto-recto-1 e-invoice.pdf >/dev/null
	await is_replicated
	[ -n "$(find "$(podman volume inspect -f '{{.Mountpoint}}' recto_originals)/recto" -type f)" ] || fail "MinIO has no original"
	remember recto-recto-1
	run_compose down
	start_profiles
	expect_same recto-recto-1 e-invoice.pdf
	is_replicated
	run_compose down --volumes
	say "compose: the same with MinIO and Postgres; Recto starts after MinIO is healthy"
}

# start_profiles starts all services, and checks that Recto waits until MinIO has passed its health check.
start_profiles() {
	run_compose up -d &
	local starting=$!
	await is_healthy recto-postgres-1
	if [ "$(podman inspect -f '{{.State.Running}}' recto-recto-1)" = true ]; then
		[ "$(podman inspect -f '{{.State.Health.Status}}' recto-minio-1)" = healthy ] || fail "Recto did not wait for MinIO"
	fi
	await is_healthy recto-minio-1
	wait $starting
}

podman load --quiet -i "$image" >/dev/null
podman image inspect recto | jq -e '.[0] | (.Created | startswith("2")) and (.History | length > 0)' >/dev/null
podman system service --time 0 "$DOCKER_HOST" 2>"$work/service.log" &
await podman --url "$DOCKER_HOST" version
for name in ${CONTAINER_CASES:-plain upgrade compose profiles}; do "test_$name"; done
say "all cases pass"
