"""Time generated scans, and the page images of a node."""

import functools
import io
from collections.abc import Iterator
from pathlib import Path

from PIL import Image

from .generate import pdfs
from .measure import Cost, Recto, expect, lowest, run, total
from .nodes import Node, running_node
from .rows import Row, Setup

BATCH_PAGES = 6
PAGE_IMAGES = 10
THUMBNAIL_WIDTH = 400


def _extract_invoices(recto: Recto, file: Path, count: int) -> Cost:
    cost = lowest(lambda: recto.extract("--json", file))
    numbers = [result["data"].get("invoice_number") for result in cost.json_lines()]
    expect(f"the invoices in {file}", numbers, [f"INV-{7001 + index}" for index in range(count)])
    return cost


def measure_scans(setup: Setup) -> Iterator[Row]:
    """Time a scanned page, a photo, and a copier's batch as data and as a searchable PDF."""
    recto = setup.recto
    for name, file in (("scanned-page", pdfs.scan(1)), ("photo", pdfs.photo())):
        yield Row(name, 1, _extract_invoices(recto, file, 1), {"tesseract": lowest(functools.partial(run, "tesseract", file, "-"))}, has_memory_floor=True)
    tiff, pdf = pdfs.copier_batch(BATCH_PAGES)
    tesseract = run("tesseract", tiff, "-", "pdf")
    references = {"tesseract": tesseract, "same-as-pdf": _extract_invoices(recto, pdf, BATCH_PAGES)}
    yield Row("tiff-batch", BATCH_PAGES, _extract_invoices(recto, tiff, BATCH_PAGES), references, has_memory_floor=True)
    cost = recto.extract("--format", "pdf", tiff, "--output", "searchable.pdf")
    expect("invoices in the text layer", run("pdftotext", "searchable.pdf", "-").output.count(b"INV-"), BATCH_PAGES)
    yield Row("searchable-pdf", BATCH_PAGES, cost, {"tesseract": tesseract})


def _measure_first_pages(node: Node, name: str, first_seed: int, query: str) -> Row:
    """Time the first request for each image, beside pdftoppm at the same width."""
    files = [pdfs.invoice(seed) for seed in range(first_seed, first_seed + PAGE_IMAGES)]
    ids, images = node.upload(files), list[bytes]()
    cost = node.measure(lambda: images.extend(node.request(f"/api/v1/documents/{document}/pages/1.jpg{query}") for document in ids))
    width = Image.open(io.BytesIO(images[0])).width
    if query:
        expect("the width of a thumbnail", width, THUMBNAIL_WIDTH)
    peer = lowest(lambda: total(run("pdftoppm", "-jpeg", "-scale-to-x", str(width), "-scale-to-y", "-1", file) for file in files))
    return Row(name, PAGE_IMAGES, cost, {"pdftoppm": peer})


def measure_page_images(setup: Setup) -> Iterator[Row]:
    """Time page images and thumbnails."""
    with running_node(setup.recto) as node:
        yield _measure_first_pages(node, "page-images", 0, "")
        yield _measure_first_pages(node, "thumbnails", PAGE_IMAGES, f"?width={THUMBNAIL_WIDTH}")
