#!/usr/bin/env python3
"""Fills a node of a released Recto, and stores its data folder for TestUpgrade.

Usage: record.py RECTO

The result is VERSION.tar.gz beside this script. It contains the folder data, the file manifest.json with the API
responses of the release, and documents that the node has not seen. All documents and secrets are made up.
The language models, the webhooks and the bucket are switched off before the node stops, so the test contacts no server.
"""

import gzip
import hashlib
import json
import re
import shutil
import socket
import subprocess
import sys
import tarfile
import tempfile
import threading
import time
import urllib.parse
import urllib.request
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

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
# The fake model holds back its response about a lease with one of these lines until the line's event is set.
LATE_LINE, WAITING_LINE = "Signed in Kassel", "Signed in Bonn"
RELEASES = {LATE_LINE: threading.Event(), WAITING_LINE: threading.Event()}
REQUEST_IS_HELD = threading.Semaphore(0)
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
# The responses that are recorded beside those about each document.
PATHS = ("documents", "types/ticket", "types/ticket/changes", "suppliers", "companies", "retention", "users", "api-keys",
         "export/batches", "export/templates/ledger", "types/lease", "egress", "types/permit/layouts", "api-keys/policy",
         "types/gate_pass", "types/berths", "types/waybill", "security-policy", "types/ticket/layouts")
# Responses of which only these members are recorded, because the others depend on the time or are advice.
SETTINGS = {"llm": ("settings",), "types/ticket/targets": ("targets",), "buckets": ("name", "setting"),
            "types/permit/targets": ("targets",), "ocr/languages": ("languages",),
            "webhooks": ("name", "url", "states", "types", "private", "paused", "withdrawals")}
BATCHES = 5
WAITING_DOCUMENT = "reading-awaits-model.txt"  # changes as soon as the next release starts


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


def model_response(prompt: str) -> object:
    """Returns the fake model's response to the text of a request."""
    for line, release in RELEASES.items():
        if line in prompt:
            REQUEST_IS_HELD.release()
            release.wait()
    if "Berta Brook" in prompt:
        return LEASE_RESPONSE | {"kind": "other"} if LATE_LINE in prompt else LEASE_RESPONSE
    if found := re.search(r"(PP-\d+).*?(\d+\.50)", prompt):
        return {"kind": "permit", "fields": {"number": found[1], "fee": float(found[2])}, "passages": [], "further_documents": []}
    return {"fields": {"gross_total": 1487.50}}  # the connection test


class FakeServer(BaseHTTPRequestHandler):
    """FakeServer acts as a language model and as the receiver of webhooks. It refuses withdrawals, and requests for a bucket."""

    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.path == "/webhook":
            self.respond(503 if request["type"] == "document.withdrawn" else 200, {})
            return
        answer = model_response(json.dumps(request["messages"]))
        self.respond(200, {"choices": [{"message": {"role": "assistant", "content": json.dumps(answer)}, "finish_reason": "stop"}],
                           "usage": {"prompt_tokens": 900, "completion_tokens": 90}})

    def do_GET(self) -> None:
        self.respond(403, {})

    do_HEAD = do_PUT = do_DELETE = do_GET

    def respond(self, status: int, body: object) -> None:
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def log_message(self, *_: object) -> None:
        pass


