"""Prints receipts and invoices of 24 countries with what misleads who reads amounts and days: tips, deposits, two rates, prepayments,
sums kept back, discounts for who pays soon, stamps, second dates, sums in another currency.

    python lab/papers/traps.py OUT [SEED] [COUNT]     needs chromium and poppler-utils

OUT/receipts and OUT/invoices become labelled folders for `recto learning eval`. Take another seed each time: nothing is to be mended with these in view.
"""
import datetime
import html
import json
import os
import random
import subprocess
import sys
import tempfile

# country: currency, sign before or behind, decimal and thousands marks, form of dates, tax and its rates, then words:
# receipt, total, net, cash, change, card, tip, deposit, exchange until, invoice, number, date, due date, delivery date, customer, text, amount, net total, gross total,
# prepaid, left to pay, kept back, received, thanks
W = "slip total net cash change card tip deposit until invoice number date due delivered customer text amount nets gross prepaid left kept received thanks".split()
LANDS = {
    "AT": ("EUR", "€ {}", ",.", "%d.%m.%Y", "USt", (10, 20), "Beleg|Summe|Netto|Bar|Rückgeld|Bankomat|Trinkgeld|Pfand|Umtausch bis|Rechnung|Rechnungsnummer|Rechnungsdatum|Zahlbar bis|Lieferdatum|Kunde|Bezeichnung|Betrag|Nettobetrag|Gesamtbetrag|Anzahlung|Restbetrag|Haftrücklass 5 %|Eingelangt|Danke für Ihren Einkauf"),
    "BE": ("EUR", "{} €", ",.", "%d/%m/%Y", "TVA", (6, 21), "Ticket|Total|HT|Espèces|Rendu|Bancontact|Pourboire|Consigne|Échange jusqu'au|Facture|N° de facture|Date de facture|Échéance|Date de livraison|Client|Désignation|Montant|Total HTVA|Total TTC|Acompte versé|Reste à payer|Retenue de garantie 5 %|Reçu le|Merci de votre visite"),
    "CH": ("CHF", "CHF {}", ".'", "%d.%m.%Y", "MWST", (2.6, 8.1), "Quittung|Total|Netto|Bar|Rückgeld|Karte|Trinkgeld|Depot|Umtausch bis|Rechnung|Rechnungsnummer|Rechnungsdatum|Zahlbar bis|Lieferdatum|Kunde|Bezeichnung|Betrag|Nettobetrag|Rechnungsbetrag|Anzahlung|Restbetrag|Garantierückbehalt 5 %|Eingegangen|Besten Dank"),
    "CZ": ("CZK", "{} Kč", ", ", "%d.%m.%Y", "DPH", (12, 21), "Účtenka|Celkem|Základ|Hotovost|Vráceno|Kartou|Spropitné|Záloha na obal|Výměna do|Faktura|Číslo faktury|Datum vystavení|Datum splatnosti|Datum dodání|Odběratel|Popis|Částka|Základ daně|Celkem|Uhrazená záloha|Zbývá uhradit|Pozastávka 5 %|Doručeno|Děkujeme za nákup"),
    "DK": ("DKK", "{} kr.", ",.", "%d.%m.%Y", "Moms", (25,), "Kvittering|Total|Netto|Kontant|Retur|Kort|Drikkepenge|Pant|Byttes inden|Faktura|Fakturanummer|Fakturadato|Forfaldsdato|Leveringsdato|Kunde|Beskrivelse|Beløb|Beløb ekskl. moms|Total inkl. moms|Aconto|Rest til betaling|Tilbageholdt 5 %|Modtaget|Tak for besøget"),
    "FI": ("EUR", "{} €", ", ", "%d.%m.%Y", "ALV", (14, 25.5), "Kuitti|Yhteensä|Veroton|Käteinen|Takaisin|Kortti|Juomaraha|Pantti|Vaihto viimeistään|Lasku|Laskun numero|Laskun päivä|Eräpäivä|Toimituspäivä|Asiakas|Kuvaus|Summa|Veroton yhteensä|Yhteensä|Ennakkomaksu|Maksettavaa jää|Pidätetty 5 %|Saapunut|Kiitos käynnistä"),
    "HU": ("HUF", "{} Ft", ", ", "%Y.%m.%d.", "ÁFA", (5, 27), "Nyugta|Összesen|Nettó|Készpénz|Visszajáró|Bankkártya|Borravaló|Betétdíj|Csere eddig|Számla|Számlaszám|Számla kelte|Fizetési határidő|Teljesítés dátuma|Vevő|Megnevezés|Összeg|Nettó összesen|Bruttó összesen|Előleg|Fizetendő|Visszatartás 5 %|Érkezett|Köszönjük a vásárlást"),
    "NO": ("NOK", "{} kr", ", ", "%d.%m.%Y", "MVA", (15, 25), "Kvittering|Totalt|Netto|Kontant|Veksel|Kort|Tips|Pant|Byttes innen|Faktura|Fakturanummer|Fakturadato|Forfallsdato|Leveringsdato|Kunde|Beskrivelse|Beløp|Sum eks. mva|Sum inkl. mva|Forskudd|Å betale|Holdt tilbake 5 %|Mottatt|Takk for handelen"),
    "PT": ("EUR", "{} €", ",.", "%d/%m/%Y", "IVA", (6, 23), "Talão|Total|Líquido|Numerário|Troco|Multibanco|Gorjeta|Depósito|Troca até|Fatura|Fatura n.º|Data|Vencimento|Data de entrega|Cliente|Descrição|Valor|Total líquido|Total|Sinal pago|Total a pagar|Retenção 5 %|Recebido|Obrigado pela visita"),
    "HR": ("EUR", "{} €", ",.", "%d.%m.%Y.", "PDV", (13, 25), "Račun|Ukupno|Osnovica|Gotovina|Povrat|Kartica|Napojnica|Povratna naknada|Zamjena do|Račun|Broj računa|Datum računa|Dospijeće|Datum isporuke|Kupac|Opis|Iznos|Osnovica|Ukupno|Predujam|Za platiti|Zadržano 5 %|Primljeno|Hvala na posjetu"),
    "IE": ("EUR", "€{}", ".,", "%d/%m/%Y", "VAT", (13.5, 23), "Receipt|Total|Net|Cash|Change|Card|Gratuity|Deposit return scheme|Exchange before|Invoice|Invoice No.|Invoice date|Due date|Delivered on|Customer|Description|Amount|Net total|Total|Less deposit|Balance to pay|Retention 5%|Received|Thank you for shopping with us"),
    "AU": ("AUD", "${}", ".,", "%d %b %Y", "GST", (10,), "Tax invoice|Total|Subtotal|Cash|Change|EFTPOS|Tip|Container deposit|Returns until|Tax Invoice|Invoice number|Invoice date|Due date|Date of service|Customer|Description|Amount|Subtotal|Total incl. GST|Less deposit paid|Balance due|Retention 5%|Received|Thanks for your visit"),
    "NZ": ("NZD", "${}", ".,", "%d/%m/%Y", "GST", (15,), "Receipt|Total|Subtotal|Cash|Change|EFTPOS|Tip|Bottle deposit|Returns until|Tax Invoice|Invoice number|Invoice date|Due date|Date of service|Customer|Description|Amount|Subtotal|Total incl. GST|Less deposit paid|Balance due|Retention 5%|Received|Thank you"),
    "CA": ("CAD", "${}", ".,", "%Y-%m-%d", "HST", (13,), "Receipt|Total|Subtotal|Cash|Change|Interac|Tip|Deposit|Returns until|Invoice|Invoice #|Invoice Date|Due Date|Service Date|Customer|Description|Amount|Subtotal|Total|Less deposit|Balance Due|Holdback 10%|Received|Thank you, come again"),
    "US": ("USD", "${}", ".,", "%m/%d/%Y", "Sales tax", (6.25,), "Receipt|Total|Subtotal|Cash|Change|Visa|Tip|Bottle deposit|Return by|Invoice|Invoice #|Invoice Date|Due Date|Service Date|Customer|Description|Amount|Subtotal|Total|Less deposit|Balance Due|Retainage 10%|Received|Thank you, come again"),
    "GB": ("GBP", "£{}", ".,", "%d %B %Y", "VAT", (5, 20), "Receipt|Total|Net|Cash|Change|Contactless|Gratuity|Deposit|Exchange by|Invoice|Invoice number|Invoice date|Payment due|Date of supply|Customer|Description|Amount|Net total|Total including VAT|Deposit received|Balance outstanding|Retention 5%|Received|Thank you for your custom"),
    "ES": ("EUR", "{} €", ",.", "%d/%m/%Y", "IVA", (10, 21), "Factura simplificada|Total|Base|Efectivo|Cambio|Tarjeta|Propina|Fianza|Cambios hasta|Factura|N.º de factura|Fecha de factura|Vencimiento|Fecha de entrega|Cliente|Concepto|Importe|Base imponible|Total factura|Anticipo|Total a pagar|Retención de garantía 5 %|Recibido|Gracias por su visita"),
    "IT": ("EUR", "€ {}", ",.", "%d/%m/%Y", "IVA", (10, 22), "Documento commerciale|Totale complessivo|Imponibile|Contanti|Resto|Bancomat|Mancia|Cauzione|Cambio entro|Fattura|Fattura n.|Data fattura|Scadenza|Data consegna|Cliente|Descrizione|Importo|Imponibile|Totale fattura|Acconto|Saldo da pagare|Ritenuta a garanzia 5%|Pervenuto|Grazie e arrivederci"),
    "SE": ("SEK", "{} kr", ", ", "%Y-%m-%d", "Moms", (12, 25), "Kvitto|Totalt|Netto|Kontant|Växel|Kort|Dricks|Pant|Byte senast|Faktura|Fakturanummer|Fakturadatum|Förfallodatum|Leveransdatum|Kund|Beskrivning|Belopp|Summa exkl. moms|Summa inkl. moms|Förskott|Att betala|Innehållet 5 %|Ankom|Tack för besöket"),
    "PL": ("PLN", "{} zł", ", ", "%d.%m.%Y", "VAT", (8, 23), "Paragon fiskalny|Suma PLN|Netto|Gotówka|Reszta|Karta|Napiwek|Kaucja|Wymiana do|Faktura|Numer faktury|Data wystawienia|Termin płatności|Data dostawy|Nabywca|Nazwa|Kwota|Razem netto|Razem brutto|Zaliczka|Do zapłaty|Kaucja gwarancyjna 5 %|Wpłynęło|Dziękujemy"),
    "NL": ("EUR", "€ {}", ",.", "%d-%m-%Y", "Btw", (9, 21), "Bon|Totaal|Netto|Contant|Wisselgeld|Pin|Fooi|Statiegeld|Ruilen tot|Factuur|Factuurnummer|Factuurdatum|Vervaldatum|Leverdatum|Klant|Omschrijving|Bedrag|Totaal excl. btw|Totaal incl. btw|Aanbetaling|Nog te betalen|Inhouding 5%|Ontvangen|Bedankt en tot ziens"),
    "SG": ("SGD", "S${}", ".,", "%d/%m/%Y", "GST", (9,), "Receipt|Total|Subtotal|Cash|Change|NETS|Tip|Deposit|Exchange by|Tax Invoice|Invoice No.|Invoice date|Due date|Delivery date|Customer|Description|Amount|Subtotal|Total|Less deposit|Balance due|Retention 5%|Received|Thank you"),
    "ZA": ("ZAR", "R {}", ". ", "%Y/%m/%d", "VAT", (15,), "Till slip|Total|Excl. VAT|Cash|Change|Card|Tip|Deposit|Returns before|Tax Invoice|Invoice number|Invoice date|Due date|Delivery date|Customer|Description|Amount|Total excl. VAT|Total incl. VAT|Less deposit|Balance due|Retention 5%|Received|Thank you for your support"),
    "DE": ("EUR", "{} €", ",.", "%d.%m.%Y", "MwSt", (7, 19), "Kassenbon|Summe|Netto|Bar|Rückgeld|Girocard|Trinkgeld|Pfand|Umtausch bis|Rechnung|Rechnungsnummer|Rechnungsdatum|Zahlbar bis|Leistungsdatum|Kunde|Bezeichnung|Betrag|Nettobetrag|Rechnungsbetrag|Anzahlung|Restbetrag|Sicherheitseinbehalt 5 %|Eingegangen|Vielen Dank für Ihren Einkauf"),
}
WHERE = {  # legal form, street and town, how one is reached
    "AT": ("GmbH", "Landstraßer Hauptstraße {}, 1030 Wien", "+43 1 555 01{}", "at"), "BE": ("SRL", "Rue Haute {}, 1000 Bruxelles", "+32 2 555 01 {}", "be"),
    "CH": ("AG", "Bahnhofstrasse {}, 8001 Zürich", "+41 44 555 01 {}", "ch"), "CZ": ("s.r.o.", "Dlouhá {}, 110 00 Praha 1", "+420 222 555 0{}", "cz"),
    "DK": ("ApS", "Vesterbrogade {}, 1620 København V", "+45 33 55 01 {}", "dk"), "FI": ("Oy", "Aleksanterinkatu {}, 00100 Helsinki", "+358 9 555 01{}", "fi"),
    "HU": ("Kft.", "Fő utca {}, 1011 Budapest", "+36 1 555 01{}", "hu"), "NO": ("AS", "Storgata {}, 0184 Oslo", "+47 22 55 01 {}", "no"),
    "PT": ("Lda.", "Rua Augusta {}, 1100-053 Lisboa", "+351 21 555 01{}", "pt"), "HR": ("d.o.o.", "Ilica {}, 10000 Zagreb", "+385 1 555 01{}", "hr"),
    "IE": ("Ltd", "{} Dame Street, Dublin D02 X285", "+353 1 555 01{}", "ie"), "AU": ("Pty Ltd", "{} Collins Street, Melbourne VIC 3000", "+61 3 5550 01{}", "com.au"),
    "NZ": ("Ltd", "{} Cuba Street, Wellington 6011", "+64 4 555 01{}", "co.nz"), "CA": ("Inc.", "{} Queen Street West, Toronto ON M5H 2M9", "+1 416 555 01{}", "ca"),
    "US": ("LLC", "{} Newbury Street, Boston, MA 02116", "(617) 555-01{}", "com"), "GB": ("Ltd", "{} Park Row, Bristol BS1 5LJ", "+44 117 555 01{}", "co.uk"),
    "ES": ("S.L.", "Calle Mayor {}, 28013 Madrid", "+34 91 555 01 {}", "es"), "IT": ("S.r.l.", "Via Roma {}, 10121 Torino", "+39 011 555 01{}", "it"),
    "SE": ("AB", "Drottninggatan {}, 111 51 Stockholm", "+46 8 555 01{}", "se"), "PL": ("Sp. z o.o.", "ul. Piotrkowska {}, 90-001 Łódź", "+48 42 555 01 {}", "pl"),
    "NL": ("B.V.", "Herengracht {}, 1015 BA Amsterdam", "+31 20 555 01{}", "nl"), "SG": ("Pte. Ltd.", "{} Orchard Road, Singapore 238841", "+65 6555 01{}", "com.sg"),
    "ZA": ("(Pty) Ltd", "{} Long Street, Cape Town 8001", "+27 21 555 01{}", "co.za"), "DE": ("GmbH", "Langstraße {}, 60313 Frankfurt am Main", "+49 69 555 01{}", "de"),
}
NAMES = ["Morgenrot", "Blue Heron", "Vela", "Kastanie", "Orion", "Petit Pont", "Lumen", "Solvang", "Tamarind", "Nordwind", "Alba", "Quercus"]
PEOPLE = ["Jonas Berg", "Maria Costa", "Eva Novak", "Liam Walsh", "Anna Virtanen", "Hugo Martin"]
GOODS = ["AX 12", "Set B", "Modell 7", "Nova 300", "Duo", "Trio XL", "Basic", "Plus 40"]


