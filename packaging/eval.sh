#!/usr/bin/env bash
# Accuracy on the development data: the figures of docs/benchmarks.md.
set -euo pipefail
bin=$1
# shellcheck source=/dev/null
. "$(dirname "$0")/../lab/data/sets.sh"
need_sets
data=$RECTO_DATA
readings=${READINGS:-$(mktemp -d)}
# The last argument of each run is its folder.
run() { has_set "${!#}" || return 0; echo; echo "\$ recto learning eval $*"; "$bin" learning eval --misses "${MISSES:-0}" --readings "$readings" "$@"; }
replay() { has_set "${!#}" || return 0; echo; echo "\$ recto learning eval --replay $*"; "$bin" learning eval --replay "$@"; }
run_business_layouts() {
	has_set "${!#}" || return 0
	if grep -q '"layout":' "${!#}/labels.jsonl"; then
		run --only layout=business_layout "$@"
	else
		echo "Skipped: the run on business layouts, because the labels in ${!#} name no layouts."
	fi
}
# Real invoices, one office at a time. The first run gives the headline figures.
replay --only office=pirati "$data/real_invoices"
for office in "$data"/real_invoices_abroad/*/; do replay "$office"; done
replay "$data/sample_invoices/misc"
# vendors never seen, vendors confirmed, and what another confirmed document of its vendor brings
run --type receipt --folds 5 "$data/sroie"
run --type receipt --folds 5 --random "$data/sroie"
if has_set sroie; then
	"$bin" learning eval --type receipt --folds 5 --readings "$readings" --json "$data/sroie" > "$readings/before.json"
fi
run --type receipt --folds 5 --confirm 1 --compare "$readings/before.json" "$data/sroie"
run --type order --rasterise --folds 5 "$data/vrdu_adbuy"
run --type invoice --rasterise --folds 5 "$data/einvoice"
run_business_layouts --type invoice --rasterise --folds 5 "$data/einvoice"
run --type receipt --rasterise --folds 5 "$data/my_receipts"
# the rules alone
run --type receipt --model none "$data/sroie"
run --type receipt --model none --rasterise "$data/my_receipts"
run --type invoice --model none --rasterise "$data/einvoice"
run_business_layouts --type invoice --model none --rasterise "$data/einvoice"
run --type order --model none --rasterise "$data/vrdu_adbuy"
run --type contract --model none "$data/kleister_nda"
run --type contract --model none --rasterise "$data/kleister_nda"
run --type contract --folds 5 "$data/kleister_nda"
run --type receipt --model none "$data/wildreceipt"
run --type generic "$data/funsd"
# exact sources
run "$data/einvoice"
run "$data/mrz"
run --type generic "$data/barcodes"
