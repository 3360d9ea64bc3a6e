"""The documents, types and settings with which the data folders are filled. All are made up."""

Line = tuple[int, int, int, str]  # font size, x, y, text

PASSWORD = "correct horse battery staple"
TOTALS = (("Nettobetrag", "400,00"), ("Umsatzsteuer 19 %", "76,00"), ("Gesamtbetrag", "476,00"))
WRONG_TOTALS = (*TOTALS[:2], ("Gesamtbetrag", "467,00"))
TRANSPOSED_TOTALS = (TOTALS[0], ("Umsatzsteuer 20 %", "80,00"), ("Gesamtbetrag", "840,00"))
CARD_STATEMENT = """Wexcombe Card Services

Credit card statement
Cardholder           Berta Stone
Statement date       12 January 2026
Previous balance     £100.00
New balance           £45.20
Minimum payment        £5.00

Trans date    Post date    Description             Amount
20 Dec        22 Dec       Harlow Fuels             45.20
05 Jan        05 Jan       Payment received        100.00 CR
"""
GREEK_INVOICE = """<html><head><meta charset="utf-8"></head><body><h2>Αιγαίο Εργαλεία Α.Ε.</h2><p>Οδός Λιμένος 4, 18531 Πειραιάς</p>
<h1>Τιμολόγιο</h1><p>Αριθμός τιμολογίου: 2041</p><p>Ημερομηνία: 21/10/2026</p><table><tr><td>Καθαρή αξία</td><td>100,00 €</td></tr>
<tr><td>ΦΠΑ 24%</td><td>24,00 €</td></tr><tr><td>Σύνολο</td><td>124,00 €</td></tr></table></body></html>"""
SUPPLIERS = "Lieferantennummer;Name;Ort;USt-IdNr.;Zahlsperre\n70011;Quellmoor Dichtungen GmbH;Oldenburg;DE999999995;\n70012;Fuchsbau Logistik AG;Bonn;;A\n"
SUPPLIERS_WITH_STATUS = """Lieferantennummer;Name;Ort;USt-IdNr.;Zahlsperre;Status
70011;Quellmoor Dichtungen GmbH;Oldenburg;DE999999995;;K7
70012;Fuchsbau Logistik AG;Bonn;;A;K7
"""
TICKET_TYPE = {"name": "ticket", "title": "Weighing ticket", "fields": [
    {"name": "number", "type": "identifier", "labels": ["Ticket number"]},
    {"name": "date", "type": "date", "labels": ["Date"]},
    {"name": "weight", "type": "number", "labels": ["Net weight"]},
]}
TEMPLATE = {"name": "Ledger", "type": "invoice", "format": "csv", "columns": [
    {"heading": "Supplier", "source": "supplier.name"},
    {"heading": "Number", "source": "field.invoice_number"},
    {"heading": "Total", "source": "field.gross_total"},
]}
LEASE_SCHEMA = {"title": "Lease", "type": "object", "required": ["tenant", "rent"], "properties": {
    "tenant": {"type": "object", "properties": {"name": {"type": "string"}}},
    "rent": {"type": "number"},
    "petsAllowed": {"type": "boolean"},
    "guarantor": {"type": ["string", "null"]},
    "rooms": {"type": "array", "items": {"type": "object", "properties": {"name": {"type": "string"}, "area": {"type": "number"}}}},
    "keys": {"type": "object", "additionalProperties": {"type": "integer"}},
}}
LEASE = "Lease\n\nTenant: Berta Brook\nRent: 850\nNo pets may be kept.\nThe tenant receives 2 door keys.\n\nRoom     Area\nKitchen  12\nBedroom  18\n"
LEASE_RESPONSE = {"kind": "lease", "further_documents": [], "fields": {
    "tenant": {"name": "Berta Brook"}, "rent": 850, "petsAllowed": False, "guarantor": None,
    "rooms": [{"name": "Kitchen", "area": 12}, {"name": "Bedroom", "area": 18}], "keys": {"_entries": [{"key": "door", "value": 2}]},
}, "passages": [{"field": "petsAllowed", "text": "No pets may be kept."}, {"field": "keys", "text": "2 door keys"}]}
PERMIT_SCHEMA = {"title": "Parking permit", "type": "object", "required": ["number", "fee"],
                 "properties": {"number": {"type": "string"}, "fee": {"type": "number"}}}
KUWAITI_INVOICE = """Salmiya Marine Supplies W.L.L.
Gulf Road 12, Salmiya, Kuwait

Invoice
Invoice number: SM-2207
Invoice date: 22 October 2026

Subtotal      KWD 125.500
Delivery      KWD 6.275
Total         KWD 131.775
"""
WITHHOLDING_INVOICE = """Harlow Surveying Ltd
Mill Road 8, Harlow

Invoice
Invoice number: HS-3310
Invoice date: 24 October 2026

Subtotal               EUR 1,000.00
VAT 19%                EUR 190.00
Total                  EUR 1,190.00
Withholding tax 15%    EUR -150.00
Amount due             EUR 1,040.00
"""
BERTH_COLUMNS = ("vessel", "quay", "cargo", "flag", "agent")
BERTH_SCHEMA = {"title": "Harbour log", "type": "object", "properties": {"rows": {
    "type": "array", "items": {"type": "object", "properties": {name: {"type": "string"} for name in BERTH_COLUMNS}}}}}
