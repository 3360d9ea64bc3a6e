"""Prints the papers that a medium-sized firm gets in a month, from firms that no other program of this folder knows.

    python lab/papers/others.py OUT [--count 200] [--seed 1] [--half a|b|c|d|e|f|all] [--spoilt 0.35]

OUT gets the papers, labels.jsonl as `recto learning eval` takes it, site.json and buyers.json (who they are sent to) and suppliers.csv (the list of
the buyers' ERP, in which some senders are missing). Each half has layouts, wordings and goods that the others have not: mend with one, judge on
another. a and b (together: all) divide one set; c, d, e and f have their own, with other firms and buyers, in folders of senders/. e and f have
more papers from home, and their wordings stand in the order of how common they are.
Labels have, beside the values, the kind of paper and its country. Values under `implied` follow from the paper without being printed on
it, such as a tax of nothing, or a due date where only the days to pay are. To score the invoices and credit notes alone:

    recto learning eval --type invoice --only type=invoice --site OUT/site.json --suppliers OUT/suppliers.csv OUT

Needs Chromium, poppler-utils and the Python packages jinja2, numpy, pillow and segno.
Pages look as they should with these fonts of Debian, and alike without them: fonts-liberation fonts-crosextra-carlito fonts-crosextra-caladea
fonts-lato fonts-open-sans fonts-roboto-unhinted fonts-inter fonts-ebgaramond fonts-lmodern fonts-cantarell fonts-courier-prime fonts-karla
fonts-ocr-b fonts-texgyre fonts-vollkorn; c to f also fonts-3270 fonts-comic-neue fonts-cabin fonts-dancingscript fonts-dosis
fonts-inconsolata fonts-oxygen fonts-jura fonts-klee fonts-linuxlibertine fonts-play fonts-quattrocento fonts-sil-gentiumplus fonts-urw-base35
"""
import argparse
import csv
import json
import math
import re
import subprocess
import sys
from datetime import timedelta
from decimal import Decimal
from pathlib import Path
from random import Random

sys.path.insert(0, str(Path(__file__).parent / "senders"))
import press  # noqa: E402
import render  # noqa: E402
from bills import Sender, account, compose  # noqa: E402
from firms import LATER, Firm, trades, world  # noqa: E402

DOCKS = {"de": ("Tor 2", "Halle 4"), "en": ("Gate 2", "Unit 4"), "fr": ("Quai 2",), "nl": ("Dok 2", "Hal 4"), "pl": ("Magazyn 2", "Brama 3")}
PLAIN = ("goods", "service", "craft", "food", "freight", "law", "staff", "lease", "cloud", "shop", "health", "club", "garage")
NEAR = {"craft", "staff", "lease", "energy", "phone", "health", "club", "garage"}  # nobody buys these abroad
MIX = {"inv": 69, "energy": 2.5, "phone": 2.5, "hotel": 3.5, "till": 6, "cn": 4, "oc": 4.5, "pf": 2.5, "rem": 3, "st": 2.5}  # of 100 papers
KINDS = {"inv": "invoice", "cn": "credit note", "oc": "other", "pf": "other", "rem": "other", "st": "other"}
PAPERS = {"inv": "invoice", "cn": "credit note", "oc": "order confirmation", "pf": "pro forma invoice", "rem": "reminder", "st": "statement"}