class Node:
    """Node runs the release on a data folder."""

    def __init__(self, binary: str, data: Path) -> None:
        self.binary, self.data = binary, data
        self.documents: dict[str, str] = {}  # IDs by file name
        api, peer = free_address(), free_address()
        self.url = f"http://{api}"
        self.process = subprocess.Popen([binary, "up", "--data", data, "--name", "release", "--listen", api, "--peer-listen", peer, "--log", "warn"],
                                        stdout=subprocess.DEVNULL)

    def await_ready(self) -> None:
        while subprocess.run([self.binary, "nodes", "ready", "--url", self.url], capture_output=True, check=False).returncode != 0:
            if self.process.poll() is not None:
                sys.exit("the node did not start")
            time.sleep(1)

    def run(self, *args: str, stdin: bytes = b"") -> Any:
        """Runs a command, and returns the first JSON value that it prints."""
        done = subprocess.run([self.binary, *args, "--data", self.data, "--json"], input=stdin, capture_output=True, check=False)
        if not done.stdout:
            sys.exit(f"recto {' '.join(args)}: {done.stderr.decode()}")
        return json.JSONDecoder().raw_decode(done.stdout.decode())[0]

    def request(self, path: str, body: object = None, method: str | None = None) -> bytes:
        """Sends a request to the API. Without a method, it is a GET request, or a POST request if there is a body."""
        return self.send(f"/api/v1/{path}", None if body is None else json.dumps(body).encode(), "application/json", method)

    def send(self, path: str, body: bytes | None, content_type: str, method: str | None = None) -> bytes:
        key = json.loads((self.data / "local.json").read_text())["key"]
        request = urllib.request.Request(self.url + path, body, {"Authorization": "Bearer " + key, "Content-Type": content_type}, method=method)
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
            return bytes(response.read())

    def submit(self, name: str, content: bytes, *flags: str) -> str:
        """Uploads a document and returns its ID. The name starts with the state in which the document must end."""
        self.documents[name] = self.run("submit", "-", "--name", name, "--wait", *flags, stdin=content)["id"]
        return self.documents[name]

    def submit_held(self, name: str, line: str) -> str:
        """Uploads a lease with a line of RELEASES, and returns its ID once the fake model has received the request."""
        self.documents[name] = self.run("submit", "-", "--name", name, "--type", "lease", stdin=f"{LEASE}\n{line}\n".encode())["id"]
        if not REQUEST_IS_HELD.acquire(timeout=120):
            sys.exit(f"{name} was not sent to the model")
        return self.documents[name]

    def await_record(self, document: str, is_ready: Callable[[Any], bool]) -> Any:
        """Returns the record of a document once is_ready is true for it."""
        for _ in range(120):
            if is_ready(record := json.loads(self.request(f"documents/{document}"))):
                return record
            time.sleep(1)
        sys.exit(f"{record['name']} stays in the state {record['state']}")


def free_address() -> str:
    with socket.socket() as s:
        s.bind(("127.0.0.1", 0))
        return f"127.0.0.1:{s.getsockname()[1]}"


def add_invoices(node: Node) -> None:
    node.run("companies", "set", "Lindwurm Pumpenbau GmbH", "--country", "DE")
    node.run("suppliers", "import", "-", "--yes", stdin=SUPPLIERS.encode())
    node.run("suppliers", "add", "Miller Ltd", "--number", "70013", "--country", "GB")
    node.submit("done-straight-through.pdf", pdf(invoice(1)), "--reference", "PO-4711", "--metadata", "cost_centre=4200")
    node.run("retention", "hold", node.submit("done-legal-hold.pdf", pdf(invoice(2))), "lawsuit 7/26")
    node.run("erase", node.submit("erased.pdf", pdf(invoice(3))))
    node.submit("review-unverified.pdf", pdf(invoice(4, WRONG_TOTALS)))
    node.submit("review-possible-split.pdf", pdf(invoice(5), [
        (17, 60, 760, "Rechnung"), (11, 60, 730, "Rechnungsnummer: QD-5199"), (11, 60, 700, "Wartung der Presse")]))
    node.submit("review-copy.pdf", pdf([*invoice(6), (17, 300, 620, "KOPIE")]))
    node.submit("review-damaged.pdf", truncated(invoice(7, WRONG_TOTALS), invoice(8)))
    node.submit("review-duplicate.pdf", pdf([*invoice(1), (9, 60, 300, "Vielen Dank")]))
    node.run("review", node.submit("done-corrected.pdf", pdf(invoice(9, WRONG_TOTALS))), "gross_total=476.00", "due_total=476.00", "--approve")
    node.run("review", node.submit("any-totals-conflict.pdf", pdf(invoice(25, WRONG_TOTALS))), "gross_total=476.00", "--approve")
    node.run("review", node.submit("done-approved-copy.pdf", pdf([*invoice(10), (17, 300, 620, "KOPIE")])), "--approve")
    node.submit("failed.pdf", b"%PDF-1.4\nthis file has no pages\n")
    # Releases differ in whether these two finish. An upgrade must not change the outcome.
    node.submit("any-damaged.pdf", truncated(invoice(11), invoice(12)))
    node.run("review", node.submit("any-edited-copy.pdf", pdf([*invoice(13), (17, 300, 620, "KOPIE")])), "buyer_city=Kassel")


