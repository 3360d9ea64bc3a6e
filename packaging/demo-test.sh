#!/usr/bin/env bash
# Runs the cluster demo with its services, which only add steps to the plain demo: packaging/demo-test.sh RECTO FOLDER
#
# The demo fails by itself if a document is missing. Here it must also leave a healthy cluster behind, which
# packaging/demo-stop.sh must end.
set -euo pipefail
bin=$1 folder=$2
trap 'packaging/demo-stop.sh "$folder"' EXIT
"${MAKE:-make}" --no-print-directory -o build demo-cluster SERVICES=1 DEMO_CLUSTER="$folder"
"$bin" nodes --wait --min-nodes 3 --data "$folder/node-2"
pids=$(cat "$folder"/*.pid)
packaging/demo-stop.sh "$folder"
for pid in $pids; do
	[ ! -e "/proc/$pid/exe" ] || { echo "process $pid of the demo still runs" && exit 1; }
done
