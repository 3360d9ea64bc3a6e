#!/usr/bin/env bash
# Stops the processes that the demos started, and removes their temporary folders: packaging/demo-stop.sh FOLDER...
set -euo pipefail
shopt -s nullglob

# is_running PID reports whether the process exists and has not ended.
is_running() {
	[ -e "/proc/$1/exe" ]
}

# belongs_to PID FOLDER reports whether the process's arguments name the folder. After a reboot, the ID may be another program's.
belongs_to() {
	grep -qsaF -e "$(basename "$2")/" -e /recto-demo- "/proc/$1/cmdline"
}

# Only a demo's own folder is touched: one in .cache, or one with the marker that lab/demo writes.
folders=()
for folder in "$@"; do
	if [ -z "$folder" ]; then continue; fi
	if [[ -e $folder/.recto-demo || $(realpath -m -- "$folder") == "$(realpath -m .cache)"/* ]]; then folders+=("$folder"); fi
done

pids=()
for folder in "${folders[@]}"; do
	for file in "$folder"/pid "$folder"/*.pid; do
		[ -f "$file" ] || continue
		pid=$(<"$file")
		if belongs_to "$pid" "$folder" && kill "$pid"; then pids+=("$pid"); fi
		rm "$file"
	done
done

deadline=$((SECONDS + 10))
for pid in "${pids[@]}"; do
	while is_running "$pid"; do
		if ((SECONDS > deadline)); then kill -KILL "$pid" || true; fi
		sleep 0.1
	done
done

for folder in "${folders[@]}"; do
	link=$folder/postgres.tmp
	if [ -L "$link" ]; then
		temporary=$(readlink "$link")
		if [[ ${temporary##*/} == recto-demo-* ]]; then rm -rf -- "$temporary" "$link"; fi
	fi
done
if ((${#pids[@]})); then echo "Stopped the demo."; fi
