"""Fixtures of the extraction packages: a scan for OCR, and lines of text with their expected fields."""

import json

import einvoices
from scans import DPI, till_roll
from sheet import BOLD, LEFT, RIGHT, Sheet, jpeg, simulate_scan

STATIONER = """*Schreibwaren Tintenkauz
Gänsestieg 12
37073 Göttingen

11.06.2025|17:35

Füller mit Stahlfeder|12,90
Löschpapier, weiß|1,45

*Summe|14,35
BAR|-15,35
Rückgeld|1,00

Netto|12,06
MwSt-Betrag|2,29
Brutto|14,35

Öffnungszeiten:
täglich außer Sonntag
Steuer-Nr.: 29471/18253"""

# A brand name precedes the company, and three lines are called total.
LEGAL_FORM = """NOODLE LANTERN - BUKIT SERI
TELAGA RASA SDN BHD (9047182-K)
NO. 14, JALAN KENANGA 6,
BUKIT SERI, 56100 KUALA LUMPUR.
TEL : +603 0000 4718

TAX INVOICE
BILL NO: B07-41825|TABLE 4
DATE : 06-03-2018 12:41:09|

2 X CURRY LAKSA|23.80
1 X SPRING ROLLS|6.50
2 X LIME JUICE|7.00

TOTAL BEFORE GST|37.30
SERVICE CHARGE 10%|3.73
GST 6%|2.46
TOTAL WITH GST|43.49
ROUNDING|0.01
TOTAL|43.50
CASH|43.50

THANK YOU"""

# Other numbers share the line of the date.
NUMBERS_BEFORE_DATE = """QUEUE NUMBER
318
AYAM RIMBUN SDN BHD
LOT 8, JALAN PJ12/27
TAX INVOICE

#18 -TILL #3- 21/11/2017 18:07:33

3 CHICKEN RICE|26.70
2 BARLEY DRINK|5.62

TAKEAWAY TOTAL (INCL GST)|32.32
ROUNDING|-0.02
ROUNDED TOTAL|32.30
CASH|40.00
CHANGE|7.70

GST 6% INCLUDED IN TOTAL|1.83
FEEDBACK : 03-0000-2718"""

# A person's name is written above the shop's, and the rounded total has no label.
ROUNDED = """LIM SU ANN


PELITA BOOKS & STATIONERY
52,JALAN MERANTI 4,
TAMAN SERI PELITA,
31400 IPOH,PERAK.
TEL:05-0004718

RECEIPT
23/08/2018 10:16:42|

1 DESK ORGANISER|34.50
2 SKETCH PAD|16.00
DISCOUNT 5%|-2.53
TOTAL............. RM|47.97
ROUNDING..........|-0.02

|RM 47.95
CASH.............. RM|50.00
CHANGE............ RM|2.05

THANK YOU"""


def ocr_files() -> dict[str, bytes]:
    """Return a simulated scan of a German receipt."""
    return {"receipt.jpg": jpeg(simulate_scan(till_roll(STATIONER).render(240), 0.4))}


def pick_case(kind: str, sheet: Sheet, **want: object) -> bytes:
    """Return the JSON file of a page's lines and its expected fields."""
    width, height = sheet.render(DPI).size
    lines = [[*t.box(DPI, 0, len(t.text)), t.text] for t in sheet.texts]
    page = {"width": width, "height": height, "source": "ocr" if kind == "receipt" else "text", "lines": lines}
    text = json.dumps({"type": kind, "want": want, "pages": [page]}, ensure_ascii=False)
    return text.replace("], [", "],\n [").replace(' "pages"', '\n "pages"').encode() + b"\n"


def german_invoice() -> bytes:
    """Return the case of an invoice with two tax rates."""
    inv = einvoices.GARDENER
    sheet = einvoices.pages(inv)[0]
    sheet.write(538, 781.5, "BIC FARNDEH1XXX", 9, align=RIGHT)
    return pick_case(
        "invoice", sheet, invoice_number=inv.number, invoice_date=str(inv.issued), delivery_date=str(inv.delivered),
        due_date=str(inv.due), seller_name=inv.seller.name, seller_city=inv.seller.city,
        seller_vat_id=inv.seller.vat_id, buyer_name=inv.buyer.name, buyer_city=inv.buyer.city, currency="EUR",
        iban=inv.iban, bic="FARNDEH1XXX", net_total=str(inv.net), tax_total=str(inv.gross - inv.net),
        gross_total=str(inv.gross),
    )


