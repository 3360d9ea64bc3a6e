#!/usr/bin/env python3
"""Counts which letters follow which on business papers: what the reader goes by where the recogniser is not sure.

    RECTO_DATA=FOLDER lab/models/.venv/bin/python lab/models/spelling.py

Writes embedded/onnx/models/rec.spelling.txt: a line for each five letters that follow each other, with how often they do, as
node/extract/read/ocr/spelling.go reads it. Texts are the transcripts of SROIE receipts (CC BY 4.0), without the vendors of the
folds truth.HELD, and the text layers of ad-buy forms and invoices that may train what ships. Letters that only one vendor
has in a row are left out: neither names nor anything else of a single one is in the file.
"""
import collections
import json
import re
import subprocess
import unicodedata

import truth

ORDER = 5
PRINTED = ("vrdu_adbuy", "einvoice", "parsee_invoices", "invoice2data")
OUT = truth.ROOT / "embedded" / "onnx" / "models" / "rec.spelling.txt"
SINGLE = dict(zip("øłđıæœßþð’", "oldiaosod'"))  # letters that are no other with a mark, as in languages.go


def fold(letter):
    """One for all digits, small letters for capitals, plain ones for marked ones."""
    if letter.isdigit():
        return "0"
    letter = letter.lower()
    return SINGLE.get(letter) or unicodedata.normalize("NFD", letter)[0]


def texts():
    """Lines of text, each with whose it is."""
    for r in truth.labels("sroie", scanned=False):
        if truth.fold(r["vendor"]) not in truth.HELD:
            for box in truth.sroie_boxes(r["id"]):
                yield r["vendor"], box[4]
    for dataset in PRINTED:
        for r in truth.labels(dataset):
            f = r["fields"]
            text = subprocess.run(["pdftotext", "-layout", str(truth.DATA / dataset / r["file"]), "-"], capture_output=True, text=True).stdout
            for cell in re.split(r"\n|\s{3,}", text):
                yield r.get("vendor") or f.get("seller_name") or r["id"], cell.strip()


def main():
    counts, owners = collections.Counter(), collections.defaultdict(set)
    for owner, text in texts():
        text = " " * (ORDER - 1) + "".join(map(fold, text)) + " "
        for i in range(len(text) - ORDER + 1) if text.strip() else ():
            counts[text[i:i + ORDER]] += 1
            owners[text[i:i + ORDER]].add(owner)
    OUT.write_text("".join(f"{g}{n}\n" for g, n in sorted(counts.items()) if len(owners[g]) > 1), encoding="utf-8")


if __name__ == "__main__":
    main()
