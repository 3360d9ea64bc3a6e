"""Prints 30 invoices and receipts of countries, trades and layouts that make.py does not have.

    python lab/papers/strangers.py OUT [SEED]     needs what make.py needs

Nothing is to be mended with these in view: they are for a figure at first sight. Take another seed each time.
"""
import datetime
import html
import json
import os
import random
import sys

import age
from make import shot

EN = "Invoice|Invoice No.|Invoice date|Due date|Supplier|Billed to|Description|Qty|Rate|Amount|Subtotal|VAT|Total due|Receipt|Thank you, come again|Bank account|Account of|Tax PIN|Cash|Tel"
ES = "Factura|Factura N°|Fecha de emisión|Vencimiento|Emisor|Cliente|Detalle|Cant.|Precio|Importe|Subtotal|IVA|Total a pagar|Comprobante|Gracias por su compra|Cuenta bancaria|Titular|RUT|Efectivo|Tel."
FR = "Facture|Facture N°|Date de facture|Échéance|Fournisseur|Facturé à|Désignation|Qté|Prix|Montant|Total HT|TVA|Total TTC|Reçu|Merci et à bientôt|Compte bancaire|Titulaire du compte|NINEA|Espèces|Tél."
ET = "Arve|Arve nr|Arve kuupäev|Maksetähtaeg|Müüja|Ostja|Kirjeldus|Kogus|Hind|Summa|Summa km-ta|Käibemaks|Kokku tasuda|Kviitung|Aitäh!|Arvelduskonto|Konto omanik|KMKR nr|Sularaha|Tel"
SL = "Račun|Račun št.|Datum računa|Rok plačila|Prodajalec|Kupec|Opis|Kol.|Cena|Znesek|Osnova|DDV|Za plačilo|Račun|Hvala za obisk|TRR|Imetnik računa|ID za DDV|Gotovina|Tel."

