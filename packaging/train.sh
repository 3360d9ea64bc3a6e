#!/usr/bin/env bash
# Trains the field models that are shipped, from the labelled folders whose licence allows it.
set -euo pipefail
bin=$1
# shellcheck source=/dev/null
. "$(dirname "$0")/../lab/data/sets.sh"
need_sets sroie my_receipts einvoice parsee_invoices invoice2data vrdu_adbuy
data=$RECTO_DATA
out=node/extract/core/types/models
train() { echo; echo "\$ recto learning train $*"; "$bin" learning train --rasterise ${READINGS:+--readings "$READINGS"} "$@"; }
train --type receipt --licence "CC BY 4.0 (SROIE, ICDAR 2019),CC0" --out $out/receipt.model "$data/sroie" "$data/my_receipts"
train --type invoice --licence "Apache-2.0,MIT,BSD" --out $out/invoice.model "$data/einvoice" "$data/parsee_invoices" "$data/invoice2data"
train --type order --licence "public record, labels MIT" --out $out/order.model "$data/vrdu_adbuy"
RECTO_CALIBRATION="write" "${GO:-go}" test -count=1 ./node/reader -run TestStoredCalibration
