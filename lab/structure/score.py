"""Score Recto's Markdown against labelled pages and tables.

usage: score.py RECTO DATA

DATA/page_structure holds pages of DP-Bench as NAME.pdf, each with the expected Markdown NAME.md, whose tables are HTML.
DATA/tables_icdar2013 holds the documents of the ICDAR 2013 table competition and labels.jsonl.
The measures are those of opendataloader-bench: NID for the reading order, TEDS for tables and MHS for headings.
"""

import collections
import dataclasses
import html
import json
import pathlib
import re
import statistics
import subprocess
import sys
import tempfile
import unicodedata
from typing import Any

from apted import APTED, Config
from rapidfuzz.distance import Indel, Levenshtein

SCAN_DPI = 200

Row = tuple[str, ...]


@dataclasses.dataclass(eq=False)
class Node:
    """A node of a table or of a page's outline."""

    tag: str
    text: str = ""
    children: list[Node] = dataclasses.field(default_factory=list)

    def size(self) -> int:
        return 1 + sum(child.size() for child in self.children)


class EditCosts(Config):  # type: ignore[misc]  # apted has no type annotations
    """Replacing a node by one with the same tag costs the share of its text that changes."""

    valuecls = float

    def rename(self, a: Node, b: Node) -> float:
        return Levenshtein.normalized_distance(a.text, b.text) if a.tag == b.tag else 1.0


def compare_trees(a: Node, b: Node, size: int) -> float:
    return max(0.0, 1 - APTED(a, b, EditCosts()).compute_edit_distance() / size)


def collapse(text: str) -> str:
    return " ".join(text.split())


def convert_tables(markdown: str) -> str:
    """Return markdown with its pipe tables as HTML. An empty header is dropped."""

    def to_html(table: re.Match[str]) -> str:
        header, _, *body = [[cell.strip() for cell in re.split(r"(?<!\\)\|", line)[1:-1]] for line in table[0].splitlines()]
        rows = [header, *body] if any(header) else body
        out = ""
        for i, row in enumerate(rows):
            tag = "td" if i else "th"
            out += "<tr>" + "".join(f"<{tag}>{html.escape(cell)}</{tag}>" for cell in row) + "</tr>"
        return f"<table>{out}</table>\n"

    return re.sub(r"^\|.*\n\|[-:| ]+\n(?:\|.*\n)*", to_html, markdown + "\n", flags=re.MULTILINE)


def parse_tables(text: str) -> Node:
    root = Node("table")
    for table in re.findall(r"<table.*?</table>", text, re.DOTALL):
        root.children.append(Node("table"))
        for row in re.findall(r"<tr\b.*?</tr>", table, re.DOTALL):
            cells = []
            for attributes, content in re.findall(r"<t[dh]\b([^>]*)>(.*?)</t[dh]>", row, re.DOTALL):
                spans = {"col": "1", "row": "1"} | dict(re.findall(r'(col|row)span="?(\d+)', attributes))
                cells.append(Node(f"cell {spans}", collapse(re.sub(r"<br\s*/?>", " ", html.unescape(content)))))
            root.children[-1].children.append(Node("row", children=cells))
    return root


def parse_outline(text: str) -> Node:
    root = parent = Node("page")
    for i, part in enumerate(re.split(r"^#{1,6}[ \t]+(.*)$", text, flags=re.MULTILINE)):
        if i % 2:
            parent = Node("heading", collapse(part))
            root.children.append(parent)
        elif part.strip():
            parent.children.append(Node("text", collapse(part)))
    return root


def score_page(expected: str, actual: str) -> dict[str, float]:
    """Return the measures that apply to a page, and their mean."""
    texts = convert_tables(expected), convert_tables(actual)
    scores = {"order": Indel.normalized_similarity(*map(collapse, texts))}
    want, got = map(parse_tables, texts)
    if want.children:
        scores["tables"] = compare_trees(want, got, max(want.size(), got.size()) - 1) if got.children else 0
    want, got = map(parse_outline, texts)
    has_want, has_got = (any(node.tag == "heading" for node in outline.children) for outline in (want, got))
    if has_want:
        scores["headings"] = compare_trees(want, got, max(want.size(), got.size())) if has_got else 0
    return scores | {"overall": statistics.fmean(scores.values())}


def print_scores(kind: str, pages: list[dict[str, float]]) -> None:
    means = {name: statistics.fmean([p[name] for p in pages if name in p] or [0]) for name in ("overall", "order", "tables", "headings")}
    print(f"DP-Bench, {kind}: {len(pages)} pages, " + ", ".join(f"{name} {mean:.3f}" for name, mean in means.items()))
    print(f"figure: structure/page_structure:{len(pages)}/{kind} {means['overall']:.3f}", flush=True)


def count_rows(rows: list[list[str]]) -> collections.Counter[Row]:
    """Count rows by the letters and digits of their filled cells."""
    keys = (tuple(key for cell in row if (key := re.sub(r"[\W_]", "", unicodedata.normalize("NFKC", cell).lower()))) for row in rows)
    return collections.Counter(key for key in keys if key)


def score_rows(tables: list[list[dict[str, Any]]], markdown: str) -> tuple[int, int]:
    """Return how many labelled rows of an ICDAR document are right in markdown, and how many there are."""
    labelled: list[list[str]] = []
    for region in (region for table in tables for region in table):
        by_row = collections.defaultdict(list)
        for row, _, _, _, text in sorted(region["cells"]):
            by_row[row].append(text)
        labelled += by_row.values()
    found = [[cell.text for cell in row.children] for table in parse_tables(convert_tables(markdown)).children for row in table.children]
    want = count_rows(labelled)
    return (want & count_rows(found)).total(), want.total()


def convert(recto: str, files: list[pathlib.Path]) -> list[str]:
    """Return the Markdown of files, which is empty where Recto fails."""
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run([recto, "extract", "--format", "markdown", "--output", folder + "/", *files], stdout=subprocess.DEVNULL, check=False)
        outputs = [pathlib.Path(folder, file.stem + ".md") for file in files]
        return [output.read_text() if output.exists() else "" for output in outputs]


def main(recto: str, data: pathlib.Path) -> None:
    pdfs = sorted((data / "page_structure").glob("*.pdf"))
    if not pdfs:
        sys.exit(f"{data / 'page_structure'} has no PDF files: set RECTO_DATA to the folder of the data sets")
    expected = [pdf.with_suffix(".md").read_text() for pdf in pdfs]
    print_scores("PDFs", list(map(score_page, expected, convert(recto, pdfs))))

    icdar = data / "tables_icdar2013"
    labels = [json.loads(line) for line in (icdar / "labels.jsonl").read_text().splitlines()]
    counts = list(map(score_rows, (label["fields"]["tables"] for label in labels), convert(recto, [icdar / label["file"] for label in labels])))
    print(f"figure: structure/tables_icdar2013:{sum(rows for _, rows in counts)}/rows-right {sum(right for right, _ in counts)}", flush=True)

    with tempfile.TemporaryDirectory() as folder:
        for pdf in pdfs:
            subprocess.run(["pdftoppm", "-r", str(SCAN_DPI), "-gray", "-png", "-singlefile", pdf, pathlib.Path(folder, pdf.stem)], check=True)
        scans = [pathlib.Path(folder, pdf.stem + ".png") for pdf in pdfs]
        print_scores("scans", list(map(score_page, expected, convert(recto, scans))))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(sys.argv[1], pathlib.Path(sys.argv[2]))