# country: words, currency, sign, decimal and thousands marks, form of dates, tax rate, legal forms, towns, streets, people, names; the first
# ten have no data in node/extract/core/locale
LANDS = {
    "KE": (EN, "KES", "KSh", ".,", "%d/%m/%Y", 16, "Ltd|Limited", "Nakuru 20100|Kisumu 40100", "Kenyatta Avenue {n}|Moi Road, Plot {n}", "Wanjiru Kamau|Otieno Ouma", "Savanna Honey|Rift Valley Boats"),
    "NG": (EN, "NGN", "₦", ".,", "%d %B %Y", 7.5, "Ltd|Ventures", "Ibadan, Oyo State|Enugu 400001", "{n} Awolowo Road|{n} Ogui Street", "Chinedu Okafor|Folake Adeyemi", "Palmgrove Press|Zuma Tents"),
    "GH": (EN, "GHS", "GH₵", ".,", "%d-%m-%Y", 15, "Ltd|Company Limited", "Kumasi|Takoradi", "{n} Harper Road|{n} Liberation Road", "Kwame Mensah|Abena Boateng", "Adinkra Looms|Volta Pianos"),
    "LK": (EN, "LKR", "Rs.", ".,", "%Y-%m-%d", 18, "(Pvt) Ltd|PLC", "Galle 80000|Kandy 20000", "{n} Lighthouse Street|{n} Peradeniya Road", "Nimal Perera|Dilani Silva", "Cinnamon Gate|Tea Hill Saddlery"),
    "UY": (ES, "UYU", "$U", ",.", "%d/%m/%Y", 22, "S.R.L.|S.A.", "11200 Montevideo|27000 Rocha", "Bulevar Artigas {n}|Calle Treinta y Tres {n}", "Martina Olivera|Diego Sosa", "Faro Viejo|Tambo del Este"),
    "CR": (ES, "CRC", "₡", ",.", "%d-%m-%Y", 13, "S.A.|Ltda.", "San Pedro, San José|Liberia, Guanacaste", "Avenida Central {n}|Calle {n}, casa esquinera", "Valeria Mora|Esteban Rojas", "Tucán Azul|Velas Pacífico"),
    "DO": (ES, "DOP", "RD$", ".,", "%d/%m/%Y", 18, "SRL|EIRL", "Santo Domingo 10205|Puerto Plata 57000", "Calle El Conde {n}|Av. Duarte {n}", "Yanira Peña|Luis Báez", "Ámbar Norte|Orquesta Caribe"),
    "SN": (FR, "XOF", "F CFA", ", ", "%d/%m/%Y", 18, "SARL|SUARL", "Dakar Plateau|Saint-Louis", "{n} rue Carnot|{n} avenue Jean Mermoz", "Awa Ndiaye|Moussa Fall", "Teranga Voiles|Baobab Reliure"),
    "JM": (EN, "JMD", "J$", ".,", "%b %d, %Y", 15, "Limited|Ltd", "Kingston 10|Montego Bay", "{n} Hope Road|{n} Gloucester Avenue", "Marcia Campbell|Devon Grant", "Blue Mountain Drums|Doctor Bird Divers"),
    "MU": (EN, "MUR", "Rs", ".,", "%d/%m/%Y", 15, "Ltd|Ltée", "Port Louis 11602|Curepipe 74504", "{n} Royal Road|{n} Sir Virgil Naz Street", "Priya Ramgoolam|Jean-Marc Lebon", "Dodo Nets|Lagoon Kites"),
    "EE": (ET, "EUR", "€", ", ", "%d.%m.%Y", 22, "OÜ|AS", "51007 Tartu|80010 Pärnu", "Rüütli {n}|Jõe tn {n}", "Kadri Tamm|Rein Saar", "Kalamaja Puupaat|Soomaa Mesi"),
    "SI": (SL, "EUR", "€", ",.", "%d. %m. %Y", 22, "d.o.o.|s.p.", "2000 Maribor|6000 Koper", "Gosposka ulica {n}|Pristaniška {n}", "Maja Kovač|Luka Zupan", "Čebelica|Soline Orgle"),
    "IE": (EN, "EUR", "€", ".,", "%d/%m/%Y", 23, "Ltd|DAC", "Galway H91 E2K3|Cork T12 W8KP", "{n} Quay Street|{n} Oliver Plunkett Street", "Aoife Brennan|Cian Doyle", "Claddagh Farriers|Burren Kilns"),
    "AU": (EN, "AUD", "$", ".,", "%d %b %Y", 10, "Pty Ltd", "Hobart TAS 7000|Fremantle WA 6160", "{n} Salamanca Place|{n} High Street", "Kirra Walsh|Angus Reid", "Wombat Swim School|Tin Shed Vets"),
    "ZA": (EN, "ZAR", "R", ". ", "%Y/%m/%d", 15, "(Pty) Ltd|CC", "Stellenbosch 7600|Durban 4001", "{n} Dorp Street|{n} Florida Road", "Thandi Nkosi|Pieter Botha", "Protea Chess Club|Karoo Windpumps"),
}
GOODS = ["KX-20 / 4 mm", "Ref. 7714 B", "Model Aurora", "Type C, 25 kg", "No. 12 (set)", "Studio 2 h", "Standard plus", "Zeta 300"]