def french_invoice() -> bytes:
    """Return the case of an invoice with foreign addresses, a reduced price and a price for two kilograms."""
    s = Sheet()
    s.write(57, 70, "Tarnwick Supplies Ltd", 16, BOLD)
    s.write(57, 90, "9 Maltings Road\nNR3 9ZQ Norwich\nRoyaume-Uni\nNuméro de TVA : GB047182571")
    s.write(340, 170, "Ashgrove Tea Company Ltd\n5 Weavers Lane\nH91 T4C8 Galway\nIrlande")
    s.write(57, 260, "Facture", 16, BOLD)
    s.write(57, 285, "Numéro de facture :\nDate de facture :\nNuméro de commande :\nDate de livraison :")
    s.write(57, 345, "Date d'échéance :\nNuméro TVA du client :")
    s.write(190, 285, "FA-2025-118\n7 juillet 2025\nBC-6204\n3 juillet 2025\n6 août 2025\nIE7418529M")
    for x, align, heading, first, second in (
        (57, LEFT, "Pos.", "1", "2"),
        (95, LEFT, "Désignation", "TW-CAN-08 - Cannelle moulue", "TW-BER-21 - Écorces de bergamote\nséchées (2 kg)"),
        (330, RIGHT, "Quantité", "4 kg", "6 kg"),
        (415, RIGHT, "Prix unitaire", "27,00 €\n- 3,00 €\n= 24,00 €", "22,00 €"),
        (465, RIGHT, "TVA", "20 %", "20 %"),
        (538, RIGHT, "Montant", "96,00 €", "66,00 €"),
    ):
        for y, text in ((400, heading), (420, first), (466, second)):
            s.write(x, y, text, 9, align=align)
    s.write(370, 520, "Total HT\nTVA 20 %\nTotal TTC")
    s.write(538, 520, "162,00 €\n32,40 €\n194,40 €", align=RIGHT)
    s.write(57, 760, "IBAN : GB29NWBK60161331926819\nBIC : NWBKGB2L", 9)
    both = {"unit": "KGM", "tax_rate": "20"}
    return pick_case(
        "invoice", s, invoice_number="FA-2025-118", invoice_date="2025-07-07", order_reference="BC-6204",
        delivery_date="2025-07-03", due_date="2025-08-06", currency="EUR", bic="NWBKGB2L",
        seller_name="Tarnwick Supplies Ltd", seller_street="9 Maltings Road", seller_postcode="NR3 9ZQ",
        seller_city="Norwich", seller_country="GB", seller_vat_id="GB047182571",
        buyer_name="Ashgrove Tea Company Ltd", buyer_street="5 Weavers Lane", buyer_postcode="H91 T4C8",
        buyer_city="Galway", buyer_country="IE", buyer_vat_id="IE7418529M",
        net_total="162.00", tax_total="32.40", gross_total="194.40",
        taxes=[{"rate": "20", "basis": "162.00", "amount": "32.40", "category": "S"}],
        line_items=[
            {"pos": "1", "article_no": "TW-CAN-08", "description": "Cannelle moulue", "quantity": "4",
             "unit_price": "24", "line_total": "96.00", **both},
            {"pos": "2", "article_no": "TW-BER-21", "quantity": "6", "unit_price": "22", "line_total": "66.00", **both},
        ],
    )


def pick_files() -> dict[str, bytes]:
    """Return the cases of the package fields by file name."""
    return {
        "invoice_french.json": french_invoice(),
        "invoice_german.json": german_invoice(),
        "receipt_legal_form.json": pick_case(
            "receipt", till_roll(LEGAL_FORM), company="TELAGA RASA SDN BHD", date="2018-03-06", total="43.50",
            address="NO. 14, JALAN KENANGA 6, BUKIT SERI, 56100 KUALA LUMPUR.",
        ),
        "receipt_numbers_before_date.json": pick_case(
            "receipt", till_roll(NUMBERS_BEFORE_DATE), date="2017-11-21", total="32.30",
        ),
        "receipt_rounded.json": pick_case(
            "receipt", till_roll(ROUNDED), company="PELITA BOOKS & STATIONERY", date="2018-08-23", total="47.95",
            address="52, JALAN MERANTI 4, TAMAN SERI PELITA, 31400 IPOH, PERAK.", currency="MYR",
        ),
    }
