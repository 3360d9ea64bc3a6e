"""Generate PDFs, and scans of them."""

import functools
import io
import random
import subprocess
from collections.abc import Callable, Sequence
from pathlib import Path

from PIL import Image
from reportlab.lib.pagesizes import A4
from reportlab.pdfgen.canvas import Canvas

from .content import (
    GOODS,
    HEADINGS,
    add_up,
    format_cents,
    invent_items,
    invent_patient,
    invent_prose,
)

ROWS_PER_PAGE = 40
Drawing = Callable[[Canvas], None]


def write_pdf(name: str, drawings: Sequence[Drawing]) -> Path:
    """Write documents into one PDF."""
    canvas = Canvas(name, pagesize=A4, invariant=True)
    for draw in drawings:
        draw(canvas)
    canvas.save()
    return Path(name)


def _draw_lines(canvas: Canvas, x: int, y: int, leading: int, lines: Sequence[str]) -> None:
    for index, line in enumerate(lines):
        canvas.drawString(x, y - leading * index, line)


def _draw_cells(canvas: Canvas, y: int, cells: Sequence[str]) -> None:
    canvas.drawString(50, y, cells[0])
    for x, text in zip((360, 450, 540), cells[1:], strict=True):
        canvas.drawRightString(x, y, text)


def _end_page(canvas: Canvas, page: int, pages: int) -> None:
    canvas.drawString(270, 30, f"Page {page + 1} of {pages}")
    canvas.showPage()


def _draw_invoice(canvas: Canvas, seed: int, rows: int) -> None:
    items, pages = invent_items(rows, seed), -(-rows // ROWS_PER_PAGE)
    for page in range(pages):
        canvas.setFont("Helvetica", 9)
        if page == 0:
            seller = [f"{GOODS[seed % len(GOODS)].title()}mere Tools Ltd", "4 Kiln Road, Leeds LS1 4AB"]
            _draw_lines(canvas, 50, 800, 12, [*seller, "", "Bill to: Harrow Finch Ltd", "9 Mill Lane, York YO1 7HH"])
            _draw_lines(canvas, 380, 800, 12, ["INVOICE", f"Invoice number: INV-{7000 + seed}", "Invoice date: 14 March 2026", "Due date: 13 April 2026"])
        _draw_cells(canvas, 715, HEADINGS)
        canvas.line(50, 711, 540, 711)
        y = 698
        for item in items[page * ROWS_PER_PAGE : (page + 1) * ROWS_PER_PAGE]:
            _draw_cells(canvas, y, item.cells())
            y -= 14
        if page == pages - 1:
            for index, (label, cents) in enumerate(zip(("Subtotal", "VAT 20%", "Total GBP"), add_up(items, 20), strict=True)):
                canvas.drawString(380, y - 10 - 14 * index, label)
                canvas.drawRightString(540, y - 10 - 14 * index, format_cents(cents))
        _end_page(canvas, page, pages)


def _draw_prose(canvas: Canvas, pages: int) -> None:
    for page in range(pages):
        canvas.setFont("Times-Bold", 13)
        canvas.drawString(60, 790, f"{page + 1}. Terms for the {GOODS[page % len(GOODS)]}")
        canvas.setFont("Times-Roman", 11)
        for paragraph in range(5):
            *lines, last = invent_prose(7, 14, page * 5 + paragraph)
            _draw_lines(canvas, 60, 760 - 128 * paragraph, 16, [*lines, last + "."])
        _end_page(canvas, page, pages)


def _draw_referral(canvas: Canvas, seed: int) -> None:
    key, name = invent_patient(seed)
    canvas.setFont("Helvetica-Bold", 16)
    canvas.drawString(60, 780, "Physiotherapy referral")
    canvas.setFont("Helvetica", 11)
    lines = [f"Referral number: R-{1000 + seed}", f"Patient number: {key}", f"Patient name: {name}", "Start: 2 November 2026", "End: 30 November 2026"]
    _draw_lines(canvas, 60, 730, 24, [*lines, f"Sessions: {seed % 12 + 1}", "Practice: Fernhill Surgery"])
    _end_page(canvas, 0, 1)


def invoice(seed: int, rows: int = 12) -> Path:
    """Write an invoice."""
    return write_pdf(f"invoice-{seed}-{rows}.pdf", [functools.partial(_draw_invoice, seed=seed, rows=rows)])


def prose(pages: int) -> Path:
    """Write a contract with a heading and five paragraphs on each page."""
    return write_pdf(f"prose-{pages}.pdf", [functools.partial(_draw_prose, pages=pages)])


def referral(seed: int) -> Path:
    """Write a referral for the patient with the number seed."""
    return write_pdf(f"referral-{seed}.pdf", [functools.partial(_draw_referral, seed=seed)])


def mixed_post(count: int) -> list[Drawing]:
    """Return invoices of one and two pages that alternate with referrals, for write_pdf."""
    short, long = (functools.partial(_draw_invoice, rows=rows) for rows in (12, ROWS_PER_PAGE + 5))
    kinds = (short, _draw_referral, long, _draw_referral)
    return [functools.partial(kinds[seed % len(kinds)], seed=seed) for seed in range(count)]


def _render(seed: int, dpi: int) -> Image.Image:
    return Image.open(io.BytesIO(subprocess.check_output(["pdftoppm", "-r", str(dpi), "-gray", invoice(seed)])))


def scan(seed: int) -> Path:
    """Write an invoice as a grey PNG of 200 dpi."""
    path = Path(f"scan-{seed}.png")
    _render(seed, 200).save(path, dpi=(200, 200))
    return path


def photo() -> Path:
    """Write a photo of an invoice on a desk, with twelve megapixels and sensor noise."""
    path, desk = Path("photo.jpg"), Image.new("RGB", (3000, 4000), (120, 100, 80))
    desk.paste(_render(1, 330).convert("RGB"), (130, 70))
    noise = Image.frombytes("L", desk.size, random.Random(1).randbytes(desk.width * desk.height)).convert("RGB")
    Image.blend(desk, noise, 0.05).save(path, quality=90)
    return path


def copier_batch(count: int) -> tuple[Path, Path]:
    """Write invoices in black and white at 300 dpi, as a TIFF and as a PDF with the same pixels."""
    first, *others = (_render(seed, 300).convert("1", dither=Image.Dither.NONE) for seed in range(1, count + 1))
    tiff, pdf = Path(f"batch-{count}.tif"), Path(f"batch-{count}.pdf")
    first.save(tiff, compression="group4", dpi=(300, 300), save_all=True, append_images=others)
    with Image.open(tiff) as pages:
        pages.save(pdf, resolution=300, save_all=True)
    return tiff, pdf