def add_tickets(node: Node) -> None:
    node.run("types", "add", "-", stdin=json.dumps(TICKET_TYPE).encode())
    for day in (13, 14, 15):
        node.run("review", node.submit(f"done-ticket-{day}.pdf", pdf(ticket(day)), "--type", "ticket"), "--approve")
    node.submit("done-ticket-straight-through.pdf", pdf(ticket(16)), "--type", "ticket")
    changed = [(size, x, y, words.replace("Net weight", "Gross weight")) for size, x, y, words in ticket(17)]
    node.submit("review-layout-change.pdf", pdf([*changed, (11, 60, 570, "Tare is not deducted from this load")]), "--type", "ticket")
    node.run("learning", "targets", "ticket", "--review", "afterwards")
    node.submit("done-ticket-deferred.pdf", pdf([*ticket(19), (11, 60, 570, "Delivered to the northern gate")]), "--type", "ticket")
    node.run("retention", "set", "ticket", "30")


def add_updated_document(node: Node) -> None:
    """Adds an approved document, and then a field to its type, which the approval does not cover."""
    fields = [{"name": "number", "type": "identifier", "labels": ["Pass number"]}, {"name": "driver", "type": "text", "labels": ["Driver"]}]
    definition = {"name": "gate_pass", "title": "Gate pass", "fields": fields}
    node.run("types", "add", "-", stdin=json.dumps(definition | {"fields": fields[:1]}).encode())
    document = node.submit("done-added-field.txt", b"Gate pass\n\nPass number: GP-2210\nDriver: Carl Brook\n", "--type", "gate_pass")
    node.run("review", document, "--approve")
    node.run("types", "add", "-", stdin=json.dumps(definition).encode())
    node.request(f"documents/{document}/retry", method="POST")
    node.await_record(document, lambda record: record.get("result", {}).get("added_fields"))


def add_renamed_field(node: Node) -> None:
    """Adds a type with an explicit kind, and an approved document whose field is renamed but not yet updated."""
    field = {"name": "carrier", "type": "text", "labels": ["Carrier"]}
    definition = {"name": "waybill", "title": "Waybill", "kind": "general", "fields": [field]}
    node.run("types", "add", "-", stdin=json.dumps(definition).encode())
    node.run("review", node.submit("done-renamed-field.txt", b"Waybill\n\nCarrier: Brook Haulage\n", "--type", "waybill"), "--approve")
    renamed = definition | {"fields": [field | {"name": "haulier"}]}
    node.run("types", "add", "-", "--rename", "carrier=haulier", stdin=json.dumps(renamed).encode())


def add_payment_answers(node: Node) -> None:
    """Adds invoices with a chosen account, roles for loose amounts, an open loose amount and a direct debit."""
    for day, note, role in ((13, "Your transfer of EUR 90.00 reached us in May.", "payment"), (14, HARMLESS_AMOUNT, "note")):
        document = node.submit(f"done-loose-{role}.pdf", pdf(two_account_invoice(day, note)))
        amount = json.loads(node.request(f"documents/{document}"))["result"]["loose_amounts"][0]
        node.request(f"documents/{document}/review", {
            "approve": True, "fields": {"iban": CHOSEN_IBAN}, "amount_roles": [{"page": amount["page"], "box": amount["box"], "role": role}]})
    node.submit("done-after-payment-answers.pdf", pdf(two_account_invoice(15, HARMLESS_AMOUNT)))
    node.submit("review-loose-amount.pdf", pdf(two_account_invoice(16, "Crate pool EUR 35.00")))
    node.submit("any-direct-debit.pdf", pdf([*invoice(26), (11, 60, 330, "Zahlungsart: Lastschrift")]))


def add_settlement_answer(node: Node) -> None:
    """Adds an invoice that says it is paid, the answer that nothing is to be paid, and an invoice that relies on that answer."""
    document = node.submit("done-settlement-answer.pdf", pdf(two_account_invoice(18, PAID_NOTE)))
    node.run("review", document, "payment_method=none", "--approve")
    node.submit("done-after-settlement-answer.pdf", pdf(two_account_invoice(19, PAID_NOTE)))


def add_settled_batch(node: Node) -> None:
    """Adds a batch for Xero that contains open and paid invoices."""
    node.run("export", "batches", "create", "--template", "xero", "--vendor", "Weidling", str(node.data.parent / "batch-xero.csv"))


