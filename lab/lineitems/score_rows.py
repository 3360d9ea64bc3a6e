"""Score Recto's line items against labelled rows: score_rows.py RECTO DATA LABELS.

Each line of LABELS has the "file" of an invoice below DATA and its "rows". A row has a "description", in which text in
braces is optional, and lists of acceptable values for "quantity", "unit_price" and "line_total", where they are printed.
An "optional" row counts neither way.
"""

import difflib
import json
import re
import subprocess
import sys
import unicodedata
from collections import Counter
from pathlib import Path
from typing import Any

Label = dict[str, Any]
Row = dict[str, str]

FIGURES = ("quantity", "unit_price", "line_total")
MIN_SIMILARITY = 0.9
HALF_CENT = 0.0051


def is_contained(part: str, whole: str) -> bool:
    """Report whether nearly all letters and digits of part occur in whole, in the same order."""
    a, b = (re.sub(r"[\W_]", "", unicodedata.normalize("NFKD", text).lower()) for text in (part, whole))
    blocks = difflib.SequenceMatcher(None, a, b, autojunk=False).get_matching_blocks()
    return sum(block.size for block in blocks) >= MIN_SIMILARITY * max(len(a), 1)


def has_figure(label: Label, row: Row, name: str) -> bool:
    """Report whether row has one of the labelled values in the named column."""
    return name in row and any(abs(float(row[name]) - value) < HALF_CENT for value in label[name])


def is_right(label: Label, row: Row) -> bool:
    """Report whether row has all labelled cells, and no unit price that contradicts its amount."""
    if "unit_price" in row and "unit_price" not in label:
        product = float(row["unit_price"]) * float(row.get("quantity", 1))
        if all(abs(product - total) > abs(total) / 100 for total in label["line_total"]):
            return False
    required, text = re.sub(r"{.*?}", "", label["description"]), row.get("description", "")
    described = is_contained(required, text) and is_contained(text, label["description"])
    return described and all(has_figure(label, row, name) for name in FIGURES if name in label)


def score_table(labels: list[Label], table: Label) -> Counter[str]:
    """Count the right and the false rows of one extracted table."""
    left = [{cell["name"]: cell["value"] for cell in row if cell.get("value")} for row in table.get("rows") or []]
    counts: Counter[str] = Counter(tables=1)
    for label in labels:
        right = [row for row in left if is_right(label, row)]
        if found := right or [row for row in left if has_figure(label, row, "line_total")]:
            left.remove(found[0])
        if not label.get("optional"):
            counts.update(rows=1, right_rows=int(bool(right)))
    is_whole, accepted = not left and counts["rows"] == counts["right_rows"], bool(table.get("accepted"))
    counts.update(right=int(is_whole), false_rows=len(left), accepted=int(accepted), false_accepted=len(left) * accepted)
    return counts


def main(recto: str, data: str, labels: str) -> None:
    """Extract the labelled invoices, and print those that are wrong and the totals."""
    invoices = {str(Path(data, x["file"])): x["rows"] for x in map(json.loads, Path(labels).read_text().splitlines())}
    run = subprocess.run([recto, "extract", "--json", *invoices], stdout=subprocess.PIPE, text=True, check=False)
    if run.returncode not in (0, 3):  # a doubtful or incomplete result is scored like any other
        sys.exit(f"recto extract exited with {run.returncode}")
    fields = {x["file"]: x.get("fields") or [] for x in map(json.loads, run.stdout.strip().split("\n"))}
    total: Counter[str] = Counter()
    for file, rows in invoices.items():
        counts = score_table(rows, next((f for f in fields.get(file, []) if f["name"] == "line_items"), {}))
        if not counts["right"]:
            print(f"{Path(file).name}: {counts['right_rows']} of {counts['rows']} rows right, {counts['false_rows']} false")
        total.update(counts)
    summary = "tables right {right} of {tables}, rows right {right_rows} of {rows}, false rows {false_rows}, "
    print((summary + "accepted tables {accepted}, false rows accepted {false_accepted}").format_map(total))
    for name in ("right", "right_rows", "false_accepted"):
        print(f"figure: line-items/{Path(labels).stem}:{len(invoices)}/{name.replace('_', '-')} {total[name]}")


if __name__ == "__main__":
    main(*sys.argv[1:])
