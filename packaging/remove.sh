#!/usr/bin/env bash
# Deletes build output: packaging/remove.sh PATH...
#
# Recipes and scripts delete through this script, except for a temporary folder that they created themselves. It accepts
# only paths in the checkout's .cache, bin and dist, and deletes nothing if it refuses any path.
set -euo pipefail
root=$(dirname -- "$(dirname -- "$(realpath -- "$0")")")

# resolve PATH prints the absolute path of what rm would delete: a symbolic link itself, and not its target.
resolve() {
	echo "$(realpath -m -- "$(dirname -- "$1")")/$(basename -- "$1")"
}

# is_build_output PATH reports whether a resolved path is a build folder or lies below one. A build folder may be a link to another disk.
is_build_output() {
	local folder
	case $1 in */. | */..) return 1 ;; esac
	for folder in .cache bin dist; do
		if [[ $1 == "$root/$folder" || $1 == "$(realpath -m -- "$root/$folder")"/?* ]]; then return; fi
	done
	return 1
}

paths=()
for path in "$@"; do
	resolved=$(resolve "$path")
	if [ -z "$path" ] || ! is_build_output "$resolved"; then
		echo "Refusing to delete \"$path\": it is outside the checkout's .cache, bin and dist. Choose another folder, or delete it yourself." >&2
		exit 1
	fi
	paths+=("$resolved")
done
rm -rf --one-file-system -- "${paths[@]}"
