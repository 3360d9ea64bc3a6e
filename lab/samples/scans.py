"""The samples that are images: an invoice, two receipts and a passport. The invoice's successor has text."""

import math

from PIL import Image, ImageChops, ImageDraw
from sheet import (
    BOLD,
    CENTRE,
    LEFT,
    MONO,
    MONO_BOLD,
    RIGHT,
    Sheet,
    jpeg,
    load_font,
    scan_pdf,
    text_pdf,
)

DPI = 200
SCRIPT = "DancingScript-Bold.otf"


def invoice_sheet(details: str, cartons: int, tapes: int) -> Sheet:
    """Return the page of an English invoice. details has a line for each of its numbers and dates."""
    amounts = (cartons * 1.38, tapes * 3.25)
    net = sum(amounts)
    tax = round(net * 0.23, 2)
    s = Sheet()
    s.write(57, 76, "Quillmere Packaging Ltd", 19, BOLD)
    s.write(57, 96, "27 Tanners Road\nKilkenny R95 X2K7\nIreland\naccounts@quillmere.example\nVAT number: IE7418529M")
    s.write(57, 200, "INVOICE", 17, BOLD)
    s.write(57, 232, "Bill to", font=BOLD)
    s.write(57, 247, "Ashgrove Tea Company Ltd\n5 Weavers Lane\nGalway H91 T4C8\nIreland")
    s.write(340, 232, "Invoice number\nInvoice date\nOrder number\nDelivery date\nDue date")
    s.write(538, 232, details, align=RIGHT)
    for x, align, heading, cells in (
        (57, LEFT, "Description", "Shipping cartons, double wall\nPaper packing tape, brown"),
        (345, RIGHT, "Quantity", f"{cartons}\n{tapes}"),
        (420, RIGHT, "Unit price", "1.38\n3.25"),
        (470, RIGHT, "VAT", "23%\n23%"),
        (538, RIGHT, "Amount", "\n".join(f"{amount:.2f}" for amount in amounts)),
    ):
        s.write(x, 350, heading, font=BOLD, align=align)
        s.write(x, 376, cells, align=align)
    s.write(380, 426, "Subtotal\nVAT 23%")
    s.write(538, 426, f"{net:.2f}\n{tax:.2f}", align=RIGHT)
    s.write(380, 464, "Total EUR", 12, BOLD)
    s.write(538, 464, f"{net + tax:.2f}", 12, BOLD, RIGHT)
    s.write(57, 590, "Payment details", font=BOLD)
    s.write(57, 605, "Please pay by bank transfer within 30 days.\nAccount name: Quillmere Packaging Ltd")
    s.write(57, 635, "IBAN: IE56 QUMB 9981 7241 7362 58\nBIC: QUMBIE2D")
    s.write(57, 778, "Quillmere Packaging Ltd, registered in Ireland.", 9)
    s.write(57, 792, "The companies on this page are invented.", 9)
    for y in (358, 404, 762):
        s.rule(y)
    return s


def next_invoice() -> bytes:
    """Return the supplier's next invoice, as a PDF with a text layer."""
    return text_pdf([invoice_sheet("INV-48377\n11 June 2025\nPO-7802\n10 June 2025\n11 July 2025", 400, 36)])


def invoice() -> bytes:
    """Return an English invoice that was folded and punched before it was scanned."""
    image = invoice_sheet("INV-48213\n14 May 2025\nPO-7716\n13 May 2025\n13 June 2025", 250, 24).render(DPI)
    draw = ImageDraw.Draw(image)
    draw.polygon([(1345, 185), (1420, 150), (1495, 185), (1420, 220)], 190)
    draw.polygon([(1345, 192), (1417, 226), (1417, 310), (1345, 275)], 130)
    draw.polygon([(1495, 192), (1423, 226), (1423, 310), (1495, 275)], 80)
    for fold, hole in ((850, 855), (1560, 1485)):
        draw.line((0, fold, image.width, fold + 5), 232, 3)
        draw.circle((80, hole), 22, 205, 150, 2)
    return scan_pdf(image, DPI, 0.5)


def till_roll(text: str) -> Sheet:
    """Return a receipt. A line is centred, or split at | to both margins; a leading * makes it bold."""
    lines = text.splitlines()
    s = Sheet(222, 36 + 13 * len(lines) + 15)
    for i, line in enumerate(lines):
        y, font = 36 + 13 * i, MONO_BOLD if line.startswith("*") else MONO
        left, split, right = line.removeprefix("*").partition("|")
        if split:
            s.write(14, y, left, 9.5, font)
            s.write(208, y, right, 9.5, font, RIGHT)
        else:
            s.write(111, y, left, 9.5, font, CENTRE)
    return s


