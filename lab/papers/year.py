"""Prints a site's year: invoices of 40 suppliers to one firm, and the supplier list of its ERP with the faults that such lists have.

python lab/papers/year.py OUT [PAPERS_A_SUPPLIER]
recto learning eval OUT --type invoice --site OUT/site.json --suppliers OUT/suppliers.csv --only list=right

Layouts: the legal name at the head; a brand there, and the legal name over the window and at the foot, or at the foot alone; a
brand alone; a name over two lines. `list` in the labels says what the list has of the supplier: right, missing, old account, misspelt, twice. OUT/complete.csv has all
of them as they are. Firms, numbers and accounts are invented; their check digits hold.
"""
import csv
import json
import os
import random
import sys

R = random.Random(2026)
LANGS = {
    "DE": dict(phone="+49 40 ", web="de", cur="EUR", vat=19, dot=False, forms=["GmbH", "AG", "GmbH & Co. KG", "e.K."], towns=[("20457", "Hamburg"), ("24103", "Kiel"), ("01067", "Dresden"), ("50667", "Köln")], street="{0}straße {1}",
               words="Rechnung,Rechnungsnummer,Rechnungsdatum,Zahlbar bis,Menge,Bezeichnung,Einzelpreis,Betrag,Nettobetrag,MwSt,Gesamtbetrag,USt-IdNr.,Ihre USt-IdNr.,Tel."),
    "AT": dict(phone="+43 732 ", web="at", cur="EUR", vat=20, dot=False, forms=["GmbH", "e.U."], towns=[("4020", "Linz"), ("1010", "Wien")], street="{0}gasse {1}",
               words="Rechnung,Rechnungsnummer,Rechnungsdatum,Zahlbar bis,Menge,Bezeichnung,Einzelpreis,Betrag,Nettobetrag,USt,Gesamtbetrag,UID-Nr.,Ihre UID-Nr.,Tel."),
    "FR": dict(phone="+33 4 65 ", web="fr", cur="EUR", vat=20, dot=False, forms=["SARL", "SAS"], towns=[("69001", "Lyon"), ("33000", "Bordeaux")], street="{1} rue {0}",
               words="Facture,Numéro de facture,Date de facture,Échéance,Quantité,Désignation,Prix unitaire,Montant,Total HT,TVA,Total TTC,N° TVA,Votre n° TVA,Tél."),
    "NL": dict(phone="+31 10 ", web="nl", cur="EUR", vat=21, dot=False, forms=["B.V.", "V.O.F."], towns=[("3011 XA", "Rotterdam"), ("1012 AB", "Amsterdam")], street="{0}weg {1}",
               words="Factuur,Factuurnummer,Factuurdatum,Vervaldatum,Aantal,Omschrijving,Prijs,Bedrag,Totaal excl. btw,btw,Totaal incl. btw,Btw-nummer,Uw btw-nummer,Tel."),
    "IT": dict(phone="+39 02 ", web="it", cur="EUR", vat=22, dot=False, forms=["S.r.l.", "S.p.A."], towns=[("20121", "Milano"), ("00184", "Roma")], street="Via {0} {1}",
               words="Fattura,Numero fattura,Data fattura,Scadenza,Quantità,Descrizione,Prezzo unitario,Importo,Imponibile,IVA,Totale fattura,P. IVA,Vostra P. IVA,Tel."),
    "GB": dict(phone="+44 113 ", web="co.uk", cur="GBP", vat=20, dot=True, forms=["Ltd", "LLP"], towns=[("LS1 4ZZ", "Leeds"), ("M1 2AB", "Manchester")], street="{1} {0} Lane",
               words="Invoice,Invoice number,Invoice date,Due date,Quantity,Description,Unit price,Amount,Net total,VAT,Total,VAT no,Your VAT no,Tel."),
}
STEMS = "Anker Birke Cobalt Dorne Elster Falke Gerste Hafen Ilmer Jolle Kranich Lotse Marder Nordlicht Ostwind Pappel Quarz Robin Salzer Tanne Ulmen Veil Wacholder Zeder".split()
TRADES = {"DE": "Bürobedarf Metallbau Logistik Werkzeuge Reinigung Druck", "AT": "Holzwerk Metallbau Transporte", "FR": "Ateliers Transports Imprimerie", "NL": "Transport Techniek Drukwerk", "IT": "Trasporti Utensili Stampa", "GB": "Tools Cleaning Print Transport"}


