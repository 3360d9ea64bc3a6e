"""The invoice and the receipt of the browser tests: page images, words and results."""

import json
import re
from dataclasses import dataclass
from typing import Any

import barcodes
from scans import till_roll
from sheet import BOLD, LEFT, RIGHT, Sheet, jpeg, simulate_scan

JSON = dict[str, Any]


@dataclass(frozen=True)
class Page:
    """A sheet as a page of a processed document."""

    sheet: Sheet
    number: int
    dpi: int
    source: str

    def to_json(self) -> JSON:
        """Return the page and its words in the format of the API."""
        words = [
            {"text": word[0], "box": text.box(self.dpi, *word.span()), "confidence": 1, "line": line}
            for line, text in enumerate(self.sheet.texts) for word in re.finditer(r"\S+", text.text)
        ]
        width, height = self.sheet.render(self.dpi).size
        size = {"width": width, "height": height, "dpi": self.dpi, "rotation": 0}
        return {"number": self.number, **size, "source": self.source, "words": words}

    def field(self, name: str, kind: str, raw: str, confidence: float, check: str = "", **overrides: object) -> JSON:
        """Return an accepted field at the first place that prints raw."""
        text = next(t for t in self.sheet.texts if raw in t.text)
        start = text.text.index(raw)
        field: JSON = {
            "name": name, "type": kind, "value": raw.strip("€%"), "raw": raw, "confidence": confidence,
            "accepted": True, "source": self.source, "method": "label", "checks": check.split(),
            "page": self.number, "box": text.box(self.dpi, start, start + len(raw)),
        }
        if kind == "money":
            field |= {"currency": "EUR", "value": field["value"].replace(",", ".")}
        return field | overrides


def alternatives(confidences: dict[str, float]) -> list[JSON]:
    """Return the alternative values of a field."""
    return [{"value": value, "confidence": confidence} for value, confidence in confidences.items()]


def document(name: str, size: int, result: JSON, pages: list[JSON]) -> bytes:
    """Return the JSON file of a document."""
    result = result | {"pages": len(pages), "models": ["ppocr-det@sha256:5d1f", "ppocr-rec@sha256:77ab"]}
    content = {"name": name, "size": size, "result": result, "pages": pages}
    return json.dumps(content, ensure_ascii=False, separators=(",", ":")).encode() + b"\n"


def summary_sheet() -> Sheet:
    """Return the first page of the invoice."""
    s = Sheet(595.5)
    s.write(57, 90, "Tarnwick Supplies Ltd.", 18, BOLD)
    s.write(57, 110, "9 Maltings Yard, Norwich NR3 9ZQ, United Kingdom")
    s.write(57, 175, "Invoice no.\nIssued\nYour order\nYour account\nDelivered\nConsignment\nPay by\nYour tax no.")
    s.write(140, 175, "TW-2025-00342\nOctober 6, 2025\nORD-5518\nAC-2087\nOctober 3, 2025\nCN-640912")
    s.write(140, 265, "November 5, 2025\nUS-EIN-4418207")
    s.write(360, 175, "Fennimore Bakery Inc.\nNadia Roe\n212 Candlewick Avenue\nAlbany, NY 12207\nUnited States")
    s.write(57, 340, "Invoice", 16, BOLD)
    s.write(57, 360, "This page shows the totals. The goods are listed overleaf.")
    s.rule(375)
    s.write(360, 395, "Goods\nTrade discount\nPacking\nNet\nVAT 19%\nTotal\nRounding\nDeposit received\nLeft to pay")
    s.write(538, 395, "€135.00\n- €6.50\n€0.50\n€129.00\n€24.51\n€153.51\n€0.01\n€10.00\n€143.52", align=RIGHT)
    s.rule(735)
    s.write(57, 755, "VAT no. GB047182571\nThe companies on this page are invented.", 9)
    s.write(360, 755, "IBAN: GB29NWBK60161331926819\nBIC: NWBKGB2L", 9)
    return s