CAFE = """Am Finkenhain 14
34117 Kassel
Tel. 0561 000 47 18

Datum 17.05.2025|09:42

2 Butterhörnchen|3,80
1 Mohnschnecke|2,60
2 Zwetschgenkuchen|7,20
1 Dinkelbrot|4,70

*SUMME EUR|18,30
Bar|18,30

Netto|17,10
MwSt 7%|1,20

Vielen Dank für Ihren Besuch
USt-IdNr. DE958273640"""

RESTAURANT = """*The Copper Heron Restaurant
18 Lantern Street
Bath BA1 9ZX
VAT No. 047 1825 71

Receipt No. 5127|Table 8
Date 21 May 2025|19:48

1 Leek and potato soup|6.50
1 Grilled haddock|17.50
1 Mushroom risotto|15.00
2 Elderflower soda|7.80

*TOTAL|£46.80
Visa|£46.80

Net|39.00
VAT 20%|7.80

Thank you for dining with us"""


def cafe() -> bytes:
    """Return a German receipt with the shop's name only around its logo, so that it waits for review."""
    sheet = till_roll(CAFE)
    sheet.height += 95
    image = sheet.render(DPI)
    x, y = image.width // 2, image.height - 170
    for i, letter in enumerate("Café Zimtfink"):
        layer = Image.new("L", image.size)
        ImageDraw.Draw(layer).text((x, y - 82), letter, 255, load_font(SCRIPT, 44), "ms")
        image.paste(0, mask=layer.rotate(120 - 20 * i, Image.Resampling.BICUBIC, center=(x, y)))
    draw = ImageDraw.Draw(image)
    draw.circle((x, y), 124, outline=0, width=4)
    draw.circle((x, y), 66, 40)
    draw.pieslice((x - 38, y - 62, x + 30, y + 26), 0, 180, 255)
    draw.circle((x + 32, y), 13, outline=255, width=5)
    draw.line((x - 38, y + 32, x + 32, y + 32), 255, 5)
    return scan_pdf(image, DPI, -0.6)


def restaurant() -> bytes:
    """Return an English receipt."""
    return scan_pdf(till_roll(RESTAURANT).render(DPI), DPI, 0.8)


def add_check_digit(text: str) -> str:
    """Return the text followed by its check digit of ICAO Doc 9303."""
    return text + str(sum(int(c, 36) * (7, 3, 1)[i % 3] for i, c in enumerate(text.replace("<", "0"))) % 10)


def passport() -> bytes:
    """Return the data page of a passport of Utopia, the fictitious state that ICAO reserves for specimens."""
    s = Sheet(354, 249)
    s.write(16, 27, "UTOPIA", 14, BOLD)
    s.write(120, 27, "PASSPORT", 11, BOLD)
    s.write(338, 27, "SPECIMEN", 11, BOLD, RIGHT)
    details = {
        "Type": "P", "Passport No.": "X47K29315", "Surname": "TAVENDER", "Given names": "MIRA ELISE",
        "Nationality": "UTOPIAN", "Date of birth": "23 MAR 1988", "Sex": "F", "Personal No.": "5831472",
        "Date of issue": "17 SEP 2024", "Date of expiry": "16 SEP 2034",
    }
    for i, (label, value) in enumerate(details.items()):
        x, y = 120 + i % 2 * 115, 52 + i // 2 * 27
        s.write(x, y, label, 6.5)
        s.write(x, y + 11, value, 9, BOLD)
    number, birth, expiry, personal = map(add_check_digit, ("X47K29315", "880323", "340916", "5831472<<<<<<<"))
    composite = add_check_digit(number + birth + expiry + personal)[-1]
    s.write(177, 212, "P<UTOTAVENDER<<MIRA<ELISE".ljust(44, "<"), 10, "OCRB.otf", CENTRE)
    s.write(177, 230, f"{number}UTO{birth}F{expiry}{personal}{composite}", 10, "OCRB.otf", CENTRE)
    text = s.render(DPI).convert("RGB")
    page = Image.new("RGB", text.size, "#f3f4ea")
    draw = ImageDraw.Draw(page)
    for y in range(0, 510, 9):
        draw.line([(x, y + 12 * math.sin(x / 45 + y / 40)) for x in range(page.width)], "#d3e4dc")
    draw.rectangle((45, 130, 295, 470), "#dde3e8")
    draw.ellipse((108, 190, 232, 345), "#8a97a3")
    draw.pieslice((58, 355, 282, 585), 180, 360, "#8a97a3")
    return jpeg(ImageChops.multiply(page, text), 80)