def digits(n):
    return "".join(str(R.randrange(10)) for _ in range(n))


def luhn(s, plus=0):
    n = sum(sum(divmod(int(c) * (2 if i % 2 else 1), 10)) for i, c in enumerate(s))
    return str((10 - (n + plus) % 10) % 10)


def vat_of(land):
    if land == "DE":
        s, p = "1" + digits(7), 10
        for c in s:
            p = (p + int(c)) % 10 or 10
            p = p * 2 % 11
        return "DE" + s + str((11 - p) % 10)
    if land == "AT":
        s = digits(7)
        return "ATU" + s + luhn(s, 4)
    if land == "IT":
        s = digits(7) + "015"
        return "IT" + s + luhn(s)
    if land == "FR":
        s = "4" + digits(7)
        n = sum(sum(divmod(int(c) * (2 if i % 2 else 1), 10)) for i, c in enumerate(s))
        s += str((10 - n % 10) % 10)
        return "FR%02d%s" % ((12 + 3 * (int(s) % 97)) % 97, s)
    if land == "NL":
        while True:
            s = digits(8)
            n = sum((9 - i) * int(c) for i, c in enumerate(s)) % 11
            if n < 10:
                return f"NL{s}{n}B01"
    s = "1" + digits(6)
    n = sum((8 - i) * int(c) for i, c in enumerate(s))
    return "GB%s%02d" % (s, 97 - n % 97)


def iban_of(land):
    bban = {"DE": lambda: digits(18), "AT": lambda: digits(16), "FR": lambda: digits(23), "NL": lambda: "INGB" + digits(10), "IT": lambda: "X" + digits(22), "GB": lambda: "BARC" + digits(14)}[land]()
    return "%s%02d%s" % (land, 98 - int("".join(str(int(c, 36)) for c in bban + land + "00")) % 97, bban)


def firm(land, stem, trade=None):
    l = LANGS[land]
    name = f"{stem} {trade or R.choice(TRADES[land].split())}"
    code, town = R.choice(l["towns"])
    domain = f"{stem.lower()}-{name.split()[-1].lower()}".encode("ascii", "ignore").decode() + "." + l["web"]
    return dict(land=land, brand=name, name=f"{name} {R.choice(l['forms'])}", street=l["street"].format(R.choice(STEMS), R.randrange(1, 99)), postcode=code, town=town, vat=vat_of(land),
                iban=iban_of(land), phone=l["phone"] + digits(3) + " " + digits(4), domain=domain, layout=R.randrange(5), days=R.choice([10, 14, 30]))


def money(cents, dot):
    s = f"{cents // 100:,}.{cents % 100:02d}"
    return s if dot else s.translate(str.maketrans(",.", ".,"))


def width(s, size):  # of Helvetica, near enough to set amounts right
    return size * sum(.278 if c in " .,:;il" else .556 for c in s)