class Paper:
    def __init__(self, r, land, receipt):
        self.r, self.land, self.receipt = r, land, receipt
        self.cur, self.sign, (self.dec, self.thou), self.form, self.tax, rates, words = LANDS[land]
        self.w = dict(zip(W, words.split("|"), strict=True))
        legal, at, phone, site = WHERE[land]
        brand = r.choice(NAMES)
        self.firm, self.at, self.phone = f"{brand} {legal}", at.format(r.randint(2, 190)), phone.format(r.randint(10, 99))
        self.site = f"www.{brand.lower().replace(' ', '-')}.{site}"
        self.day = datetime.date(2025, 1, 14) + datetime.timedelta(r.randint(0, 700))
        self.no = r.choice(["{y}-{n}", "{n}", "{n}/{y}", "F{n}"]).format(y=self.day.year, n=r.randint(2100, 98000))
        scale = 100 if self.cur == "HUF" else 1
        self.rates = list(rates) if len(rates) > 1 and r.random() < .5 else [rates[-1]]
        self.rows = [(g, r.randint(150, 9900 if receipt else 90000) * scale, r.choice(self.rates)) for g in r.sample(GOODS, r.randint(1 + (not receipt), 4))]
        self.sums = {}  # gross on receipts, net on invoices, in hundredths, by rate
        for _, n, rate in self.rows:
            self.sums[rate] = self.sums.get(rate, 0) + n
        if receipt and land not in ("US", "CA"):  # prices have their tax
            self.taxes = {rate: n - round(n * 100 / (100 + rate)) for rate, n in self.sums.items()}
            self.gross = sum(self.sums.values())
            self.net = self.gross - sum(self.taxes.values())
        else:
            self.taxes = {rate: round(n * rate / 100) for rate, n in self.sums.items()}
            self.net = sum(self.sums.values())
            self.gross = self.net + sum(self.taxes.values())
        self.vat = self.gross - self.net

    def money(self, n, sign=True):
        s = f"{abs(n) / 100:,.2f}".translate({ord(","): self.thou, ord("."): self.dec})
        return ("-" if n < 0 else "") + (self.sign.format(s) if sign else s)

    def on(self, days):
        return (self.day + datetime.timedelta(days)).strftime(self.form)

    def table(self, rows, style=""):
        e = lambda x: html.escape(str(x))
        return f"<table style='{style}'>" + "".join("<tr>" + "".join(f"<td{' class=r' if k else ''}>{e(c)}</td>" for k, c in enumerate(row)) + "</tr>" for row in rows) + "</table>"

    def slip(self):
        w, r = self.w, self.r
        total, extra = self.gross, []
        trap = r.choice(["none", "tip", "deposit", "until", "cash", "twice"])
        if trap == "tip":
            tip = round(self.gross * r.choice([.08, .1, .12]))
            extra, total = [(w["tip"], self.money(tip))], total + tip
        if trap == "deposit":
            n = r.choice([25, 50, 75]) * (100 if self.cur == "HUF" else 1)
            extra, total = [(w["deposit"], self.money(n))], total + n
        body = [(f"{g}", self.money(n, False)) for g, n, _ in self.rows]
        sums = ([(w["net"], self.money(self.net))] + [(f"{self.tax} {k}%", self.money(n)) for k, n in self.taxes.items()] if self.land in ("US", "CA") else []) + extra + [(w["total"], self.money(total))]
        paid = [(w["card"], self.money(total))]
        if trap == "cash" or r.random() < .3:
            given = (total // 5000 + 1) * 5000
            paid = [(w["cash"], self.money(given)), (w["change"], self.money(given - total))]
        under = [] if self.land in ("US", "CA") else [(f"{self.tax} {k}%", self.money(n)) for k, n in self.taxes.items()] + [(w["net"], self.money(self.net))]
        stamp = f"{self.day.strftime(self.form)} {r.randint(8, 21):02d}:{r.randint(10, 59)}"
        last = f"{w['until']} {self.on(30)}" if trap in ("until", "twice") else w["thanks"]
        line = lambda rows: self.table(rows, "width:100%")
        self.want = {"date": self.day.isoformat(), "total": f"{total / 100:.2f}", "currency": self.cur, "company": self.firm}
        if len(self.taxes) == 1:
            self.want["tax"] = f"{self.vat / 100:.2f}"
        head = f"<div class=c><b>{self.firm}</b><br>{self.at}<br>{self.phone}<br>{self.site}</div>"
        when = f"<p>{w['slip']} {self.no} &nbsp; {stamp}</p>"
        return head + r.choice([when + line(body) + "<hr>" + line(sums) + line(paid) + line(under), line(body) + "<hr>" + line(sums) + line(paid) + line(under) + when]) + f"<p class=c>{last}</p>"

    def bill(self):
        w, r = self.w, self.r
        facts = [(w["number"], self.no), (w["date"], self.day.strftime(self.form)), (w["due"], self.on(r.choice([14, 21, 30])))]
        trap = r.choice(["none", "prepaid", "kept", "delivered", "received", "prepaid", "foreign"])
        if trap == "delivered":
            facts.insert(r.randint(0, 2), (w["delivered"], self.on(-6)))
        due, more, note = self.gross, [], ""
        if trap == "prepaid":
            n = self.gross // 300 * 100
            due, more = due - n, [(w["prepaid"], self.money(-n)), (w["left"], self.money(due - n))]
        if trap == "kept":
            n = round(self.gross * (.1 if "10" in w["kept"] else .05))
            due, more = due - n, [(w["kept"], self.money(-n)), (w["left"], self.money(due - n))]
        if trap == "received":
            note = f"<div style='position:absolute;top:190px;left:330px;border:2px solid #a33;color:#a33;padding:4px'>{w['received']} {self.on(4)}</div>"
        if trap == "foreign":
            other = "USD" if self.cur == "EUR" else "EUR"
            note = f"<p>1 {self.cur} = 0.9{r.randint(10, 99)} {other}</p>"
        taxes = [(f"{self.tax} {k}%", self.money(n)) for k, n in self.taxes.items()]
        sums = [(w["nets"], self.money(self.net)), *taxes, (w["gross"], self.money(self.gross)), *more]
        self.want = {"invoice_number": self.no, "invoice_date": self.day.isoformat(), "currency": self.cur, "seller_name": self.firm, "net_total": f"{self.net / 100:.2f}",
                     "tax_total": f"{self.vat / 100:.2f}", "gross_total": f"{self.gross / 100:.2f}", "due_total": f"{due / 100:.2f}"}
        items = self.table([(w["text"], w["amount"])] + [(g, self.money(n, False)) for g, n, _ in self.rows], "width:100%;margin:20px 0")
        to = f"{w['customer']}:<br>{r.choice(PEOPLE)}<br>{self.at}"
        foot = f"<p style='font-size:11px;margin-top:30px'>{self.firm} · {self.at} · {self.phone} · {self.site}</p>"
        return f"<b style='font-size:20px'>{self.firm}</b><br>{self.at}<div class=f><div>{to}</div>{self.table(facts)}</div><h2>{w['invoice']}</h2>{items}{self.table(sums, 'margin-left:auto')}{note}{foot}"


def main():
    out, seed, count = sys.argv[1], sys.argv[2] if len(sys.argv) > 2 else "1", int(sys.argv[3]) if len(sys.argv) > 3 else 100
    papers, sheets = [], ""
    for n in range(count):
        r = random.Random(f"traps {seed}/{n}")
        p = Paper(r, list(LANDS)[n % len(LANDS)], (n + n // len(LANDS)) % 2 == 0)
        p.name = f"{p.land.lower()}-{'receipt' if p.receipt else 'invoice'}-{n:03d}"
        font = r.choice(["DejaVu Sans", "DejaVu Serif", "DejaVu Sans Mono"] if p.receipt else ["DejaVu Sans", "DejaVu Serif", "DejaVu Sans Condensed"])
        sheets += f"<section style=\"font:{r.choice([12, 13])}px/1.45 '{font}'\"><div style='width:{330 if p.receipt else 690}px;position:relative'>{p.slip() if p.receipt else p.bill()}</div></section>"
        papers.append(p)
    css = "@page{size:A4;margin:0}body{margin:0}section{break-after:page;height:1060px;padding:30px 50px;box-sizing:border-box}td{padding:2px 8px 2px 0;vertical-align:top}.r{text-align:right}.c{text-align:center}.f{display:flex;justify-content:space-between;margin:30px 0}"
    with tempfile.TemporaryDirectory() as d:
        with open(f"{d}/p.html", "w") as f:
            f.write(f"<!doctype html><meta charset=utf-8><style>{css}</style>{sheets}")
        subprocess.run(["chromium", "--headless", "--no-sandbox", "--disable-gpu", "--disable-quic", "--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-first-run",
                        f"--user-data-dir={d}/u", "--no-pdf-header-footer", f"--print-to-pdf={d}/all.pdf", f"file://{d}/p.html"], check=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, timeout=200)
        subprocess.run(["pdfseparate", f"{d}/all.pdf", f"{d}/%d.pdf"], check=True)
        for kind in ("receipt", "invoice"):
            os.makedirs(f"{out}/{kind}s/docs", exist_ok=True)
            with open(f"{out}/{kind}s/labels.jsonl", "w") as f:
                for n, p in enumerate(papers):
                    if p.receipt == (kind == "receipt"):
                        with open(f"{d}/{n + 1}.pdf", "rb") as page, open(f"{out}/{kind}s/docs/{p.name}.pdf", "wb") as to:
                            to.write(page.read())
                        f.write(json.dumps({"id": p.name, "file": f"docs/{p.name}.pdf", "vendor": p.firm, "type": kind, "land": p.land, "fields": p.want}, ensure_ascii=False) + "\n")


if __name__ == "__main__":
    main()