def add_page_edits(node: Node) -> None:
    """Adds two joined files, a document with a dropped page, one that lacks a page, and one whose last page is not needed."""
    def add_sheets(name: str, *sheets: tuple[int, int]) -> str:
        pages = [[(14, 60, 780, "Gate pass"), (11, 60, 740, f"Pass number: GP-{number}"), (11, 60, 720, "Driver: Carl Brook"),
                  (9, 270, 40, f"Page {page} of 2")] for number, page in sheets]
        return node.submit(name, pdf(*pages), "--type", "gate_pass", "--split", "never")

    def edit(document: str, action: str, body: object, name: str) -> None:
        node.request(f"documents/{document}/{action}", body)
        node.documents[name] = node.await_record(document, lambda record: record.get("children"))["children"][0]
        node.await_record(node.documents[name], lambda record: record["state"] in ("review", "done"))

    front, back = add_sheets("any-joined-front.pdf", (3101, 1)), add_sheets("failed-joined-back.pdf", (3101, 2))
    edit(front, "join", {"with": [back]}, "any-joined.pdf")
    repeated = add_sheets("any-repeated-page.pdf", (3102, 1), (3102, 2), (3102, 2))
    edit(repeated, "split", {"documents": [{"pages": [1, 2]}], "omit": [{"page": 3}]}, "any-dropped-page.pdf")
    add_sheets("review-missing-page.pdf", (3103, 2))
    node.run("review", add_sheets("done-last-page-not-needed.pdf", (3104, 1)), "--approve", "--last-page-not-needed")


def add_free_area(node: Node) -> None:
    """Adds a ticket with a remark, and lets the text in the remark's area vary."""
    document = node.submit("any-free-area.pdf", pdf(remarked_ticket(20, "Unloaded beside the old kiln")), "--type", "ticket")
    holds = json.loads(node.request(f"documents/{document}"))["result"]["holds"]
    node.request(f"documents/{document}/free-areas", {"area": next(hold["area"]["id"] for hold in holds if "area" in hold)})


def add_security_settings(node: Node) -> None:
    """Adds a suspended user, an integration key and session limits, and encrypts the stored secrets with a new key."""
    node.request("users", {"name": "carla", "role": "reviewer", "password": PASSWORD})
    node.request("users/carla/suspend", method="POST")
    node.run("keys", "add", "shop", "--role", "integration")
    # A limit on the lifetime of keys would make the recorded key expire.
    node.run("users", "policy", "--idle-minutes", "10", "--max-sessions", "2", "--min-password-length", "15")
    node.run("nodes", "rotate-key")


def add_batches(node: Node) -> None:
    node.run("export", "templates", "add", "-", stdin=json.dumps(TEMPLATE).encode())
    node.send("/datev", urllib.parse.urlencode(DATEV_SETTINGS).encode(), "application/x-www-form-urlencoded")
    for i, flags in enumerate((("--template", "Ledger"), ("--template", "quickbooks"), ("--type", "ticket"), ("--format", "datev"))):
        node.run("export", "batches", "create", *flags, "--issued-from", "2026-01-01", str(node.data.parent / f"batch-{i}.csv"))


def add_unexported(node: Node) -> None:
    """Adds documents that no batch contains, so that a later release may export them differently."""
    node.submit("any-card-statement.txt", CARD_STATEMENT.encode())
    node.submit("any-greek-invoice.html", GREEK_INVOICE.encode())
    node.run("review", node.submit("done-corrected-840-to-480.pdf", pdf(invoice(20, TRANSPOSED_TOTALS))), "gross_total=480.00", "--approve")
    node.submit("any-three-decimals.txt", KUWAITI_INVOICE.encode())
    node.run("review", node.submit("review-copy-as-receipt.pdf", pdf([*invoice(21), (17, 300, 620, "KOPIE")])), "--type", "receipt")
    node.run("review", node.submit("done-dismissed-doubt.pdf", pdf([*invoice(22), DISCLAIMER])), "--approve")
    node.submit("done-after-dismissed-doubt.pdf", pdf([*invoice(24), DISCLAIMER]))
    node.run("review", node.submit("done-withholding-tax.txt", WITHHOLDING_INVOICE.encode()), "--approve")


def add_lease(node: Node, server: str) -> None:
    """Adds a type from a JSON Schema, and text files that a local model reads. It answers one during its review."""
    node.run("types", "add", "-", "--name", "lease", "--instructions", "The rent is monthly.", stdin=json.dumps(LEASE_SCHEMA).encode())
    node.run("llm", "setup", "--lan", "--endpoint", server + "/v1", "--model", "fake", "--confirms", "--send", "unredacted", "--pages", "50")
    node.run("llm", "policy", "invoice=redacted", "ticket=redacted-excerpt", "identity=never")
    node.run("llm", "limits", "month=10", "day.receipt=0.50")
    node.submit("review-lease.txt", LEASE.encode(), "--type", "lease")
    late = node.submit_held("review-late-answer.txt", LATE_LINE)
    seen = json.loads(node.request(f"documents/{late}"))["revision"]
    RELEASES[LATE_LINE].set()
    node.await_record(late, lambda record: record["revision"] > seen)
    node.request(f"documents/{late}/review", {"revision": seen, "approve": True})