def summary_fields(page: Page) -> list[JSON]:
    """Return the fields of the first page. Tests refer to them by position."""
    f, found, adds_up = page.field, "found-on-page", "net+tax=gross"
    xml = {"source": "xml", "method": "key"}
    return [
        f("invoice_number", "identifier", "TW-2025-00342", 1, found) | xml,
        f("invoice_date", "date", "October 6, 2025", 1, found, value="2025-10-06") | xml,
        f("due_date", "date", "November 5, 2025", 0.931, found, value="2025-11-05",
          alternatives=alternatives({"2025-10-03": 0.041})),
        f("seller_name", "name", "Tarnwick Supplies Ltd.", 1, found) | xml,
        f("seller_vat_id", "vat_id", "GB047182571", 0.991, "vat-id"),
        f("buyer_name", "name", "Fennimore Bakery Inc.", 0.987, found),
        f("buyer_vat_id", "vat_id", "US-EIN-4418207", 0.612, accepted=False, failed_checks=["vat-id"],
          alternatives=alternatives({"AC-2087": 0.21, "CN-640912": 0.08})),
        f("order_reference", "identifier", "ORD-5518", 0.982, found),
        f("delivery_date", "date", "October 3, 2025", 0.994, found, value="2025-10-03"),
        f("iban", "iban", "GB29NWBK60161331926819", 0.91, "iban-check-digits", accepted=False, method="checksum"),
        f("bic", "identifier", "NWBKGB2L", 0.979),
        f("line_total", "money", "€135.00", 0.996, "sum"),
        f("allowance_total", "money", "€6.50", 0.952, "sum"),
        f("net_total", "money", "€129.00", 0.998, adds_up),
        f("tax_total", "money", "€24.51", 0.997, adds_up),
        f("gross_total", "money", "€153.51", 0.999, f"{adds_up} {found}", alternatives=alternatives({"143.52": 0.001})),
        f("due_total", "money", "€143.52", 0.874, accepted=False, failed_checks=["gross-prepaid=due"],
          alternatives=alternatives({"153.51": 0.09})),
        {"name": "currency", "type": "currency", "value": "EUR", "confidence": 1, "accepted": True, **xml},
    ]


def write_line_items(page: Page) -> list[list[JSON]]:
    """Print the line items on the page, and return their cells. Neither row's total is quantity times price."""
    rows: list[list[JSON]] = [[], []]
    for name, kind, x, align, heading, cells in (
        ("pos", "identifier", 57, LEFT, "No.", ("1", "2")),
        ("article_no", "identifier", 85, LEFT, "Code", ("TW-408", "")),
        ("description", "text", 140, LEFT, "Goods", ("Ground cinnamon", "Blue poppy seeds")),
        ("quantity", "number", 340, RIGHT, "Quantity", ("5", "2")),
        ("unit", "text", 350, LEFT, "Unit", ("kg", "kg")),
        ("unit_price", "number", 430, RIGHT, "Price", ("€19", "€15")),
        ("tax_rate", "percent", 475, RIGHT, "VAT", ("19%", "19%")),
        ("line_total", "money", 538, RIGHT, "Amount", ("€90.00", "€45.00")),
    ):
        page.sheet.write(x, 85, heading, font=BOLD, align=align)
        for row, y, text in zip(rows, (112, 170), cells, strict=True):
            if text:
                page.sheet.write(x, y, text, align=align)
                box = page.sheet.texts[-1].box(page.dpi, 0, len(text))
                row.append(page.field(name, kind, text, 0.78 if text == "€19" else 0.99, method="table", box=box))
    page.sheet.rule(93)
    page.sheet.write(140, 128, "Sold loose in sacks, so we have taken €5 off.", 9)
    page.sheet.write(140, 186, "The amount includes €15 for milling.", 9)
    return rows


