#!/usr/bin/env bash
# Writes nFPM's input, nfpm.yaml and changelog.yaml, to the folder that holds the staged manual.
# usage: describe.sh FOLDER VERSION   (in the root of the checkout)
set -euo pipefail
staged=$1 version=$2

# nFPM can mark only single files as documentation, so the rpm lists each file and folder of the manual.
{
	cat packaging/package/nfpm.yaml
	find "$staged/manual" \
		-type d -printf '  - {dst: "/usr/share/doc/recto/%P", type: dir, packager: rpm, file_info: {mode: 0755}}\n' -o \
		-type f -printf '  - {src: "%p", dst: "/usr/share/doc/recto/%P", type: doc, file_info: {mode: 0644}}\n' | sort
} >"$staged/nfpm.yaml"

cat >"$staged/changelog.yaml" <<END
- semver: "$version-1"
  date: "$(git log -1 --format=%cI 2>/dev/null || date -Iseconds)"
  packager: "$(sed -n 's/^maintainer: //p' packaging/package/nfpm.yaml)"
  deb: {urgency: medium, distributions: [stable]}
  changes:
    - note: "Recto $version. /usr/share/doc/recto/CHANGELOG.md lists the changes."
END