def add_long_table(node: Node) -> None:
    """Adds a type that always asks the model, and a document whose result is stored compressed. No model may be on."""
    node.run("types", "add", "-", "--name", "berths", "--always-ask", stdin=json.dumps(BERTH_SCHEMA).encode())
    cells = ("North", "Refrigerated containers of herring", "Malta", "Brook and Stone")
    rows = [BERTH_COLUMNS, ["---"] * len(BERTH_COLUMNS), *((f"V-{i:05}", *cells) for i in range(BERTH_ROWS))]
    text = "# Harbour log\n\n" + "".join(f"| {' | '.join(row)} |\n" for row in rows)
    document = node.submit("any-long-table.md", text.encode(), "--type", "berths", "--split", "never")
    record = json.loads(node.request(f"documents/{document}"))
    if len(json.dumps(record["result"], separators=(",", ":"))) <= MAX_PLAIN_REVISION:
        sys.exit("the long table is too short to be stored compressed: raise BERTH_ROWS")


def add_permits(node: Node) -> None:
    """Adds a type that is never reviewed, and whose layout the local model teaches. It then switches that model off."""
    node.run("types", "add", "-", "--name", "permit", stdin=json.dumps(PERMIT_SCHEMA).encode())
    node.run("learning", "targets", "permit", "--review", "never")
    node.run("retention", "set", "permit", "3650d")
    for serial in range(1, 7):
        last = node.submit(f"done-permit-{serial}.pdf", pdf(permit(serial)), "--type", "permit")
    if json.loads(node.request(f"documents/{last}"))["result"].get("asked"):
        sys.exit("the layout of the permits was not learned: adapt them to this release")
    node.run("llm", "models", "off", node.run("llm", "ls")["settings"]["providers"][0]["name"])


def add_waiting_job(node: Node, server: str) -> None:
    """Adds a document whose request to an external model is unanswered when the node stops, so that its job stays in the log."""
    node.run("llm", "models", "add", "external", "--kind", "compatible", "--endpoint", server + "/v1", "--model", "fake-large",
             "--price-in", "1", "--price-out", "1", "--timeout", "10m", "--confirms", "--requests-per-minute", "60")
    node.run("llm", "policy", "--model", "external", "lease=unredacted")
    node.run("llm", "limits", "--model", "external", "month=4")
    node.run("llm", "route", node.run("llm", "ls")["settings"]["providers"][0]["name"], "external", "--compare", "--type", "waybill")
    node.run("llm", "models", "on", "external")
    node.submit_held(WAITING_DOCUMENT, WAITING_LINE)
    node.run("llm", "models", "off", "external")


def add_connections(node: Node, server: str) -> None:
    """Adds a webhook with an undelivered withdrawal, a webhook that declines withdrawals, and a bucket."""
    flags = (server + "/webhook", "--type", "invoice", "--state", "done", "--private", "127.0.0.1")
    node.run("connect", "webhook", "add", "erp", *flags)
    node.run("connect", "webhook", "add", "archive", *flags, "--withdrawals=false")
    node.request(f"documents/{node.submit('failed-rejected.pdf', pdf(invoice(27)))}/reject", {"reason": "other", "note": "not ours"})
    for _ in range(120):
        if any(webhook["waiting"] for webhook in json.loads(node.request("webhooks"))):
            break
        time.sleep(1)
    else:
        sys.exit("the rejected invoice was not withdrawn")
    node.run("connect", "webhook", "pause", "erp")
    node.run("connect", "webhook", "pause", "archive")
    node.run("connect", "bucket", "add", "scans", server + "/inbox/scans/", "--kind", "s3", "--region", "test", "--access-key", "recto",
             "--secret", "-", "--result-pdf", "--kms-key", "scans", "--anyway", stdin=b"made-up secret")
    node.run("connect", "bucket", "pause", "scans")


def select(response: Any, members: tuple[str, ...]) -> object:
    """Returns the named members of an object, or of each object in a list."""
    if isinstance(response, list):
        return [select(item, members) for item in response]
    return {name: response[name] for name in members}


def only_id(member: dict[str, Any], document: str) -> dict[str, Any]:
    """Returns a JSON object unchanged, or only its reference to the document if it has one."""
    return {name: value for name, value in member.items() if value == document} or member


