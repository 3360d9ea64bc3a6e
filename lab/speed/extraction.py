"""Time recto extract on generated PDFs, tables and containers."""

import functools
import json
import re
from collections.abc import Callable, Iterator
from pathlib import Path

from .generate import einvoices, office, pdfs
from .generate.content import HEADINGS, invent_items
from .measure import EXIT_FAILED, Cost, Recto, expect, lowest, run_pdftotext, run_python
from .rows import Row, Setup, with_tenth

TABLE_ROWS = 6000  # the limit of a sheet
MAX_ROWS_PER_PAGE = 75
CSV_ROWS = 30_000
PROSE_PAGES = 200
PARAGRAPHS = 4000
CONTAINED_FILES = 500
OVERSIZED_MEGABYTES = 3000  # a tenth is still above the limit

Generator = Callable[[int], Path]
Peer = Callable[[Path], Cost]
Check = Callable[[Cost, int], None]

PEERS: dict[str, Peer] = {
    "pdftotext": lambda file: run_pdftotext([file]),
    "markitdown": functools.partial(run_python, "import markitdown; converter = markitdown.MarkItDown()", "assert converter.convert(file).markdown"),
    "minidom": functools.partial(run_python, "from xml.dom import minidom", "minidom.parse(file)"),
    "zipfile-minidom": functools.partial(
        run_python, "import zipfile; from xml.dom import minidom", "z = zipfile.ZipFile(file); [minidom.parseString(z.read(n)) for n in z.namelist()]"
    ),
    "email-minidom": functools.partial(
        run_python,
        "import email; from xml.dom import minidom",
        "[minidom.parseString(part.get_payload(decode=True)) for part in email.message_from_file(open(file)).walk() if part.get_filename()]",
    ),
}


def _scale(recto: Recto, name: str, generate: Generator, size: int, peer: str, check: Check, flags: tuple[str, ...] = ("--json",)) -> Iterator[Row]:
    """Yield the rows for an input and for a tenth of it."""

    def extract(file: Path) -> Cost:
        return lowest(lambda: recto.extract(*flags, file))

    start = extract(generate(2))
    for count in with_tenth(size):
        file = generate(count)
        cost = extract(file)
        check(cost, count)
        yield Row(name, count, cost, {peer: _run_peer(peer, file.name)}, start.seconds, has_memory_floor=True)


@functools.cache  # the groups tables and markdown have files in common
def _run_peer(peer: str, file: str) -> Cost:
    return PEERS[peer](Path(file))


def _check_rows(member: str) -> Check:
    return lambda cost, rows: expect("extracted rows", [len(result["data"].get(member, [])) for result in cost.json_lines()], [rows])


def _check_cells(cost: Cost, rows: int) -> None:
    """Check the number of cells in a document without a type. Of a long table, only a warning states that number."""
    (result,) = cost.json_lines()
    stated = re.search(r"of (\d+) values were kept", " ".join(result.get("warnings", [])))
    expect("cells", int(stated[1]) if stated else sum(map(len, result["data"]["table"])), (rows - 1) * len(HEADINGS))


def _check_sheet(cost: Cost, rows: int) -> None:
    """Check the number of pages. The sheet is detected as an invoice, whose result lacks the rows."""
    expect("the sheet is laid out whole", [result["pages"] * MAX_ROWS_PER_PAGE >= rows for result in cost.json_lines()], [True])


def _check_last_row(cost: Cost, rows: int) -> None:
    expect("the output has the last row", invent_items(rows - 1)[-1].name.encode() in cost.output, True)


def _check_pages(cost: Cost, pages: int) -> None:
    expect("pages", [result["pages"] for result in cost.json_lines()], [pages])


def _check_count(text: bytes) -> Check:
    return lambda cost, count: expect(f"occurrences of {text!r}", cost.output.count(text), count)


def _check_invoices(cost: Cost, count: int) -> None:
    expect("invoices", sum(result["type"] == "invoice" for result in cost.json_lines()), count)


