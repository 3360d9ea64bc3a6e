"""Writes the sample documents and test fixtures into the checkout. lab/README.md lists what it needs."""

from pathlib import Path

import barcodes
import browser
import einvoices
import extraction
import hybrid
import scans

ROOT = Path(__file__).resolve().parents[2]


def write_files(folder: str, files: dict[str, bytes]) -> None:
    """Write the files into a folder of the checkout."""
    for name, content in files.items():
        (ROOT / folder / name).write_bytes(content)


def main() -> None:
    """Generate all files."""
    write_files("packaging/samples", {
        "invoice-scanned.pdf": scans.invoice(),
        "next/invoice-next.pdf": scans.next_invoice(),
        "receipt-cafe.pdf": scans.cafe(),
        "receipt-restaurant.pdf": scans.restaurant(),
        "passport-specimen.jpg": scans.passport(),
        "e-invoice.pdf": hybrid.pdf(einvoices.GARDENER),
        "e-invoice-zugferd.pdf": hybrid.pdf(einvoices.SCHOOL),
    })
    write_files("embedded/zxing/testdata", barcodes.files())
    write_files("node/extract/find/fields/testdata/pick", extraction.pick_files())
    write_files("node/extract/read/ocr/testdata", extraction.ocr_files())
    write_files("ui/testdata", browser.invoice_files() | browser.receipt_files())


if __name__ == "__main__":
    main()