class Month:
    """The senders and papers of a month."""

    def __init__(self, seed, half):
        self.r, self.half = Random(f"{seed} {half}"), half
        self.lands = world(half).lands
        self.buyers = [self.buyer(land) for land in world(half).buyers]
        self.layouts, self.used, self.senders, self.left = render.layouts(half), {}, [], []

    def buyer(self, land):
        lang = self.lands[land]["lang"]
        firm = Firm(self.r, land, lang, self.r.choice(trades(lang, ["goods"], self.half)), self.half)
        firm.dock = self.r.choice(DOCKS[lang]) + ", " + firm.street
        return firm

    def land(self):
        """Many of the senders are from home; of the others, each country comes as often as it is listed before any comes again."""
        here = world(self.half)
        if self.r.random() < here.home:
            return self.r.choice(self.buyers).land
        self.left = self.left or self.r.sample(here.abroad, len(here.abroad))
        return self.left.pop()

    def sender(self, kinds, land=None):
        """A new sender with the layout that was used least of those that fit."""
        r = self.r
        while True:
            home = land or self.land()
            native = self.lands[home]["lang"]
            crossed = world(self.half).crossed and r.random() < world(self.half).crossed  # to the buyer of either country
            buyer = next((b for b in self.buyers if b.land == home and not crossed), None) or r.choice(self.buyers)
            lang = native if home == buyer.land or r.random() < 0.55 else "en" if r.random() < 0.75 else self.lands[buyer.land]["lang"]
            if kinds == ["till"] and self.half in LATER:  # a till speaks the language of its town
                lang = native
            fits = {}
            for name, about in self.layouts.items():
                theirs = trades(lang, [kind for kind in about["for"].split() if kind in kinds and (kind not in NEAR or home == buyer.land)], self.half)
                if theirs and home in about.get("lands", home).split() and lang in about.get("langs", lang).split():
                    fits[name] = theirs
            if fits:
                break
        name = min(fits, key=lambda name: self.used.get(name, 0) / self.layouts[name].get("share", 1) + r.random() - ("lands" in self.layouts[name]) / 2)
        self.used[name] = self.used.get(name, 0) + 1
        about = self.layouts[name]
        firm = Firm(r, home, lang, r.choice(fits[name]), self.half, person=r.random() < about.get("person", 0))
        sender = Sender(r, firm, buyer, about)
        sender.other, sender.nth = next((b for b in self.buyers if b is not buyer), buyer), r.randint(2, 5)
        self.senders.append(sender)
        return sender

    def papers(self, count, start):
        """Each paper with its sender, kind and day."""
        r, total, found = self.r, sum(MIX.values()), []
        wanted = {kind: round(count * share / total) for kind, share in MIX.items()}
        wanted["inv"] += count - sum(wanted.values())
        for kind in ("energy", "phone", "hotel", "till"):
            found += [(self.sender([kind]), "inv") for _ in range(wanted[kind])]
        regular = [self.sender(PLAIN) for _ in range(int(wanted["inv"] * 0.65))]
        found += [(sender, "inv") for sender in regular] + [(r.choice(regular), "inv") for _ in range(wanted["inv"] - len(regular))]
        sellers = [s for s in regular if s.kind in ("goods", "service", "craft", "food") and not s.layout.get("progress")]
        found += [(r.choice(sellers), kind) for kind in ("cn", "oc", "pf") for _ in range(wanted[kind])]
        for kind in ("rem", "st"):
            layouts = [about for about in self.layouts.values() if about["for"] == kind]
            for _ in range(wanted[kind]):
                layout = r.choice(layouts)
                old = r.choice([s for s in regular if s.firm.lang in layout["langs"].split() and s.kind != "shop"])
                sender = Sender(r, old.firm, old.buyer, layout)
                sender.other, sender.customer, sender.numbers, sender.pay = old.other, old.customer, old.numbers, old.pay
                found.append((sender, kind))
        days = sorted(start + timedelta(r.randrange(30)) for _ in found)
        r.shuffle(found)
        return [(sender, kind, day) for (sender, kind), day in zip(found, days)]


def squeezed(text):
    """Without blanks and signs of currencies, which may stand between a minus and its amount."""
    return re.sub(r"[\s€£$]", "", text)


def printed_on(path):
    """The text as it is laid out, and again as it was written: names over two lines are whole there."""
    ways = ("-layout", "-raw")
    return "".join(subprocess.run(["pdftotext", way, path, "-"], capture_output=True, text=True, check=True).stdout for way in ways)


def labels(sender, p, text):
    """The values as they stand on the paper, and those that follow from it without being printed."""
    f, receipt = sender.firm, sender.kind == "till"
    words, text, implied = " ".join(text.split()), squeezed(text), []
    alone = lambda amount: re.search(rf"(?<![\d.,'’]){re.escape(' '.join(f.m(abs(amount)).split()))}(?!\d)", words)  # noqa: E731
    on = lambda value: bool(value) and squeezed(value) in text  # noqa: E731
    if p.kind in ("rem", "st"):
        fields = {"seller_name": f.name, "invoice_date": str(p.day), "currency": f.cur, "due_total": f"{p.total:.2f}"}
        printed = [f.d(p.day), f.m(p.total)]
    else:
        names = ("company", "number", "date", "net", "tax", "total") if receipt else ("seller_name", "invoice_number", "invoice_date", "net_total", "tax_total", "gross_total")
        fields = dict(zip(names, (f.name, p.no, str(p.day), f"{p.net:.2f}", f"{p.tax:.2f}", f"{p.total:.2f}"))) | {"currency": f.cur}
        implied = [name for name, amount in zip(names[3:5], (p.net, p.tax)) if not alone(amount)]
        printed = [p.no, f.d(p.day), f.m(p.total)]
        if not receipt:
            fields["due_total"] = f"{p.open:.2f}"
            implied += ["due_total"] if p.full and not alone(p.open) else []
            fields |= {"due_date": str(p.due)} if on(f.d(p.due)) or on(p.within) else {}
            implied += ["due_date"] if "due_date" in fields and not on(f.d(p.due)) else []
            if on(f.d(p.deliv)) and (sender.layout.get("deliv") or any(key == "deliv" for key, *_ in p.head)):
                fields["delivery_date"] = str(p.deliv)
            printed += [] if p.full else [f.m(p.open)]
    if not sender.layout.get("named"):
        printed.append(f.name)
    missing = [value for value in printed if not on(value) and not on(value.upper())]
    if missing:
        raise ValueError(f"{sender.layout['name']} {f.land}: not on the page: {missing}")
    if not receipt:
        fields |= {name: value for name, value in (("seller_vat_id", f.vat), ("seller_tax_no", f.taxno)) if on(value)}
        if f.land in ("US", "AU", "TR") and "seller_vat_id" in fields:
            fields["seller_tax_no"] = fields.pop("seller_vat_id")
        if on(f.iban):
            fields["iban"] = f.iban
        elif "account" in f.info and on(f.iban[2:]):
            fields["iban"] = f.iban
            implied.append("iban")
    return fields, implied