def measure_pdfs(setup: Setup) -> Iterator[Row]:
    """Time long PDFs."""
    recto, text, number = setup.recto, {"type": "string"}, {"type": "number"}
    invoice = functools.partial(pdfs.invoice, 1)
    yield from _scale(recto, "invoice-pdf", invoice, TABLE_ROWS, "pdftotext", _check_rows("line_items"))
    row = {"type": "object", "properties": {"description": text, "quantity": number, "unit_price": number, "amount": number}}
    Path("schema.json").write_text(json.dumps({"type": "object", "properties": {"total": number, "rows": {"type": "array", "items": row}}}))
    yield from _scale(recto, "invoice-pdf-by-schema", invoice, TABLE_ROWS, "pdftotext", _check_rows("rows"), ("--json", "--schema", "schema.json"))
    yield from _scale(recto, "prose-pdf", pdfs.prose, PROSE_PAGES, "pdftotext", _check_pages)


def measure_tables(setup: Setup) -> Iterator[Row]:
    """Time the extraction of long tables."""
    recto = setup.recto
    yield from _scale(recto, "xlsx", office.xlsx_table, TABLE_ROWS, "markitdown", _check_sheet)
    for name, generate in (("csv", office.csv_table), ("html", office.html_table)):
        yield from _scale(recto, name, generate, TABLE_ROWS, "markitdown", _check_cells)
    yield from _scale(recto, "docx", office.docx_table, TABLE_ROWS, "zipfile-minidom", _check_cells)  # markitdown takes several times Recto's time
    yield from _scale(recto, "e-invoice", functools.partial(einvoices.invoice, 1), TABLE_ROWS, "minidom", _check_rows("line_items"))
    for row in _scale(recto, "long-csv", office.csv_table, CSV_ROWS, "markitdown", _check_cells):
        if row.size == CSV_ROWS:
            before = setup.previous.extract("--json", office.csv_table(CSV_ROWS))
            _check_cells(before, CSV_ROWS)
            row.references[setup.previous.version] = before
        yield row


def measure_markdown(setup: Setup) -> Iterator[Row]:
    """Time the conversion of long files to Markdown."""
    for name, generate, size, peer, check in (
        ("xlsx", office.xlsx_table, TABLE_ROWS, "markitdown", _check_last_row),
        ("csv", office.csv_table, CSV_ROWS, "markitdown", _check_last_row),
        ("html", office.html_table, TABLE_ROWS, "markitdown", _check_last_row),
        ("docx", office.docx_prose, PARAGRAPHS, "markitdown", _check_count(b".")),
        ("pdf", pdfs.prose, PROSE_PAGES, "pdftotext", _check_count(b"Terms for the")),
    ):
        yield from _scale(setup.recto, f"markdown-of-{name}", generate, size, peer, check, ("--format", "markdown"))


def measure_containers(setup: Setup) -> Iterator[Row]:
    """Time ZIP files and e-mails with e-invoices, and the refusal of a ZIP file that is too large."""
    recto = setup.recto
    yield from _scale(recto, "zip-of-e-invoices", einvoices.zip_file, CONTAINED_FILES, "zipfile-minidom", _check_invoices)
    yield from _scale(recto, "mail-of-e-invoices", einvoices.mail, CONTAINED_FILES, "email-minidom", _check_invoices)
    start = lowest(lambda: recto.run("version"))
    for megabytes in with_tenth(OVERSIZED_MEGABYTES):
        cost = lowest(functools.partial(recto.run, "extract", "--json", einvoices.oversized_zip(megabytes), exit_codes=(EXIT_FAILED,)))
        expect("the errors", [result["error"]["code"] for result in cost.json_lines()], ["too_large"])
        yield Row("oversized-zip-refusal", megabytes, cost, {"recto-version": start}, is_constant=True, has_memory_floor=True)
