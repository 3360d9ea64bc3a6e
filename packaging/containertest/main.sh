#!/usr/bin/env bash
# Runs the container image and compose.yml with Podman and runc, and checks that a recreated container keeps its name,
# certificate and documents. PREVIOUS is the binary of an earlier release, whose volume the image must take over.
# usage: main.sh IMAGE COMPOSE MINIO [PREVIOUS]   (root; CONTAINER_CASES="plain upgrade compose profiles" selects cases)
set -Eeuo pipefail
# shellcheck source=packaging/containertest/podman.sh
. packaging/containertest/podman.sh
image=$1 compose=$2 minio=$3 previous=${4:+$(realpath "$4")}

run_node() { podman run -d --name recto -p 8420:8420 -v "$1:/data" "${@:2}" recto >/dev/null; }
remove_node() {
	podman stop -t 60 recto >/dev/null
	[ "$(podman inspect -f '{{.State.ExitCode}}' recto)" = 0 ] || fail "the node did not stop cleanly"
	podman rm recto >/dev/null
}

test_plain() {
	run_node plain
	await is_healthy recto
	upload recto invoice-scanned.pdf | grep -F 520.29 >/dev/null
	remember recto
	remove_node
	run_node plain
	expect_same recto invoice-scanned.pdf
	say "podman run: a recreated container is healthy, with the same name, certificate and document"

	local command
	read -ra command < <(podman exec recto recto nodes token create --worker test 2>&1 | grep -o 'nodes worker --join .*')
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
	podman exec recto-recto-1 recto connect postgres set "postgres://recto:$RECTO_SECRET@postgres/recto?sslmode=disable" >/dev/null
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
for name in ${CONTAINER_CASES:-plain upgrade compose profiles}; do "test_$name"; done
say "all cases pass"