class Stranger:
    def __init__(self, r, land, receipt):
        words, self.cur, self.sign, (self.dec, self.thou), self.form, self.rate, forms, towns, streets, people, names = LANDS[land]
        (self.title, self.number, self.date, self.due, self.seller, self.buyer, self.text, self.qty, self.price, self.amount, self.net, self.tax, self.gross, self.slip,
         self.thanks, self.account, self.holder, self.taxno, self.cash, self.phone) = words.split("|")
        pick = lambda s: r.choice(s.split("|"))
        self.r, self.receipt = r, receipt
        self.brand = pick(names)
        self.firm = self.brand + " " + pick(forms)
        self.at, self.to = [(pick(streets).format(n=r.randint(3, 180)), pick(towns)) for _ in range(2)]
        self.client = pick(people)
        self.site = "".join(c for c in self.brand.lower() if c.isascii() and c.isalnum()) + "." + land.lower()
        self.day = datetime.date(2025, 1, 8) + datetime.timedelta(r.randint(0, 600))
        self.no = r.choice(["{y}/{n}", "{n}-{y}", "S{n}", "{n}"]).format(y=self.day.year, n=r.randint(1203, 98000))
        self.tin = f"{r.randint(10**8, 10**9 - 1)}"
        self.call = f"{r.randint(200, 999)} {r.randint(100, 999)} {r.randint(100, 999)}"
        self.rows = [(g, r.randint(1, 4), round(r.uniform(3, 900), 2)) for g in r.sample(GOODS, r.randint(1, 4))]
        self.sum = round(sum(n * p for _, n, p in self.rows), 2)
        self.vat = round(self.sum * self.rate / 100 + 1e-9, 2)
        self.total = round(self.sum + self.vat, 2)

    def money(self, x, sign=False):
        s = f"{x:,.2f}".translate({ord(","): self.thou, ord("."): self.dec})
        return f"{self.sign} {s}" if sign else s

    def labels(self):
        if self.receipt:
            return {"company": self.firm, "date": self.day.isoformat(), "total": f"{self.total:.2f}", "currency": self.cur}
        return {"invoice_number": self.no, "invoice_date": self.day.isoformat(), "seller_name": self.firm, "buyer_name": self.client, "currency": self.cur,
                "net_total": f"{self.sum:.2f}", "tax_total": f"{self.vat:.2f}", "gross_total": f"{self.total:.2f}"}

    def table(self, rows, css=""):
        e = lambda x: html.escape(str(x))
        return f"<table style='{css}'>" + "".join("<tr>" + "".join(f"<td{' class=r' if i else ''}>{e(c)}</td>" for i, c in enumerate(row)) + "</tr>" for row in rows) + "</table>"

    def items(self):
        return self.table([(self.text, self.qty, self.price, self.amount)] + [(g, n, self.money(p), self.money(n * p)) for g, n, p in self.rows], "width:100%;margin:18px 0")

    def sums(self, sign):
        return self.table([(self.net, self.money(self.sum, sign)), (f"{self.tax} {self.rate}%", self.money(self.vat, sign)), (f"{self.gross} ({self.cur})", self.money(self.total, sign))], "margin-left:auto")

    def html(self):
        r = self.r
        width, px = (400, r.choice([14, 15, 16])) if self.receipt else (827, r.choice([13, 14]))
        font = r.choice(["Liberation Mono", "DejaVu Sans Mono"] if self.receipt else ["Liberation Sans", "Liberation Serif", "DejaVu Sans"])
        body = r.choice([self.counter, self.kiosk] if self.receipt else [self.rail, self.boxes, self.band, self.letter])()
        return (f"<!doctype html><meta charset=utf-8><style>body{{margin:0;width:{width}px;font:{px}px/1.4 '{font}'}}td{{padding:3px 8px;vertical-align:top}}.r{{text-align:right}}"
                f".box{{border:1px solid #444;padding:10px;flex:1}}.flex{{display:flex;gap:16px}}h1,h2{{margin:6px 0}}</style><div style='padding:{20 if self.receipt else 45}px'>{body}</div>")

    def facts(self):
        due = self.day + datetime.timedelta(21)
        return [(self.number, self.no), (self.date, self.day.strftime(self.form)), (self.due, due.strftime(self.form))]

    def rail(self):
        """All about the sender runs down a column at the left."""
        side = "<br>".join([f"<h2>{self.brand}</h2>", self.firm, *self.at, f"{self.phone} {self.call}", self.site, f"{self.taxno} {self.tin}"])
        return f"<div class=flex><div style='width:190px;border-right:2px solid #333'>{side}</div><div style='flex:1'><h1>{self.title}</h1>{self.table(self.facts())}<p>{self.buyer}:<br>{self.client}<br>{'<br>'.join(self.to)}</p>{self.items()}{self.sums(True)}</div></div>"

    def boxes(self):
        """A form: each party in a box under its caption."""
        box = lambda head, *lines: f"<div class=box><b>{head}</b><br>{'<br>'.join(lines)}</div>"
        return f"<h1 style='text-align:center'>{self.title}</h1><div class=flex>{box(self.seller, self.firm, *self.at, f'{self.taxno}: {self.tin}')}{box(self.buyer, self.client, *self.to)}</div>{self.table(self.facts(), 'margin:14px 0')}{self.items()}{self.sums(False)}"

    def band(self):
        """A brand in a dark band; who it is stands in the last lines."""
        foot = f"{self.firm} | {', '.join(self.at)} | {self.taxno} {self.tin}<br>{self.account} {self.r.randint(10**9, 10**10)} | {self.holder}: {self.firm} | www.{self.site}"
        return (f"<div style='background:#234;color:#fff;font-size:30px;padding:14px'>{self.brand}</div><div class=flex style='margin-top:24px'><div style='flex:1'>{self.client}<br>{'<br>'.join(self.to)}</div>{self.table(self.facts())}</div>"
                f"<h2>{self.title}</h2>{self.items()}{self.sums(True)}<div style='position:absolute;top:1080px;font-size:11px'>{foot}</div>")

    def letter(self):
        """A letter whose head stands at the right."""
        head = "<br>".join([f"<b>{self.firm}</b>", *self.at, f"info@{self.site}", f"{self.phone} {self.call}"])
        return f"<div class=r>{head}</div><p>{self.client}<br>{'<br>'.join(self.to)}</p><h2>{self.title} {self.no}</h2><p>{self.date}: {self.day.strftime(self.form)}</p>{self.items()}{self.sums(False)}<p>{self.account}: {self.r.randint(10**9, 10**10)}, {self.holder}: {self.firm}</p>"

    def counter(self):
        """The name stands over two lines, the facts behind the sums."""
        first, _, rest = self.firm.partition(" ")
        return f"<div style='text-align:center;font-size:22px'>{first}<br>{rest}</div><div style='text-align:center'>{'<br>'.join(self.at)}</div><hr>{self.table([(f'{n} {g}', self.money(n * p)) for g, n, p in self.rows], 'width:100%')}<hr>{self.sums(True)}<p>{self.slip} {self.no}<br>{self.day.strftime(self.form)} {self.r.randint(9, 19)}:{self.r.randint(10, 59)}<br>{self.thanks}</p>"

    def kiosk(self):
        """What is thanked for comes first, and who thanks last."""
        return f"<p>{self.slip} #{self.no}<br>{self.date} {self.day.strftime(self.form)}</p>{self.table([(g, f'{n} x {self.money(p)}', self.money(n * p)) for g, n, p in self.rows], 'width:100%')}{self.sums(False)}{self.table([(self.cash, self.money(self.total, True))], 'margin-left:auto')}<p style='text-align:center'>{self.thanks}<br>{self.firm}<br>{', '.join(self.at)}<br>{self.taxno} {self.tin}<br>www.{self.site}</p>"


