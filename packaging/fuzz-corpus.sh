#!/usr/bin/env bash
# Copies inputs that go test -fuzz has found from Go's cache to each target's testdata/fuzz folder, where go test
# replays them. To keep the repository small, one run adds only a few short inputs for each target.
set -euo pipefail
max_inputs=16 max_target_bytes=50000

found=$(go env GOCACHE)/fuzz/$(go list -m)
git grep --untracked -oE '^func Fuzz\w*' -- '*_test.go' | while IFS=: read -r file declaration; do
	package=${file%/*} target=${declaration#func }
	corpus=$package/testdata/fuzz/$target
	inputs=0 bytes=0
	for input in "$found/$package/$target"/*; do
		if [ ! -f "$input" ] || [ -e "$corpus/${input##*/}" ]; then continue; fi
		size=$(wc -c <"$input")
		if ((bytes + size > max_target_bytes)); then continue; fi
		mkdir -p "$corpus"
		cp "$input" "$corpus/"
		inputs=$((inputs + 1)) bytes=$((bytes + size))
		if ((inputs == max_inputs)); then break; fi
	done
	echo "$corpus: added $inputs inputs, $bytes bytes"
done