BERTH_ROWS = 4900
MAX_PLAIN_REVISION = 4 << 20  # bytes; a larger revision is stored compressed
DISCLAIMER: Line = (9, 60, 330, "This is not a VAT invoice")
CHOSEN_IBAN = "DE02100500000054540402"
HARMLESS_AMOUNT = "Pallet pool EUR 25.00"
PAID_NOTE = "This invoice has been paid by credit card."
DATEV_SETTINGS = {"consultant": "1001", "client": "1", "year": "2026-01-01", "expense": "3400"}
REFERRAL_TYPE = {"name": "referral", "title": "Referral", "due_within": "1m", "fields": [
    {"name": "number", "type": "identifier", "labels": ["Referral number"]},
    {"name": "patient", "type": "identifier", "labels": ["Patient number"]},
    {"name": "name", "type": "text", "labels": ["Patient name"]},
    {"name": "sessions", "type": "number", "labels": ["Sessions"]},
], "rules": [
    {"check": "1 <= sessions <= 12", "message": "At most 12 sessions can be prescribed."},
    {"check": "name == patients[patient].name", "message": "The name is not this patient's."},
]}
PATIENTS = "Name;Patient no.;Town\nBerta Brook;P-00417;Łódź\nCarl Stone;P-02958;Plzeň\nDora Marsh;P-07731;Győr\n".encode("windows-1250")
MODEL_SUPPLIER, STACK_SUPPLIER = "Ostwind Segel GmbH", "Tannhof Holzbau GmbH"
INVOICE_RESPONSE = {"kind": "invoice", "further_documents": [], "passages": [], "payment": {"status": "unpaid", "text": ""}, "fields": {
    "seller_name": MODEL_SUPPLIER, "invoice_number": "OS-9405", "invoice_date": "2026-10-05", "currency": "EUR",
    "net_total": 200, "tax_total": 38, "gross_total": 238, "due_total": 238}}


def pdf(*pages: list[Line]) -> bytes:
    """Returns a PDF with the lines of each page."""
    kids = " ".join(f"{4 + 2 * i} 0 R" for i in range(len(pages)))
    objects = ["<</Type/Catalog/Pages 2 0 R>>", f"<</Type/Pages/Kids[{kids}]/Count {len(pages)}>>",
               "<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>"]
    for i, lines in enumerate(pages):
        text = "\n".join(f"BT /H {size} Tf {x} {y} Td ({words}) Tj ET" for size, x, y, words in lines)
        objects += [f"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Resources<</Font<</H 3 0 R>>>>/Contents {5 + 2 * i} 0 R>>",
                    f"<</Length {len(text)}>>\nstream\n{text}\nendstream"]
    out, table = "%PDF-1.4\n", "0000000000 65535 f \n"
    for number, body in enumerate(objects, 1):
        table += f"{len(out):010} 00000 n \n"
        out += f"{number} 0 obj\n{body}\nendobj\n"
    count = len(objects) + 1
    return f"{out}xref\n0 {count}\n{table}trailer<</Size {count}/Root 1 0 R>>\nstartxref\n{len(out)}\n%%EOF\n".encode()


def truncated(first: list[Line], second: list[Line]) -> bytes:
    """Returns a PDF of two pages that ends before its second page."""
    whole = pdf(first, second)
    return whole[:whole.index(b"6 0 obj")]


def invoice(day: int, totals: tuple[tuple[str, str], ...] = TOTALS) -> list[Line]:
    """Returns the page of the invoice of a day in October."""
    lines = [
        (15, 60, 795, "Quellmoor Dichtungen GmbH"), (9, 60, 780, "Torfgasse 3, 26122 Oldenburg"), (9, 390, 780, "USt-IdNr. DE999999995"),
        (11, 60, 710, "Lindwurm Pumpenbau GmbH"), (11, 60, 696, "Am Wehr 9"), (11, 60, 682, "34117 Kassel"),
        (17, 60, 620, "Rechnung"), (11, 60, 592, f"Rechnungsnummer: QD-{5100 + day}"), (11, 60, 576, f"Rechnungsdatum: {day:02}.10.2026"),
        (9, 60, 60, "Quellmoor Dichtungen GmbH, Amtsgericht Oldenburg"),
    ]
    for i, (label, amount) in enumerate(totals):
        lines += [(11, 250, 470 - 17 * i, label), (11, 470, 470 - 17 * i, amount + " EUR")]
    return lines


