"""Time real invoices and scanned receipts beside the last release."""

import json
from collections.abc import Callable, Iterator
from pathlib import Path

from .generate import pdfs
from .measure import Cost, Recto, RowError, expect, run, run_pdftotext, total
from .nodes import running_node
from .rows import Row, Setup

INVOICES, SINGLE_INVOICES, RECEIPTS = 48, 9, 6

Method = Callable[[Recto, list[Path]], Cost]


def _sample(files: list[Path], count: int) -> list[Path]:
    """Return count files at equal distances."""
    if len(files) < count:
        raise RowError(f"the data set has {len(files)} suitable files, and {count} are needed")
    return [files[index * len(files) // count] for index in range(count)]


def _extract_together(recto: Recto, files: list[Path]) -> Cost:
    cost = recto.extract("--json", *files)
    results = cost.json_lines()
    expect("files without a result", [file.name for file in files if not any(file.name in result["file"] for result in results)], [])
    return cost


def _extract_each(recto: Recto, files: list[Path]) -> Cost:
    return total(_extract_together(recto, [file]) for file in files)


def _upload(recto: Recto, files: list[Path]) -> Cost:
    with running_node(recto) as node:
        node.upload([pdfs.invoice(1), pdfs.scan(2)])  # loads the engines
        return node.measure(lambda: node.upload(files))


def _compare(setup: Setup, name: str, method: Method, files: list[Path], peer: dict[str, Cost], turns: int = 2) -> Row:
    """Measure both binaries in alternating order, and take the lowest cost of each."""
    costs: dict[Recto, list[Cost]] = {setup.previous: [], setup.recto: []}
    for turn in range(turns):
        for recto in reversed(costs) if turn % 2 else costs:
            costs[recto].append(method(recto, files))
    before, now = (min(measured, key=lambda cost: cost.seconds) for measured in costs.values())
    return Row(name, len(files), now, peer | {setup.previous.version: before})


def measure_real_documents(setup: Setup) -> Iterator[Row]:
    """Time the data sets real_invoices and sroie, and leave out a set that is missing."""
    folder = setup.data / "real_invoices"
    if folder.is_dir():
        labels = map(json.loads, (folder / "labels.jsonl").read_text().splitlines())
        invoices = _sample([folder / label["file"] for label in labels if not label["scan"] and label["file"].endswith(".pdf")], INVOICES)
        singles, peer = _sample(invoices, SINGLE_INVOICES), {"pdftotext": run_pdftotext(invoices)}
        yield _compare(setup, "real-invoices-one-process-each", _extract_each, singles, {"pdftotext": run_pdftotext(singles)})
        yield _compare(setup, "real-invoices-one-command", _extract_together, invoices, peer)
        yield _compare(setup, "real-invoices-on-a-node", _upload, invoices, peer, turns=1)
    else:
        print(f"Real invoices are not measured, because {folder} is missing.")
    folder = setup.data / "sroie"
    if folder.is_dir():
        receipts = _sample(sorted(folder.glob("docs/*.jpg")), RECEIPTS)
        peer = {"tesseract": total(run("tesseract", file, "-", "--psm", "6") for file in receipts)}
        yield _compare(setup, "real-scans-one-command", _extract_together, receipts, peer)
    else:
        print(f"Real scans are not measured, because {folder} is missing.")
