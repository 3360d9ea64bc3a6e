#!/usr/bin/env bash
# E-invoices made of all invoices of the development data, judged by the official rules of
# EN 16931 and the schemas of UBL 2.1: once with the XML that a file brings, once from the
# words on its pages alone.
set -euo pipefail
bin=$1 judge=$2
rules=$(echo "$judge"/lib/python3*/site-packages/facturx/xsd_and_schematron/ubl-2.1)
# shellcheck source=/dev/null
. "$(dirname "$0")/../lab/data/sets.sh"
need_sets einvoice
data=$RECTO_DATA
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT
mkdir "$out/plain"
files=()
for set in einvoice invoice2data parsee_invoices; do
	if has_set "$set"; then files+=("$data/$set"/docs/*.pdf); fi
done
for f in "${files[@]}"; do
	without=()
	while read -r name; do without+=(--remove-attachment="$name"); done < <(qpdf --list-attachments "$f" 2>/dev/null | sed -n 's/ -> .*//p')
	[ ${#without[@]} = 0 ] || qpdf --warning-exit-0 "$f" "${without[@]}" "$out/plain/$(basename "$f" .pdf)-words.pdf" 2>/dev/null || true
done
"$bin" extract --json "${files[@]}" >"$out/files.jsonl"
"$bin" extract --json "$out"/plain/*.pdf >"$out/words.jsonl"
RECTO_INVOICES="$out/files.jsonl:$out/words.jsonl" RECTO_PYTHON=$judge/bin/python RECTO_EN16931=$rules/EN16931-UBL-validation.xslt RECTO_UBL_XSD=$rules \
	go test -count=1 -run OfficialRules -v ./node/export/ubl