def two_account_invoice(day: int, note: str) -> list[Line]:
    """Returns the page of an invoice with line items, a note and two bank accounts."""
    rows = (("Description", "Quantity", "Unit price", "Amount"), ("Cable drum", "2", "150.00", "300.00"), ("Fuse box", "1", "100.00", "100.00"),
            ("", "Net amount", "", "EUR 400.00"), ("", "VAT 19 %", "", "EUR 76.00"), ("", "Total", "", "EUR 476.00"))
    return [(15, 60, 795, "Weidling Elektrik GmbH"), (9, 60, 780, "Funkweg 31, 07743 Jena"), (17, 60, 700, "Invoice"),
            (11, 60, 670, f"Invoice number: WE-{8200 + day}"), (11, 60, 654, f"Invoice date: {day} October 2026"),
            *((11, 60 + 130 * x, 600 - 20 * y, cell) for y, row in enumerate(rows) for x, cell in enumerate(row) if cell),
            (11, 60, 330, note), (9, 60, 80, "Stadtbank IBAN: DE02500105170137075030"), (9, 60, 66, f"Landbank IBAN: {CHOSEN_IBAN}")]


def ticket(day: int) -> list[Line]:
    """Returns the page of the weighing ticket of a day in October."""
    lines = [(16, 60, 780, "Hagenau Gravel Works"), (10, 60, 762, "Quarry Lane 4, Hagenau"), (14, 60, 710, "Weighing ticket"),
             (9, 60, 520, "Weighed on a calibrated scale"), (9, 60, 60, "Thank you for your order")]
    values = (("Ticket number", f"WT-{7300 + 7 * day}"), ("Date", f"{day}.10.2026"), ("Net weight", str(9000 + 340 * day)))
    for i, (label, value) in enumerate(values):
        lines += [(11, 60, 660 - 24 * i, label + ":"), (11, 220, 660 - 24 * i, value)]
    return lines


def remarked_ticket(day: int, remark: str) -> list[Line]:
    """Returns the page of a weighing ticket with a remark above its footer."""
    return [*ticket(day), (11, 60, 300, remark)]


def permit(serial: int) -> list[Line]:
    """Returns the page of a parking permit."""
    return [(16, 60, 780, "Borough of Hagenau"), (14, 60, 710, "Parking permit for residents"),
            (11, 60, 660, "Registered as:"), (11, 220, 660, f"PP-{4100 + 37 * serial}"),
            (11, 60, 636, "Paid at the counter:"), (11, 220, 636, f"{30 + 7 * serial}.50"),
            (9, 60, 520, "Display this permit behind the windscreen"), (9, 60, 60, "Town Hall, Market Square 1, Hagenau")]


def referral(serial: int, patient: str, name: str, sessions: int) -> list[Line]:
    """Returns the page of a referral."""
    values = (("Referral number", f"RF-{6200 + serial}"), ("Patient number", patient), ("Patient name", name), ("Sessions", str(sessions)))
    return [(16, 60, 780, "Hagenau Medical Practice"), (14, 60, 710, "Referral for physiotherapy"), (9, 60, 60, "Linden Street 2, Hagenau"),
            *((11, 60 + 160 * x, 660 - 24 * y, cell) for y, (label, value) in enumerate(values) for x, cell in enumerate((label + ":", value)))]


def locker_card(holder: str) -> list[Line]:
    """Returns the page of a locker card."""
    return [(16, 60, 780, "Hagenau Swimming Baths"), (14, 60, 710, "Locker card for the season"), (11, 60, 660, "Issued to:"), (11, 220, 660, holder),
            (9, 60, 520, "Return the key at the front desk"), (9, 60, 60, "Lido Road 6, Hagenau")]


def plain_invoice(supplier: str, day: int, note: str = "") -> list[Line]:
    """Returns the page of an invoice that states no payment method, with an optional note."""
    totals = (("Net amount", "EUR 200.00"), ("VAT 19 %", "EUR 38.00"), ("Total", "EUR 238.00"))
    return [(15, 60, 795, supplier), (17, 60, 700, "Invoice"), (11, 60, 670, f"Invoice number: {supplier[:2].upper()}-{9400 + day}"),
            (11, 60, 654, f"Invoice date: {day} October 2026"),
            *((11, 250 + 200 * x, 500 - 20 * y, cell) for y, row in enumerate(totals) for x, cell in enumerate(row)),
            *([(11, 60, 330, note)] if note else [])]


def stack(day: int) -> bytes:
    """Returns a PDF in which a notice follows an invoice. A notice with the same issuer would be a question even after a cut."""
    notice = [(14, 60, 710, "Holiday notice"), (11, 60, 630, "Dear customer,"),
              (11, 60, 610, "Our workshop closes for the winter holidays."), (11, 60, 594, "Orders that arrive meanwhile are shipped in January."),
              (11, 60, 560, "Yours faithfully"), (11, 60, 544, "Greta Tannhof")]
    return pdf(plain_invoice(STACK_SUPPLIER, day), notice)


def receipt(day: int) -> list[Line]:
    """Returns the page of a till receipt of a day in October."""
    lines = ("Corner Bakery", "Receipt", f"{day}.10.2026 08:{day}", "Rye bread 3.20", "Coffee 2.80", "Total EUR 6.00", "Cash 10.00", "Change 4.00",
             "Thank you for shopping with us")
    return [(11, 60, 780 - 18 * i, line) for i, line in enumerate(lines)]
