"""Time the exports, the backup and the restore of an archive of e-invoices."""

import csv
import io
import json
import re
import tempfile
import zipfile
from collections.abc import Iterator
from pathlib import Path

from .generate import einvoices
from .measure import Cost, Recto, expect, lowest, run, run_python, total
from .nodes import Node, running_node
from .rows import Row, Setup, with_tenth

NEW_INVOICES = 100
FILES_PER_ZIP = 5000  # below the limit of a container
INVOICES_PER_UBL = 10  # of the archive, for each that is exported as UBL
INVOICE_NUMBER = re.compile(rb"R-\d{6}")
DATEV_SETTINGS = {
    "consultant": 1001,
    "client": 1,
    "year": "2026-01-01",
    "expense": "3400",
    "keys": {},
    "vendors": [{"name": name, "account": str(70001 + index)} for index, name in enumerate(einvoices.SUPPLIERS)],
}


def _count_invoices(export: bytes) -> int:
    """Return the number of different invoices in a text file or a workbook."""
    if export.startswith(b"PK"):
        with zipfile.ZipFile(io.BytesIO(export)) as book:
            export = b"".join(book.read(name) for name in book.namelist())
    return len(set(INVOICE_NUMBER.findall(export)))


def _write_zips(count: int) -> list[Path]:
    return [einvoices.zip_file(min(FILES_PER_ZIP, count - first), first) for first in range(0, count, FILES_PER_ZIP)]


def _fill(node: Node, files: list[Path], count: int) -> Cost:
    """Upload ZIP files with count e-invoices in all, and return the cost."""
    before = node.count_states().get("done", 0)
    cost = node.measure(lambda: node.upload(files))
    expect("the states of the documents", node.count_states(), {"done": before + count + len(files)})
    return cost


def _export(node: Node, count: int, *arguments: str) -> Cost:
    """Return the cost of an export command that writes count invoices to the file that its last argument names."""
    file = Path(arguments[-1])
    file.unlink(missing_ok=True)
    cost = node.measure(lambda: node.command("export", *arguments))
    expect(f"invoices in {file}", _count_invoices(file.read_bytes()), count)
    return cost


def _export_files(node: Node, count: int) -> dict[str, Cost]:
    """Return the lowest cost of each export that leaves no record."""
    Path("datev.json").write_text(json.dumps(DATEV_SETTINGS))
    exports = {
        "csv": ("--type", "invoice", "export.csv"),
        "xlsx": ("--type", "invoice", "export.xlsx"),
        "jsonl": ("--type", "invoice", "export.jsonl"),
        "template": ("--template", "xero", "xero.csv"),
        "datev": ("--datev", "datev.json", "EXTF.csv"),
    }
    # The background work that follows a large upload may begin during one round.
    rounds = [{name: _export(node, count, *arguments) for name, arguments in exports.items()} for _ in range(2)]
    return {name: min((costs[name] for costs in rounds), key=lambda cost: cost.seconds) for name in exports}


def _export_ubl(node: Node) -> Row:
    with open("export.csv", newline="") as file:
        ids = [row["document"] for row in csv.DictReader(file)][::INVOICES_PER_UBL]
    cost = node.measure(lambda: Cost(0, output=b"".join(node.request(f"/api/v1/documents/{document}/ubl") for document in ids)))
    expect("invoices in UBL", _count_invoices(cost.output), len(ids))
    records = node.measure(lambda: [node.request(f"/api/v1/documents/{document}") for document in ids])
    return Row("export-ubl", len(ids), cost, {"get-document": records})


def _measure_exports(node: Node, count: int, before: dict[str, dict[str, Cost]]) -> Iterator[Row]:
    """Yield the rows of all exports. For each format, before has further references."""
    costs = _export_files(node, count)
    statement = "csv.writer(sys.stdout).writerows(json.loads(line)['data'].values() for line in open(file))"
    peer = {"python-jsonl-to-csv": run_python("import csv, json", statement, Path("export.jsonl"))}
    start = lowest(lambda: node.recto.run("version")).seconds
    for name, cost in costs.items():
        yield Row(f"export-{name}", count, cost, peer | before.get(name, {}), start, has_memory_floor=name == "xlsx")
    yield _export_ubl(node)
    yield Row("export-batch", count, _export(node, count, "batches", "create", "batch.csv"), peer, start)


def _measure_exports_page(node: Node, count: int) -> Row:
    """Time the page Exports when count invoices are exported, and some are new."""
    _fill(node, [einvoices.zip_file(NEW_INVOICES, count)], NEW_INVOICES)
    page = node.measure_get("/exports")
    expect("the page offers the new invoices", f"{NEW_INVOICES} invoices".encode() in page.output, True)
    return Row("page-exports", count, page, {"page-documents": node.measure_get("/documents")}, is_constant=True)


def _measure_restore(recto: Recto, count: int, backup: Path, states: dict[str, int]) -> Row:
    def unpack() -> Cost:
        with tempfile.TemporaryDirectory(dir=Path.cwd()) as folder:
            return total([run("tar", "xf", backup, "-C", folder), run("sync", "--file-system", folder)])

    with running_node(recto) as node:
        cost = node.measure(lambda: node.command("backup", "restore", backup))
        expect("restored documents", node.count_states(), states)
    return Row("restore", count, cost, {"tar-x": lowest(unpack)}, has_memory_floor=True)


def _measure_size(recto: Recto, count: int, before: dict[str, dict[str, Cost]]) -> Iterator[Row]:
    backup = Path(f"backup-{count}.tar")
    with running_node(recto) as node:
        files = _write_zips(count)
        yield Row("upload-of-a-zip", count, _fill(node, files, count), {"recto-extract": recto.extract("--json", *files)}, has_memory_floor=True)
        yield from _measure_exports(node, count, before)
        states, cost = node.count_states(), node.measure(lambda: node.command("backup", backup))
        # tar reads no file if it writes to /dev/null itself. The node may change a file meanwhile, which is no failure here.
        yield Row("backup", count, cost, {"tar-c": run("sh", "-c", 'tar cf - "$0" | cat >/dev/null', node.folder)})
        yield _measure_exports_page(node, count)
    yield _measure_restore(recto, count, backup, states)


def measure_archive(setup: Setup) -> Iterator[Row]:
    """Time a small and a large archive. The last release exports only the large one."""
    small, large = with_tenth(setup.invoices)
    yield from _measure_size(setup.recto, small, {})
    with running_node(setup.previous) as node:
        _fill(node, _write_zips(large), large)
        before = {name: {setup.previous.version: cost} for name, cost in _export_files(node, large).items()}
    yield from _measure_size(setup.recto, large, before)