def pdf(texts):
    """texts: (x, y from the top, size, text), x below 0: that far from the right edge, set right."""
    draw = ["BT"]
    for x, y, size, s in texts:
        if x < 0:
            x = 595 + x - width(s, size)
        code = s.encode("cp1252").decode("latin-1").replace("\\", "\\\\").replace("(", "\\(").replace(")", "\\)")
        draw.append(f"/F {size} Tf 1 0 0 1 {x:.1f} {842 - y} Tm ({code}) Tj")
    stream = "\n".join(draw + ["ET"]).encode("latin-1")
    objs = [b"<</Type /Catalog /Pages 2 0 R>>", b"<</Type /Pages /Count 1 /Kids [4 0 R]>>", b"<</Type /Font /Subtype /Type1 /BaseFont /Helvetica /Encoding /WinAnsiEncoding>>",
            b"<</Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 5 0 R /Resources <</Font <</F 3 0 R>>>>>>", b"<</Length %d>>\nstream\n" % len(stream) + stream + b"\nendstream"]
    out, at = b"%PDF-1.7\n", []
    for i, o in enumerate(objs):
        at.append(len(out))
        out += b"%d 0 obj\n" % (i + 1) + o + b"\nendobj\n"
    xref = len(out)
    out += b"xref\n0 6\n0000000000 65535 f \n" + b"".join(b"%010d 00000 n \n" % a for a in at)
    return out + b"trailer\n<</Size 6 /Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n" % xref


def invoice(s, us, number, day):
    l = LANGS[s["land"]]
    w = l["words"].split(",")
    date = lambda d: "%02d%s%02d%s2026" % (d[1], "." if s["land"] in ("DE", "AT") else "/", d[0], "." if s["land"] in ("DE", "AT") else "/")
    head, right, sums = (s["name"], 330, -60) if s["layout"] == 0 else (s["brand"], 330, -60)
    if s["layout"] == 4:  # the name fills two lines, and stands nowhere else in one
        head = s["name"].split(" ", 1)[0]
    t = [(50 if s["layout"] != 2 else 330, 60, 18, head.upper() if s["layout"] == 2 else head)]
    if s["layout"] == 4:
        t.append((50, 82, 18, s["name"].split(" ", 1)[1]))
        t.append((50, 100, 9, f"{s['street']} · {s['postcode']} {s['town']}"))
    elif s["layout"] == 1:
        t.append((50, 130, 7, f"{s['name']} · {s['street']} · {s['postcode']} {s['town']}"))
    else:
        t += [(t[0][0], 78, 9, s["street"]), (t[0][0], 90, 9, f"{s['postcode']} {s['town']}")]
    t += [(50, 150 + 13 * i, 10, x) for i, x in enumerate([us["name"], us["street"], f"{us['postcode']} {us['town']}"] + (["Germany"] if s["land"] == "GB" else []))]
    info = [(w[1], number), (w[2], date(day)), (w[3], date((day[0] % 12 + 1, day[1])))] + ([(w[12], us["vat"])] if s["land"] != "DE" else [])
    t += [(right, 220, 14, w[0])] + [x for i, (a, b) in enumerate(info) for x in ((right, 240 + 14 * i, 9, a + ":"), (right + 110, 240 + 14 * i, 9, b))]
    y, net = 330, 0
    t += [(50, y, 9, w[5]), (-230, y, 9, w[4]), (-140, y, 9, w[6]), (-60, y, 9, w[7])]
    for _ in range(R.randrange(1, 6)):
        y += 16
        n, price = R.randrange(1, 9), R.randrange(150, 60000)
        net += n * price
        t += [(50, y, 9, f"{R.choice(STEMS)} {R.randrange(10, 99)}"), (-230, y, 9, str(n)), (-140, y, 9, money(price, l["dot"])), (-60, y, 9, money(n * price, l["dot"]))]
    tax = (net * l["vat"] + 50) // 100
    for label, cents in ((w[8], net), (f"{w[9]} {l['vat']} %", tax), (w[10] + " " + l["cur"], net + tax)):
        y += 18
        t += [(right, y, 10, label), (-60, y, 10, money(cents, l["dot"]))]
    iban = " ".join(s["iban"][i:i + 4] for i in range(0, len(s["iban"]), 4))
    t += [(50, 780, 7, s["name"] if s["layout"] < 3 else ""), (50, 790, 7, f"{s['street']}, {s['postcode']} {s['town']}"), (220, 780, 7, f"{w[13]} {s['phone']}"), (220, 790, 7, "www." + s["domain"]), (370, 780, 7, f"{w[11]} {s['vat']}"), (370, 790, 7, "IBAN " + iban)]
    two = lambda c: f"{c // 100}.{c % 100:02d}"
    return pdf(t), dict(invoice_number=number, invoice_date="2026-%02d-%02d" % day, seller_name=s["name"], seller_vat_id=s["vat"], iban=s["iban"], currency=l["cur"], net_total=two(net), tax_total=two(tax), gross_total=two(net + tax), buyer_name=us["name"])


