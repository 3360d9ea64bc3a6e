"""The two German e-invoices: their data and their printed pages."""

from dataclasses import dataclass
from datetime import date
from decimal import ROUND_HALF_UP, Decimal

from sheet import BOLD, RIGHT, SANS, Sheet

EXEMPTION = "Steuerfreie Unterrichtsleistung nach § 4 Nr. 21 UStG"
UNITS = {"HUR": "Std.", "C62": "Stk.", "LTR": "l"}


@dataclass(frozen=True)
class Party:
    """A German seller or buyer."""

    name: str
    street: str
    postcode: str
    city: str
    vat_id: str = ""


@dataclass(frozen=True)
class Item:
    """A line item. Its unit is a key of UNITS, and its tax rate is in per cent."""

    name: str
    quantity: int
    unit: str
    price: Decimal
    rate: int

    @property
    def total(self) -> Decimal:
        """The net amount of the line."""
        return self.quantity * self.price


@dataclass(frozen=True)
class Invoice:
    """An invoice in euros. An appendix is printed on a second page."""

    number: str
    delivered: date
    issued: date
    due: date
    seller: Party
    buyer: Party
    iban: str
    items: list[Item]
    appendix: str = ""

    @property
    def taxes(self) -> list[tuple[int, Decimal, Decimal]]:
        """The rate, basis and amount of each tax."""
        bases: dict[int, Decimal] = {}
        for item in self.items:
            bases[item.rate] = bases.get(item.rate, Decimal()) + item.total
        return [(r, b, (b * r / 100).quantize(Decimal("0.01"), ROUND_HALF_UP)) for r, b in bases.items()]

    @property
    def net(self) -> Decimal:
        """The total without tax."""
        return sum((item.total for item in self.items), Decimal())

    @property
    def gross(self) -> Decimal:
        """The total with tax."""
        return sum((amount for _, _, amount in self.taxes), self.net)

    @property
    def terms(self) -> str:
        """The payment terms."""
        return f"Bitte überweisen Sie den Betrag bis zum {self.due:%d.%m.%Y}."


GARDENER = Invoice(
    "RE-2025/0417", date(2025, 3, 17), date(2025, 3, 18), date(2025, 4, 17),
    Party("Farnwerk Garten GmbH", "Schlehenstieg 9", "21335", "Lüneburg", "DE974182536"),
    Party("Hotel Möwenkamp GmbH", "Am Reetufer 31", "23552", "Lübeck", "DE947361829"),
    "DE43 2995 1234 0047 1825 36",
    [
        Item("Lavendel im Topf, winterhart", 40, "C62", Decimal("4.60"), 7),
        Item("Rückschnitt der Hecken im Innenhof", 6, "HUR", Decimal("54.00"), 19),
        Item("Pflanzerde für Kübel, torffrei", 300, "LTR", Decimal("0.18"), 19),
    ],
)

SCHOOL = Invoice(
    "S25-64", date(2025, 4, 24), date(2025, 4, 28), date(2025, 5, 28),
    Party("Sprachschule Wortsteg", "Federgasse 6", "79098", "Freiburg", "DE963527416"),
    Party("Annelie Rübsaat", "Quittenweg 22", "79312", "Emmendingen"),
    "DE43 6995 4321 0083 6251 47",
    [
        Item("Französisch für den Beruf", 8, "HUR", Decimal("42.00"), 0),
        Item("Prüfungsvorbereitung", 2, "HUR", Decimal("47.00"), 0),
    ],
    "Inhalte des Unterrichts\n\nTelefonieren und Termine vereinbaren\nBriefe und Berichte schreiben\n"
    "Besprechungen leiten\nMündliche Probeprüfung mit Auswertung",
)


def euros(amount: Decimal) -> str:
    """Return the amount in German notation."""
    return f"{amount} €".replace(".", ",")


def pages(invoice: Invoice) -> list[Sheet]:
    """Return the printed pages of the invoice."""
    s, seller, buyer = Sheet(), invoice.seller, invoice.buyer
    s.write(57, 75, seller.name, 18, BOLD)
    s.write(57, 94, f"{seller.street}\n{seller.postcode} {seller.city}")
    s.write(57, 175, f"{buyer.name}\n{buyer.street}\n{buyer.postcode} {buyer.city}")
    s.write(350, 175, "Rechnungsnummer\nRechnungsdatum\nLieferdatum")
    s.write(538, 175, f"{invoice.number}\n{invoice.issued:%d.%m.%Y}\n{invoice.delivered:%d.%m.%Y}", align=RIGHT)
    s.write(57, 275, "Rechnung", 16, BOLD)
    s.write(57, 300, "Guten Tag,\nwir danken Ihnen für Ihr Vertrauen und berechnen wie vereinbart diese Leistungen:")
    rows = [["Bezeichnung", "Menge", "Einzelpreis", "USt.", "Betrag"]]
    for it in invoice.items:
        rows.append([it.name, f"{it.quantity} {UNITS[it.unit]}", euros(it.price), f"{it.rate} %", euros(it.total)])
    for i, (name, *cells) in enumerate(rows):
        y, font = 355 + 22 * i, SANS if i else BOLD
        s.write(57, y, name, font=font)
        for x, cell in zip((335, 415, 465, 538), cells, strict=True):
            s.write(x, y, cell, font=font, align=RIGHT)
        s.rule(y + 7)
    taxes = [(f"USt. {rate} % auf {euros(basis)}", amount, SANS) for rate, basis, amount in invoice.taxes]
    totals = [("Nettobetrag", invoice.net, SANS), *taxes, ("Gesamtbetrag", invoice.gross, BOLD)]
    for i, (label, amount, font) in enumerate(totals):
        s.write(350, 455 + 17 * i, label, font=font)
        s.write(538, 455 + 17 * i, euros(amount), font=font, align=RIGHT)
    if any(item.rate == 0 for item in invoice.items):
        s.write(57, 535, EXEMPTION)
    s.write(57, 560, f"{invoice.terms}\nHaben Sie noch Fragen? Dann schreiben Sie uns, wir helfen Ihnen gern weiter.")
    s.write(57, 605, f"Mit freundlichen Grüßen\n{seller.name}")
    sheets = [s]
    if invoice.appendix:
        sheets.append(Sheet())
        sheets[1].write(57, 90, f"Anlage zur Rechnung {invoice.number}\n\n{invoice.appendix}")
    for number, sheet in enumerate(sheets, 1):
        sheet.rule(752)
        sheet.write(57, 768, f"{seller.name}\nUSt-IdNr. {seller.vat_id}\nAlle Namen und Nummern sind erfunden.", 9)
        sheet.write(538, 768, f"IBAN {invoice.iban}\n\nSeite {number} von {len(sheets)}", 9, align=RIGHT)
    return sheets
