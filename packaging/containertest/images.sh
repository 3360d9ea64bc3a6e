#!/usr/bin/env bash
# Imports into Podman the images of MinIO and Postgres that compose.yml names, built from the servers on this machine.
# They have only the behaviour of the published images that compose.yml relies on.
# usage: images.sh MINIO FOLDER
set -euo pipefail
minio=$(realpath "$1") work=$(mktemp -d -p "${2:?}")

# add_programs copies programs to /usr/bin of the image in $root, with the libraries that they need.
add_programs() {
	mkdir -p "$root"/{usr/bin,bin,etc} && install -d -m 1777 "$root/tmp"
	cp -L "$@" "$root/usr/bin/"
	cp -L /bin/sh "$root/bin/"
	add_libraries /bin/sh "$@"
}
add_libraries() {
	{ ldd "$@" 2>/dev/null || true; } | grep -oP '/\S+(?= \(0x)' | sort -u | xargs cp -L --parents -t "$root"
}
add_script() { cat >"$root/usr/bin/$1" && chmod 755 "$root/usr/bin/$1"; }
import_image() { # SERVICE [FLAGS OF podman import]
	local name
	name=$(sed -n "/^  $1:/,/image:/s/^ *image: \([^ ]*\).*/\1/p" packaging/compose.yml)
	[[ $name == */* ]] || name=docker.io/library/$name
	tar -C "$root" -c . | podman import --quiet "${@:2}" - "$name" >/dev/null
	rm -rf "$root"
}

root=$work/minio
add_programs "$minio" "$(command -v curl)"
add_script mc <<'END'
#!/bin/sh
[ "$*" = "ready local" ] && curl -fsS http://127.0.0.1:9000/minio/health/cluster
END
import_image minio --change 'ENTRYPOINT ["/usr/bin/minio"]' --change 'ENV PATH=/usr/bin' --change 'ENV HOME=/tmp'

root=$work/postgres
home=$(printf '%s\n' /usr/lib/postgresql/*/bin/postgres | sort -V | tail -n 1) home=${home%/bin/postgres}
programs=("$home"/bin/{postgres,initdb,psql,pg_isready})
add_programs /usr/bin/env
add_libraries "${programs[@]}"
cp -rL --parents -t "$root" "${programs[@]}" "$home"/lib/{plpgsql,dict_snowball}.so "/usr/share/postgresql/${home##*/}" /usr/share/zoneinfo/{UTC,Etc}
echo 'postgres:x:999:999::/tmp:/bin/sh' >"$root/etc/passwd"
install -d -m 700 -o 999 -g 999 "$root/var/lib/postgresql/data" "$root/var/run/postgresql"
add_script entrypoint <<'END'
#!/bin/sh
set -e
if [ ! -e "$PGDATA/PG_VERSION" ]; then
	echo "$POSTGRES_PASSWORD" >/tmp/password
	initdb --username "$POSTGRES_USER" --pwfile /tmp/password --encoding UTF8 --no-locale --no-sync
	echo 'host all all all scram-sha-256' >>"$PGDATA/pg_hba.conf"
	echo "CREATE DATABASE $POSTGRES_USER" | postgres --single postgres
fi
exec postgres -c listen_addresses='*' -c jit=off
END
import_image postgres --change 'ENTRYPOINT ["/usr/bin/entrypoint"]' --change 'USER 999:999' \
	--change "ENV PATH=$home/bin:/usr/bin" --change 'ENV PGDATA=/var/lib/postgresql/data'