def site(out, month, r):
    """Who the papers are sent to, and the suppliers that their ERP knows."""
    with open(out / "site.json", "w", encoding="utf-8") as file:
        json.dump({"companies": [{"name": b.name, "vat_ids": [b.vatid], "accounts": [b.iban], "country": b.land, "currency": b.cur} for b in month.buyers]}, file, ensure_ascii=False, indent=1)
    with open(out / "buyers.json", "w", encoding="utf-8") as file:
        json.dump([{"name": b.name, "street": b.street, "city": b.place, "country": b.land, "vat_id": b.vatid, "iban": b.iban} for b in month.buyers], file, ensure_ascii=False, indent=1)
    firms = list({s.firm.name: s.firm for s in month.senders if s.kind != "till"}.values())
    known = r.sample(firms, round(len(firms) * 0.85))
    while len(known) < len(firms) * 1.4:  # a list holds many who sent nothing this month
        land = r.choice(sorted(month.lands))
        known.append(Firm(r, land, month.lands[land]["lang"], r.choice(trades(month.lands[land]["lang"], ["goods", "service"], month.half)), month.half))
    with open(out / "suppliers.csv", "w", encoding="utf-8", newline="") as file:
        rows = csv.writer(file, delimiter=";")
        rows.writerow(["Number", "Name", "Street", "City", "Country", "VAT number", "IBAN", "Telephone"])
        for i, f in enumerate(sorted(known, key=lambda f: f.name)):
            rows.writerow([70000 + 10 * i, f.name, f.street, f.place, f.land, f.vatid if r.random() < 0.93 else "", f.iban or "", f.phone])


def main():
    options = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    options.add_argument("out", type=Path)
    options.add_argument("--count", type=int, default=200)
    options.add_argument("--seed", type=int, default=1)
    options.add_argument("--half", choices=("a", "b", *LATER, "all"), default="all")
    options.add_argument("--spoilt", type=float, default=0.35, help="the share that comes as scans and photographs")
    chosen = options.parse_args()
    chosen.out.mkdir(parents=True, exist_ok=True)
    month, r = Month(chosen.seed, chosen.half), Random(f"scans {chosen.seed}")
    papers = month.papers(chosen.count, world(chosen.half).start)
    site(chosen.out, month, r)
    with press.Browser() as browser, open(chosen.out / "labels.jsonl", "w", encoding="utf-8") as listed:
        for i, (sender, kind, day) in enumerate(papers, 1):
            p = (account if kind in ("rem", "st") else compose)(sender, kind, day)
            if sender.kind == "till":
                card = r.random() < 0.6
                p.time, p.tender = f"{r.randint(8, 20):02d}:{r.randint(0, 59):02d}", sender.firm.t("card" if card else "cash")
                p.given = p.total if card else Decimal(math.ceil(p.total / 10) * 10 + r.choice((0, 0, 10)))
            path = chosen.out / f"{i:04d}.pdf"
            path.write_bytes(browser.pdf(render.html(sender, p), sender.layout.get("roll")))
            fields, implied = labels(sender, p, printed_on(path))
            made = "pdf"
            if r.random() < chosen.spoilt or sender.kind == "till" and r.random() < 0.7:
                path, made = press.spoil(r, path, photo=r.random() < (0.6 if sender.kind == "till" else 0.2))
            receipt = sender.kind == "till"
            record = {"id": f"{i:04d}", "file": path.name, "vendor": sender.firm.name, "type": "receipt" if receipt else "other" if KINDS[kind] == "other" else "invoice",
                      "kind": "receipt" if receipt else KINDS[kind], "paper": "receipt" if receipt else PAPERS[kind], "country": sender.firm.land, "language": sender.firm.lang,
                      "layout": sender.layout["name"], "made": made, "implied": implied, "fields": fields}
            listed.write(json.dumps(record, ensure_ascii=False) + "\n")


if __name__ == "__main__":
    main()