def describe(node: Node, key: str) -> dict[str, object]:
    """Returns the manifest. It exits if a document is not in the state that its name promises."""
    batches = [f"export/batches/{number}" for number in range(1, BATCHES + 1)]
    paths, files = [*PATHS, *batches], [batch + "/file" for batch in batches]
    for name, document in node.documents.items():
        record = json.loads(node.request(f"documents/{document}"))
        print(name, record["state"], *(reason["code"] for reason in record.get("review_reasons", [])))
        if not name.startswith((record["state"], "any")):
            sys.exit(f"{name} is in the state {record['state']}: adapt the document to this release")
        if record.get("data_problems") and record["result"]["type"] in ("lease", "permit"):
            sys.exit(f"{name} does not match its schema: {record['data_problems']}")
        if name == WAITING_DOCUMENT:
            continue
        paths.append(f"documents/{document}")
        if record["state"] != "erased":
            paths += [f"documents/{document}/revisions", f"documents/{document}/exports"]
            files.append(f"documents/{document}/original")
    waiting = node.documents[WAITING_DOCUMENT]
    responses = {path: json.loads(node.request(path), object_hook=lambda o: only_id(o, waiting)) for path in paths}
    responses |= {path: select(json.loads(node.request(path)), members) for path, members in SETTINGS.items()}
    return {
        "user": "anna", "password": PASSWORD, "key": key, "documents": node.documents,
        "responses": responses,
        "files": {path: hashlib.sha256(node.request(path)).hexdigest() for path in files},
        "audit_events": json.loads(node.request("audit?limit=100"))["deeds"],
    }


def without_owner(member: tarfile.TarInfo) -> tarfile.TarInfo:
    member.uid, member.gid, member.uname, member.gname = 0, 0, "", ""
    return member


def main() -> None:
    binary = sys.argv[1]
    version = json.loads(subprocess.check_output([binary, "version", "--json"]))["version"]
    target = Path(__file__).with_name(f"{version}.tar.gz")
    if target.exists():
        sys.exit(f"{target} exists, and the folder of a release is never replaced")
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        server = ThreadingHTTPServer(("127.0.0.1", 0), FakeServer)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        node = Node(binary, folder / "data")
        try:
            node.await_ready()
            node.request("users", {"name": "anna", "role": "reviewer", "password": PASSWORD})
            key = node.run("keys", "add", "erp", "--role", "reader", "--types", "invoice")["secret"]
            add_lease(node, f"http://127.0.0.1:{server.server_port}")
            add_permits(node)
            add_long_table(node)
            add_invoices(node)
            add_tickets(node)
            add_updated_document(node)
            add_batches(node)
            add_unexported(node)
            add_payment_answers(node)
            add_settlement_answer(node)
            add_settled_batch(node)
            add_page_edits(node)
            add_free_area(node)
            add_renamed_field(node)
            add_connections(node, f"http://127.0.0.1:{server.server_port}")
            add_security_settings(node)
            node.run("keys", "station-extract", "deny")
            node.request("ocr/languages", {"languages": ["de", "en"]}, "PUT")
            add_waiting_job(node, f"http://127.0.0.1:{server.server_port}")
            time.sleep(10)  # learning and the supplier statistics follow in the background
            (folder / "manifest.json").write_text(json.dumps(describe(node, key)))
        finally:
            node.process.terminate()
            node.process.wait()
        shutil.rmtree(node.data / "engines")  # large, and unpacked from the binary at each start
        unseen = {"next-ticket.pdf": ticket(18), "repeated-invoice.pdf": [*invoice(2), (9, 60, 300, "Vielen Dank")],
                  "next-permit.pdf": permit(7), "next-dismissed-doubt.pdf": [*invoice(23), DISCLAIMER],
                  "next-payment-answers.pdf": two_account_invoice(17, HARMLESS_AMOUNT),
                  "next-settlement-answer.pdf": two_account_invoice(20, PAID_NOTE),
                  "next-free-area.pdf": remarked_ticket(21, "Tipped behind the workshop")}
        for name, page in unseen.items():
            (folder / name).write_bytes(pdf(page))
        with gzip.GzipFile(target, "wb", mtime=0) as packed, tarfile.open(fileobj=packed, mode="w") as archive:
            for name in ("data", "manifest.json", *unseen):
                archive.add(folder / name, name, filter=without_owner)


if __name__ == "__main__":
    main()
