#!/usr/bin/env bash
# Runs the two commands of compose.yaml with Podman, in a clone of HEAD that resembles a checkout on Windows.
# The containers share this machine's Go caches. BASES comes from bases.sh, and PACKAGES limits make test.
# usage: source.sh COMPOSE BASES [PACKAGES]   (root)
set -Eeuo pipefail
# shellcheck source=packaging/containertest/podman.sh
. packaging/containertest/podman.sh
compose=$(realpath "$1") bases=$2 packages=${3:-} clone="$work/My Projects/recto"
export DOCKER_BUILDKIT=0 # Podman builds with Buildah

base_image() { grep -oP "^FROM \K\S+/$1:\S+" "$clone/Dockerfile"; }
import_bases() {
	local path=/usr/sbin:/usr/bin:/sbin:/bin
	mount --bind -o ro,X-mount.mkdir "$(go env GOROOT)" "$bases/golang/usr/local/go"
	tar -C "$bases/golang" --exclude=./var/cache -c . | podman import --quiet --change "ENV PATH=/usr/local/go/bin:$path" \
		--change 'ENV GOPATH=/go' --change 'ENV GOTOOLCHAIN=local' - "$(base_image golang)" >/dev/null
	tar -C "$bases/debian" --exclude=./var/cache -c . | podman import --quiet --change "ENV PATH=$path" - "$(base_image debian)" >/dev/null
}

# share_cache makes a folder both a cache mount of the Dockerfile and a volume of the service test.
share_cache() { # NAME FOLDER
	local parent
	for parent in "$TMPDIR"/buildah-cache{,-0}; do # newer versions append the user ID
		mkdir -p "$parent" && ln -s "$2" "$parent/recto-$1"
	done
	run_flags+=(--volume "$2:$(grep -oP "\"$1:\K[^\"]+" "$clone/packaging/compose.source.yml")")
}

clone_as_on_windows() {
	git clone --quiet -c core.autocrlf=true -c core.symlinks=false -c core.fileMode=false . "$clone"
	find "$clone" -name .git -prune -o -type f -perm /111 -exec chmod a-x {} +
	[ -z "$(git -C "$clone" ls-files --eol | awk 'substr($1, 3) != substr($2, 3)')" ] || fail "Git has converted line endings"
}
run_compose() { (cd "$clone" && "$compose" "$@"); }

test_up() {
	run_compose up -d
	await is_healthy recto-recto-1
	upload recto-recto-1 invoice-scanned.pdf | grep -F 520.29 >/dev/null
	remember recto-recto-1
	local link
	link=$(run_compose logs recto | grep -o 'https://localhost:8420/setup?token=\S*')
	curl -fsS --noproxy '*' --cacert "$work/cert.pem" "$link" >/dev/null
	run_compose up -d --force-recreate
	expect_same recto-recto-1 invoice-scanned.pdf
	run_compose down
	say "compose up: the node reads a scan, serves its setup link, and keeps its data when it is recreated"
}

test_tests() {
	run_compose run --rm -T "${run_flags[@]}" --env "TEST_PACKAGES=$packages" test </dev/null
	say "compose run: make test passes${packages:+ for $packages}"
}

run_flags=()
clone_as_on_windows
import_bases
share_cache go-build "$(go env GOCACHE)"
share_cache go-modules "$(go env GOMODCACHE)"
test_up
test_tests