def main(out, papers=6):
    os.makedirs(out + "/docs", exist_ok=True)
    us = firm("DE", "Brise", "Kontor")
    with open(out + "/site.json", "w", encoding="utf-8") as f:
        json.dump({"companies": [dict(name=us["name"], vat_ids=[us["vat"]], accounts=[us["iban"]], phones=[us["phone"]], domains=[us["domain"]], postcode=us["postcode"], town=us["town"], country="DE", currency="EUR")]}, f, ensure_ascii=False)
    lands = ["DE"] * 24 + ["AT", "FR", "NL", "IT", "GB"] * 3 + ["DE"]
    firms = [firm(land, STEMS[i % len(STEMS)] if i < len(STEMS) else STEMS[i % len(STEMS)] + "er") for i, land in enumerate(lands)]
    state = ["missing"] * 8 + ["old account"] * 4 + ["misspelt"] * 2 + ["twice"] * 2 + ["right"] * 24
    R.shuffle(state)
    with open(out + "/labels.jsonl", "w", encoding="utf-8") as f:
        for i, s in enumerate(firms):
            for k in range(papers):
                number = R.choice([f"RE-2026-{1000 * i + k}", f"2026/{i:02d}{k:03d}", f"{70000 + 100 * i + k}"])
                body, fields = invoice(s, us, number, (R.randrange(1, 13), R.randrange(1, 29)))
                name = f"{i:02d}-{k}.pdf"
                with open(f"{out}/docs/{name}", "wb") as p:
                    p.write(body)
                if s["layout"] == 3 and state[i] == "missing":
                    fields["seller_name"] = s["brand"]  # nobody can know more
                f.write(json.dumps(dict(id=name[:-4], file="docs/" + name, vendor=s["name"], list=state[i], fields=fields), ensure_ascii=False) + "\n")
    head = "Kreditor;Name;Straße;PLZ;Ort;Land;Telefon;Internet;USt-IdNr.;IBAN;Zahlungsziel".split(";")
    row = lambda no, s: [no, s["name"], s["street"], s["postcode"], s["town"], s["land"], s["phone"], s["domain"], s["vat"], s["iban"], s["days"]]
    strangers = [firm(R.choice(list(LANGS)), R.choice(STEMS) + R.choice(["mann", "sen", "ow", "ini", "et", "ley", "stein"]) + R.choice("abcdefgh")) for _ in range(5000)]
    strangers += [dict(firm(s["land"], s["brand"].split()[0], "Service"), phone=s["phone"], domain=s["domain"]) for s in firms]  # sisters
    for file, faulty in (("suppliers.csv", True), ("complete.csv", False)):
        rows = []
        for i, s in enumerate(firms):
            s = dict(s)
            if faulty and state[i] == "missing":
                continue
            if faulty and state[i] == "old account":
                s["iban"] = iban_of(s["land"])
            if faulty and state[i] == "misspelt":
                s["name"] = s["name"][:3] + s["name"][4:]
            rows.append(row(70001 + i, s))
            if faulty and state[i] == "twice":
                rows.append(row(79001 + i, s))
        rows += [row(80000 + i, s) for i, s in enumerate(strangers)]
        R.shuffle(rows)
        with open(f"{out}/{file}", "w", encoding="cp1252", newline="") as f:
            csv.writer(f, delimiter=";").writerows([head] + rows)


if __name__ == "__main__":
    main(sys.argv[1], *map(int, sys.argv[2:]))
