#!/usr/bin/env bash
# What every document of the development data is answered, a file a set, with the shipped
# models and with the rules alone. Two builds that answer alike write the same bytes:
#   make answers OUT=before; (change something); make answers OUT=after; diff -r before after
set -euo pipefail
bin=$1 out=$2
# shellcheck source=/dev/null
. "$(dirname "$0")/../lab/data/sets.sh"
need_sets
data=$RECTO_DATA
readings=${READINGS:-.cache/readings}
mkdir -p "$out" "$readings"
run() { # name, then as recto learning eval
	has_set "${!#}" || return 0
	echo "$1"
	"$bin" learning eval --json --readings "$readings" --answers "$out/$1.jsonl" "${@:2}" >/dev/null 2>&1 ||
		{ echo "recto learning eval ${*:2} failed"; exit 1; }
}
run receipts "$data/sroie"
run receipts-rules --type receipt --model none "$data/sroie"
run photographs "$data/wildreceipt"
run my-receipts "$data/my_receipts"
run my-receipts-pictures --rasterise "$data/my_receipts"
run e-invoices "$data/einvoice"
run e-invoices-pictures --rasterise "$data/einvoice"
run e-invoices-rules --type invoice --model none --rasterise "$data/einvoice"
run orders "$data/vrdu_adbuy"
run orders-pictures --rasterise "$data/vrdu_adbuy"
run orders-rules --type order --model none --rasterise "$data/vrdu_adbuy"
run contracts "$data/kleister_nda"
run invoices-saas "$data/parsee_invoices"
run invoices-templates "$data/invoice2data"
run forms "$data/funsd"
run tables --type generic "$data/tables_icdar2013"
run identity "$data/mrz"
run barcodes --type generic "$data/barcodes"
