#!/usr/bin/env bash
# Installs two Debian systems that replace the Dockerfile's base images in source.sh: FOLDER/debian and FOLDER/golang.
# They have only those packages of the published images that the Dockerfile relies on.
# usage: bases.sh FOLDER   (root)
set -euo pipefail
folder=${1:?}
suite=$(sed -n 's/^FROM .*debian:\([a-z]*\)-slim.*/\1/p' Dockerfile)
# shellcheck disable=SC2016 # apt expands the variable
mirror=$(apt-get indextargets --format '$(REPO_URI)' | sed -n 1p)

install_system() { # NAME PACKAGES
	local root=$folder/$1
	[ ! -e "$root/ready-$suite" ] || return 0
	packaging/remove.sh "$root"
	mkdir -p "$root"
	unshare --mount debootstrap --variant=minbase --include="$2" "$suite" "$root" "$mirror" >/dev/null
	touch "$root/ready-$suite"
}
install_system golang ca-certificates,gcc,git,libc6-dev,make
install_system debian tzdata
