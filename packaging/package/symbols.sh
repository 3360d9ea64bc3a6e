#!/usr/bin/env bash
# Fails if an ELF file needs a library or a symbol version that the packages do not declare in nfpm.yaml.
# usage: symbols.sh GLIBC_VERSION FILE...   (a file may be compressed with zstd)
set -euo pipefail
export LC_ALL=C
declare -A newest=([GLIBC]=$1 [GLIBCXX]=3.4.22 [CXXABI]=1.3.11 [GCC]=7.0.0)
libraries='^(ld-linux-[a-z0-9-]+|lib(c|m|dl|rt|pthread|resolv|gcc_s|stdc\+\+))\.so\.[0-9]$'
shift
elf=$(mktemp)
trap 'rm -f "$elf"' EXIT

status=0
for file; do
	zstd -dcf "$file" >"$elf"
	versions=$(readelf -W --version-info "$elf" | sed -n '/^Version needs/,$s/.*Name: \([^ ]*\).*/\1/p' | sort -u)
	[ -n "$versions" ] || { echo "$file has no symbol versions to check" >&2 && exit 1; }
	for version in $versions; do
		limit=${newest[${version%%_*}]:-}
		if [ -z "$limit" ] || ! printf '%s\n' "${version#*_}" "$limit" | sort -CV; then
			echo "$file needs $version, which the oldest supported distributions lack" >&2
			status=1
		fi
	done
	for library in $(readelf -W --dynamic "$elf" | sed -n 's/.*(NEEDED).*\[\(.*\)\]/\1/p'); do
		if [[ ! $library =~ $libraries ]]; then
			echo "$file needs $library, on which the packages do not depend" >&2
			status=1
		fi
	done
done
exit $status