def invoice_files() -> dict[str, bytes]:
    """Return the files of an invoice with two pages."""
    first, second = Page(summary_sheet(), 1, 144, "text"), Page(Sheet(595.5), 2, 144, "text")
    tax = [("rate", "percent", "19%"), ("basis", "money", "€129.00"), ("amount", "money", "€24.51")]
    table = {"type": "table", "value": "", "accepted": True}
    fields = [
        *summary_fields(first),
        {"name": "line_items", **table, "confidence": 0.93, "source": "text", "method": "table",
         "page": 2, "box": [110, 148, 1080, 380], "rows": write_line_items(second)},
        {"name": "taxes", **table, "confidence": 1, "source": "xml", "method": "key",
         "rows": [[first.field(*cell, 1, source="xml") for cell in tax]]},
    ]
    result = {
        "type": "invoice", "type_revision": "9f2c", "type_confidence": 0.99, "fields": fields, "route": "local",
        "timings_ms": {"open": 12, "structured": 6, "render": 210, "fields": 9, "total": 241},
        "warnings": ["The printed amount due (143.52) differs from the e-invoice data (143.51)."],
    }
    files = {f"invoice-{p.number}.jpg": jpeg(p.sheet.render(p.dpi)) for p in (first, second)}
    size = sum(map(len, files.values()))
    return files | {"invoice.json": document("tarnwick-00342.pdf", size, result, [first.to_json(), second.to_json()])}


RECEIPT = """*TRITTWERK
Trittwerk KG
Ahlengasse 3, 99084 Erfurt

Beleg vom 08.09.2025|16:05

Gummistiefel, Gr. 41|62,00
Treuebonus|-7,50

*Gesamt EUR|54,50
Girocard|54,50

Netto|45,80
MwSt 19%|8,70

Umtausch bis 22.09.2025
Kommen Sie gut nach Hause"""


def receipt_files() -> dict[str, bytes]:
    """Return the files of a long receipt with two barcodes."""
    page, number = Page(till_roll(RECEIPT), 1, 200, "ocr"), "4102250908160573"
    page.sheet.height = 747
    image, symbols = page.sheet.render(page.dpi), []
    for name, code, top in (
        ("code_128", barcodes.draw("Code128", number, 3), 900), ("qr_code", barcodes.draw("QRCode", number, 9), 1650),
    ):
        left = (image.width - code.width) // 2
        image.paste(code, (left, top))
        symbols.append({"format": name, "text": number, "box": [left, top, left + code.width, top + code.height]})
    f = page.field
    fields = [
        f("company", "name", "Trittwerk KG", 0.961, "found-on-page", alternatives=alternatives({"TRITTWERK": 0.03})),
        f("address", "address", "Ahlengasse 3, 99084 Erfurt", 0.88),
        f("date", "date", "08.09.2025", 0.742, value="2025-09-08", accepted=False, failed_checks=["dates-agree"],
          alternatives=alternatives({"2025-09-22": 0.241})),
        f("total", "money", "54,50", 0.995, "net+tax=total found-on-page", alternatives=alternatives({"62.00": 0.004})),
        f("net", "money", "45,80", 0.993, "net+tax=total"),
        f("tax", "money", "8,70", 0.991, "net+tax=total"),
        f("currency", "currency", "EUR", 0.999),
        f("payment_method", "text", "Girocard", 0.934),
        {"name": "number", "type": "identifier", "value": number, "raw": number, "confidence": 1, "accepted": True,
         "source": "barcode", "method": "checksum", "checks": ["check-digit"], "page": 1, "box": symbols[0]["box"]},
    ]
    result = {
        "type": "receipt", "type_revision": "1b07", "type_confidence": 0.97, "fields": fields, "route": "review",
        "timings_ms": {"open": 3, "ocr": 812, "symbols": 64, "fields": 5, "total": 890},
    }
    scan, pages = jpeg(simulate_scan(image, 0)), [page.to_json() | {"symbols": symbols}]
    return {"receipt-1.jpg": scan, "receipt.json": document("trittwerk-20250908.jpg", len(scan), result, pages)}
