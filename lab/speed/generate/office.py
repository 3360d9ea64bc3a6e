"""Generate tables and prose in office formats."""

import csv
import zipfile
from collections.abc import Iterable, Sequence
from pathlib import Path

import openpyxl

from .content import HEADINGS, invent_items, invent_patient, invent_prose

SCHEMAS = "http://schemas.openxmlformats.org/"


def _table(rows: int) -> list[tuple[str, ...]]:
    return [HEADINGS, *(item.cells() for item in invent_items(rows - 1))]


def _write_csv(name: str, rows: Iterable[Sequence[str]]) -> Path:
    with open(name, "w", newline="") as file:
        csv.writer(file).writerows(rows)
    return Path(name)


def _write_docx(name: str, body: str) -> Path:
    with zipfile.ZipFile(name, "w", zipfile.ZIP_DEFLATED) as package:
        package.writestr(
            "[Content_Types].xml",
            f'<Types xmlns="{SCHEMAS}package/2006/content-types">'
            '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
            '<Override PartName="/word/document.xml" ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"/></Types>',
        )
        package.writestr(
            "_rels/.rels",
            f'<Relationships xmlns="{SCHEMAS}package/2006/relationships">'
            f'<Relationship Id="r1" Type="{SCHEMAS}officeDocument/2006/relationships/officeDocument" Target="word/document.xml"/></Relationships>',
        )
        package.writestr("word/document.xml", f'<w:document xmlns:w="{SCHEMAS}wordprocessingml/2006/main"><w:body>{body}</w:body></w:document>')
    return Path(name)


def _paragraph(text: str) -> str:
    return f"<w:p><w:r><w:t>{text}</w:t></w:r></w:p>"


def csv_table(rows: int) -> Path:
    """Write a price list. Here and below, rows includes the headings."""
    return _write_csv(f"table-{rows}.csv", _table(rows))


def xlsx_table(rows: int) -> Path:
    """Write a price list whose numbers are number cells."""
    path, book = Path(f"table-{rows}.xlsx"), openpyxl.Workbook()
    sheet = book.worksheets[0]
    sheet.column_dimensions["A"].width = 30
    sheet.append(HEADINGS)
    for item in invent_items(rows - 1):
        sheet.append((item.name, item.quantity, item.price / 100, item.amount / 100))
    book.save(path)
    return path


def html_table(rows: int) -> Path:
    """Write a price list."""
    path, body = Path(f"table-{rows}.html"), "".join("<tr>" + "".join(f"<td>{cell}</td>" for cell in row) + "</tr>" for row in _table(rows))
    path.write_text(f"<!doctype html><html><body><h1>Price list</h1><table>{body}</table></body></html>")
    return path


def docx_table(rows: int) -> Path:
    """Write a price list."""
    body = "".join("<w:tr>" + "".join(f"<w:tc>{_paragraph(cell)}</w:tc>" for cell in row) + "</w:tr>" for row in _table(rows))
    return _write_docx(f"table-{rows}.docx", f"<w:tbl>{body}</w:tbl>")


def docx_prose(paragraphs: int) -> Path:
    """Write paragraphs that each end with a full stop."""
    return _write_docx(f"prose-{paragraphs}.docx", "".join(_paragraph(text.capitalize() + ".") for text in invent_prose(paragraphs, 45)))


def patients(count: int) -> Path:
    """Write a reference list of the patients with the numbers below count."""
    return _write_csv(f"patients-{count}.csv", [("Number", "Name", "Town"), *((*invent_patient(number), "Leeds") for number in range(count))])