def main():
    out, seed, sets = sys.argv[1], sys.argv[2] if len(sys.argv) > 2 else "1", {}
    for n, land in enumerate(list(LANDS) * 2):
        r = random.Random(f"stranger {seed}/{n}")
        kind = "receipt" if (n + n // len(LANDS)) % 3 == 0 else "invoice"
        paper, part = Stranger(r, land, kind == "receipt"), f"{out}/{kind}s"
        os.makedirs(f"{part}/docs", exist_ok=True)
        name = f"{land.lower()}-{kind}-{n:02d}"
        shot(paper.html(), f"{out}/{name}.png", *((400, 1500) if paper.receipt else (827, 1169)), os.environ.get("PAPER_FONTS"))
        file, manner = age.spoil(r, f"{out}/{name}.png", f"{part}/docs/{name}", kind)
        os.remove(f"{out}/{name}.png")
        sets.setdefault(part, []).append({"id": name, "file": f"docs/{os.path.basename(file)}", "vendor": paper.firm, "type": kind, "land": land, "manner": manner, "fields": paper.labels()})
    for part, records in sets.items():
        with open(f"{part}/labels.jsonl", "w") as f:
            f.writelines(json.dumps(x, ensure_ascii=False) + "\n" for x in records)


if __name__ == "__main__":
    main()
