#!/usr/bin/env bash
# Installs what a make target needs, and first says what that is. It never removes a package.
#
#   packaging/install.sh compiler CC         a compiler for C23, with any common package manager
#   packaging/install.sh debian PACKAGE...   Debian packages
#   packaging/install.sh require TOOL...     only checks the version of node, python, pinned-python, java or maven
set -euo pipefail

# as_root runs a command as root, through sudo if necessary.
as_root() {
	if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi
}

# can_be_root reports whether as_root works without asking for a password.
can_be_root() {
	[ "$(id -u)" = 0 ] || sudo -n true 2>/dev/null
}

# compiler_command prints the command that installs a C compiler on this distribution.
compiler_command() {
	if command -v apt-get >/dev/null; then
		echo "apt-get update -qq && apt-get install -y --no-remove --no-install-recommends gcc libc6-dev"
	elif command -v dnf >/dev/null; then
		echo "dnf install -y gcc glibc-devel"
	elif command -v zypper >/dev/null; then
		echo "zypper --non-interactive install gcc glibc-devel"
	elif command -v pacman >/dev/null; then
		echo "pacman -S --needed --noconfirm gcc"
	fi
}

install_compiler() {
	local cc command
	read -ra cc <<<"$1"
	if echo '#include <stdlib.h>' | "${cc[@]}" -E - >/dev/null 2>&1; then return; fi
	command=$(compiler_command)
	echo "Recto needs a C compiler and the C library's headers, but \"$1\" is missing or does not find them." >&2
	if [ -z "$command" ]; then
		echo "Install gcc with your package manager, or name another compiler: CC=clang make" >&2
		exit 1
	fi
	if ! can_be_root; then
		echo "Install them with: sudo sh -c '$command'" >&2
		exit 1
	fi
	echo "Installing them with: $command" >&2
	as_root env DEBIAN_FRONTEND=noninteractive sh -c "$command"
}

require_c23() {
	local cc
	read -ra cc <<<"$1"
	if echo 'constexpr int n = 1;' | "${cc[@]}" -std=c23 -fsyntax-only -x c - >/dev/null 2>&1; then return; fi
	echo "Recto needs a compiler for C23, such as GCC 16, but \"$1\" is too old. Install one, and name it: CC=gcc-16 make" >&2
	exit 1
}

install_debian() {
	local package missing=()
	if ! command -v dpkg-query >/dev/null; then
		echo "This target needs Debian, because it installs these packages: $*" >&2
		echo "make build, make demo and make test work on any Linux." >&2
		exit 1
	fi
	for package in "$@"; do
		[[ $(dpkg-query -W -f='${Status}' "$package" 2>/dev/null) == *"ok installed"* ]] || missing+=("$package")
	done
	if ((${#missing[@]} == 0)); then return; fi
	echo "Installing with apt-get, which also starts the servers among them: ${missing[*]}"
	as_root apt-get update -qq
	if ! as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-remove --no-install-recommends "${missing[@]}" >/dev/null; then
		echo "The installation failed. If it would replace a package of yours, such as Postfix, use a container or virtual machine." >&2
		exit 1
	fi
}

# require_version NAME MINIMUM COMMAND... exits unless the first line of COMMAND's output has at least that version.
require_version() {
	local found
	found=$("${@:3}" 2>/dev/null | sed -nE '1s/.*([a-z] |^v)([0-9]+(\.[0-9]+)*).*/\2/p') || found=
	if printf '%s\n' "$2" "$found" | sort --version-sort --check=quiet; then return; fi
	echo "This target needs $1 $2 or newer, but $3 is ${found:+version }${found:-missing}: install $1 $2 and put it first in PATH." >&2
	exit 1
}

# require_tools checks the tools whose Debian packages are too old, and which the user therefore installs.
require_tools() {
	local tool python
	python=$(<"$(dirname "$0")/../.python-version")
	for tool in "$@"; do
		case $tool in
		node) require_version Node.js 26 node --version ;;
		java) require_version JDK 25 javac --version && require_version JDK 25 java --version ;;
		maven) require_version Maven 3.10 mvn --batch-mode --version ;;
		python) require_version Python "$python" python3 --version ;;
		pinned-python)
			"python$python" --version >/dev/null 2>&1 && continue
			echo "This target needs Python $python, because its libraries have no build for a newer one: install it as python$python in PATH." >&2
			exit 1
			;;
		*) usage ;;
		esac
	done
}

usage() {
	echo "usage: $0 compiler CC | debian PACKAGE... | require TOOL..." >&2
	exit 2
}

case ${1:-} in
compiler)
	install_compiler "$2"
	require_c23 "$2"
	;;
debian) install_debian "${@:2}" ;;
require) require_tools "${@:2}" ;;
*) usage ;;
esac
