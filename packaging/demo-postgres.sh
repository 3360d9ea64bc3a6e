#!/usr/bin/env bash
# Prints the bin folder of PostgreSQL 14 or newer for the cluster demo: packaging/demo-postgres.sh FOLDER
#
# If none is installed, root installs Debian's package. For other users it is unpacked into FOLDER, whose libraries
# must then be in LD_LIBRARY_PATH.
set -euo pipefail
shopt -s nullglob
folder=$1

# print_server prints the folder of the first suitable server, and fails if there is none.
print_server() {
	local server
	for server in ${RECTO_POSTGRES:+"$RECTO_POSTGRES/postgres"} /usr/lib/postgresql/*/bin/postgres /usr/pgsql-*/bin/postgres \
		"$(command -v postgres)" "$folder"/root/usr/lib/postgresql/*/bin/postgres; do
		if [[ $("$server" --version 2>/dev/null) =~ \(PostgreSQL\)\ ([0-9]+) ]] && ((BASH_REMATCH[1] >= 14)); then
			dirname "$(realpath "$server")"
			return
		fi
	done
	return 1
}

# unpack downloads the package and its missing dependencies with package lists of its own, which needs no root.
unpack() {
	local package options=(-qq -o "Dir::State::Lists=$folder/lists" -o "Dir::Cache=$folder/cache" -o Debug::NoLocking=1)
	echo "Unpacking Debian's PostgreSQL into $folder"
	mkdir -p "$folder/lists/partial" "$folder/cache/archives/partial"
	apt-get "${options[@]}" update 2>&1 | grep -v 'Permission denied' || true # hooks that clean the system's cache fail
	apt-get "${options[@]}" install --yes --download-only --no-install-recommends postgresql
	for package in "$folder"/cache/archives/*.deb; do dpkg --extract "$package" "$folder/root"; done
	"$(dirname "$0")/remove.sh" "$folder/lists" "$folder/cache"
}

if print_server; then exit; fi
if ! command -v apt-get >/dev/null; then
	echo "PostgreSQL 14 or newer was not found. Install it, or name its bin folder in RECTO_POSTGRES." >&2
	exit 1
fi
if [ "$(id -u)" = 0 ]; then "$(dirname "$0")/install.sh" debian postgresql >&2; else unpack >&2; fi
print_server || { echo "This system's PostgreSQL package is too old or does not run. Name the bin folder of version 14 or newer in RECTO_POSTGRES." >&2; exit 1; }
