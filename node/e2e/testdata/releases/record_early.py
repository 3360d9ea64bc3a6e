#!/usr/bin/env python3
"""Like record.py, for the releases before 0.10.0, whose commands and routes had other names.

Usage: record_early.py RECTO

An unnumbered release must print its commit as its version: build it with -ldflags '-X main.version=COMMIT'.
"""

import hashlib
import io
import json
import subprocess
import sys
import tempfile
import time
import urllib.parse
import zipfile
from email.message import EmailMessage
from pathlib import Path
from typing import Any

from fixtures import (
    DISCLAIMER,
    PASSWORD,
    TICKET_TYPE,
    TRANSPOSED_TOTALS,
    WRONG_TOTALS,
    Line,
    invoice,
    pdf,
    ticket,
    truncated,
    two_account_invoice,
)
from harness import (
    Node,
    archive_of,
    refuse_existing,
    running,
    select,
    start_fake_server,
    version_of,
    write_archive,
    write_backup,
)

# The routes that each release added, oldest release first.
PATHS = {
    "6101a9e": ("documents?limit=200", "types/ticket", "users", "api-keys"),
    "712e868": ("egress",),
    "8239bf1": ("types/ticket/changes", "suppliers", "companies", "retention"),
    "0.9.0": ("export/batches", "export/batches/1", "export/batches/2"),
}
# Responses of which only these members are recorded, because the others depend on the time or are advice.
SETTINGS = {
    "6101a9e": {"types/ticket/targets": ("targets",)},
    "712e868": {"llm": ("settings",), "buckets": ("name", "setting"), "webhooks": ("name", "url", "states", "types", "private", "paused")},
}
# The manifest has today's routes, which the releases served under these names.
FORMER_ROUTES = {"llm": "cloud", "companies": "site", "retention": "keeping"}
SUPPLIERS_WITH_ACCOUNT = """Lieferantennummer;Name;Ort;USt-IdNr.;IBAN;Zahlsperre
70011;Quellmoor Dichtungen GmbH;Oldenburg;DE999999995;DE02300209000106531065;
70012;Fuchsbau Logistik AG;Bonn;;;A
"""
COPY: Line = (17, 300, 620, "KOPIE")
THANKS: Line = (9, 60, 300, "Vielen Dank")
E_INVOICE = """<?xml version="1.0" encoding="UTF-8"?>
<Invoice xmlns="urn:oasis:names:specification:ubl:schema:xsd:Invoice-2"
 xmlns:a="urn:oasis:names:specification:ubl:schema:xsd:CommonAggregateComponents-2"
 xmlns:b="urn:oasis:names:specification:ubl:schema:xsd:CommonBasicComponents-2">
<b:ID>FL-{day}</b:ID><b:IssueDate>2026-10-{day}</b:IssueDate><b:InvoiceTypeCode>380</b:InvoiceTypeCode>
<b:DocumentCurrencyCode>EUR</b:DocumentCurrencyCode>
<a:AccountingSupplierParty><a:Party><a:PartyLegalEntity><b:RegistrationName>Moorbach Papier GmbH</b:RegistrationName>
</a:PartyLegalEntity></a:Party></a:AccountingSupplierParty>
<a:TaxTotal><b:TaxAmount currencyID="EUR">19.00</b:TaxAmount></a:TaxTotal>
<a:LegalMonetaryTotal><b:LineExtensionAmount currencyID="EUR">100.00</b:LineExtensionAmount>
<b:TaxExclusiveAmount currencyID="EUR">100.00</b:TaxExclusiveAmount><b:TaxInclusiveAmount currencyID="EUR">{total}</b:TaxInclusiveAmount>
<b:PrepaidAmount currencyID="EUR">19.00</b:PrepaidAmount><b:PayableAmount currencyID="EUR">100.00</b:PayableAmount></a:LegalMonetaryTotal>
<a:InvoiceLine><b:ID>1</b:ID><b:InvoicedQuantity unitCode="C62">4</b:InvoicedQuantity>
<b:LineExtensionAmount currencyID="EUR">100.00</b:LineExtensionAmount><a:Item><b:Name>Copy paper</b:Name></a:Item>
<a:Price><b:PriceAmount currencyID="EUR">25.00</b:PriceAmount></a:Price></a:InvoiceLine>
</Invoice>
"""


class Recorder:
    """Recorder fills the node of an early release."""

    def __init__(self, node: Node) -> None:
        self.node = node
        releases = list(PATHS)
        self.releases = releases[:releases.index(version_of(node.binary)) + 1]  # the release and those before it

    def get(self, path: str) -> Any:
        return json.loads(self.node.request(FORMER_ROUTES.get(path, path)))

    def command(self, *args: str, stdin: bytes = b"") -> None:
        """Runs a command that need not print JSON."""
        subprocess.run([self.node.binary, *args, "--data", self.node.data], input=stdin, stdout=subprocess.DEVNULL, check=True)

    def submit(self, name: str, content: bytes, **query: str) -> str:
        """Uploads a document and returns its ID. The name starts with the state in which the document must end."""
        path = f"/api/v1/documents/{name}?{urllib.parse.urlencode(query)}"
        document = self.node.documents[name] = json.loads(self.node.send(path, content, "application/octet-stream", "PUT"))["id"]
        self.settle(document)
        return str(document)

    def settle(self, document: str) -> None:
        """Waits until a document and its parts are processed, and names the parts."""
        record = self.node.await_record(document, lambda record: record["state"] not in ("received", "queued", "reading"))
        for number, child in enumerate(record.get("children", []), 1):
            self.node.documents[f"any-part-{number}-of-{record['name']}"] = child
            self.settle(child)

    def post(self, document: str, action: str, **body: object) -> None:
        self.node.request(f"documents/{document}/{action}", body)

    def add_settings(self) -> str:
        """Adds a user and an API key, and returns the key."""
        self.node.request("users", {"name": "anna", "role": "reviewer", "password": PASSWORD})
        key = json.loads(self.node.request("api-keys", {"name": "erp", "role": "reader"}))
        self.node.request("api-keys", {"name": "copier", "role": "station"})
        if "8239bf1" in self.releases:
            self.command("keys", "sees", key.get("key", key)["id"], "--types", "invoice")
            self.command("site", "set", "Lindwurm Pumpenbau GmbH", "--country", "DE")
            suppliers = self.node.data.with_name("suppliers.csv")
            suppliers.write_text(SUPPLIERS_WITH_ACCOUNT)
            self.command("suppliers", "import", str(suppliers), "--yes")
        return str(key["secret"])

    def add_tickets(self) -> None:
        """Adds a user's type, and the reviews from which its layout is learned."""
        self.node.request("types/ticket", TICKET_TYPE, "PUT")
        self.command("targets", "ticket", "0.97", "weight=0.99")
        for day in (13, 14, 15):
            self.post(self.submit(f"done-ticket-{day}.pdf", pdf(ticket(day)), type="ticket"), "review", approve=True)
        self.submit("any-ticket-unreviewed.pdf", pdf(ticket(16)), type="ticket")

    def add_invoices(self) -> None:
        """Adds invoices in each state."""
        self.submit("any-straight-through.pdf", pdf(invoice(1)))
        self.post(self.submit("done-legal-hold.pdf", pdf(invoice(2))), "review", approve=True)
        self.node.request(f"documents/{self.submit('erased.pdf', pdf(invoice(3)))}", method="DELETE")
        self.submit("review-unverified.pdf", pdf(invoice(4, WRONG_TOTALS)))
        self.submit("any-duplicate.pdf", pdf([*invoice(1), THANKS]))
        self.submit("failed.pdf", b"%PDF-1.4\nthis file has no pages\n")
        self.submit("any-line-items.pdf", pdf(two_account_invoice(16, "Crate pool EUR 35.00")))
        for name, page, fields, approve in (
            ("done-corrected.pdf", invoice(9, WRONG_TOTALS), {"gross_total": "476.00"}, True),
            ("done-corrected-840-to-480.pdf", invoice(20, TRANSPOSED_TOTALS), {"gross_total": "480.00"}, True),
            ("done-approved-copy.pdf", [*invoice(10), COPY], {}, True),
            ("any-edited-copy.pdf", [*invoice(13), COPY], {"buyer_name": "Lindwurm Pumpenbau GmbH"}, False),
            ("done-value-not-on-page.pdf", invoice(14), {"invoice_number": "QD-9014"}, True),
        ):
            self.post(self.submit(name, pdf(page)), "review", fields=fields, approve=approve)

    def add_warnings(self) -> None:
        """Adds documents that raise warnings, which these releases stored as sentences without codes."""
        second = [(17, 60, 760, "Rechnung"), (11, 60, 730, "Rechnungsnummer: QD-5199"), (11, 60, 700, "Wartung der Presse")]
        self.submit("any-possible-split.pdf", pdf(invoice(5), second))
        self.submit("any-unmarked-batch.pdf", pdf(invoice(8), two_account_invoice(8, "Thank you")))
        self.submit("any-copy.pdf", pdf([*invoice(6), COPY]))
        self.submit("any-damaged.pdf", truncated(invoice(7, WRONG_TOTALS), invoice(8)))
        self.submit("any-damaged-right-totals.pdf", truncated(invoice(11), invoice(12)))
        self.submit("any-disclaimer.pdf", pdf([*invoice(22), DISCLAIMER]))
        self.submit("any-cancelled.pdf", pdf([*invoice(23), (24, 300, 620, "STORNIERT")]))
        self.submit("any-direct-debit.pdf", pdf([*invoice(26), (11, 60, 330, "Zahlungsart: Lastschrift")]))
        self.submit("any-hidden-text.pdf", pdf([*invoice(15), THANKS]).replace(b"/H 9 Tf 60 300 Td (Vielen Dank)", b"/H 9 Tf 60 300 Td 1 g (Versand)"))
        self.submit("any-no-type.pdf", pdf([(11, 60, 700, "The herons left the marsh early this year.")]))
        self.submit("any-no-mrz.pdf", pdf([(16, 60, 700, "Passport"), (11, 60, 660, "Surname: Brook")]), type="identity")
        self.submit("any-blocked-supplier.pdf", pdf([(size, x, y, words.replace("Quellmoor Dichtungen GmbH", "Fuchsbau Logistik AG"))
                                                     for size, x, y, words in invoice(17) if "USt-IdNr" not in words]))
        self.submit("any-e-invoice.xml", E_INVOICE.format(day=18, total="119.00").encode())
        self.submit("any-e-invoice-wrong-sum.xml", E_INVOICE.format(day=19, total="191.00").encode())

    def add_containers(self) -> None:
        """Adds a batch scan, a ZIP file with an unsupported part, and an e-mail."""
        mark = (9, 270, 40, "Page 1 of 1")
        self.submit("any-batch.pdf", pdf([*invoice(24), mark], [*two_account_invoice(24, "Thank you"), mark]))
        packed = io.BytesIO()
        with zipfile.ZipFile(packed, "w") as archive:
            archive.writestr("zipped.pdf", pdf(invoice(25)))
            archive.writestr("program.bin", bytes(range(256)))
        self.submit("any-archive.zip", packed.getvalue())
        mail = EmailMessage()
        mail["From"], mail["To"], mail["Subject"] = "billing@quellmoor.example", "invoices@lindwurm.example", "Rechnung"
        mail["Date"], mail["Message-ID"] = "Wed, 28 Oct 2026 09:00:00 +0100", "<5128@quellmoor.example>"
        mail.set_content("Guten Tag")
        mail.add_attachment(pdf(invoice(28)), maintype="application", subtype="pdf", filename="attached.pdf")
        self.submit("any-mail.eml", mail.as_bytes())

    def add_review_actions(self) -> None:
        """Adds a rejection for each reason, a file that a reviewer has split, and assignments."""
        for day, reason in enumerate(("unreadable", "incomplete", "duplicate", "not_ours", "other"), 1):
            document = self.submit(f"failed-rejected-{reason}.pdf", pdf(ticket(day)), type="ticket")
            self.post(document, "reject", reason=reason, note="see the letter" if day % 2 else "")
        document = self.submit("any-split-by-reviewer.pdf", pdf(ticket(6), ticket(7)), type="ticket", split="never")
        self.post(document, "parts", documents=[{"pages": [1]}, {"pages": [2]}])
        parts = self.node.await_record(document, lambda record: record.get("children"))["children"]
        self.settle(document)
        # A later release would reprocess these tickets with their learned layout, at no fixed time, unless they are assigned.
        for waiting in (*parts, self.node.documents["any-ticket-unreviewed.pdf"]):
            self.post(waiting, "assign", to="anna", note="please check")

    def add_supplier_questions(self) -> None:
        """Adds answers about duplicates, and invoices that name a new bank account."""
        for day, answer in ((21, "same"), (27, "correction"), (29, "another")):
            self.submit(f"any-before-{answer}.pdf", pdf(invoice(day)))
            self.post(self.submit(f"any-answered-{answer}.pdf", pdf([*invoice(day), THANKS])), "before", answer=answer)

        def submit_with_account(name: str, day: int, iban: str) -> str:
            page = [(size, x, y, words.replace("QD-51", "QD-52").replace(".10.", ".11.")) for size, x, y, words in invoice(day)]
            return self.submit(name, pdf([*page, (9, 60, 80, f"IBAN: {iban}")]))

        self.post(submit_with_account("done-confirmed-account.pdf", 10, "DE02500105170137075030"), "account", answer="right", asked="Ms Lund")
        submit_with_account("review-new-account.pdf", 11, "DE02100500000054540402")
        self.post(submit_with_account("failed-fraud.pdf", 12, "DE02120300000000202051"), "account", answer="fraud")

    def add_retention(self) -> None:
        self.post(self.node.documents["done-corrected.pdf"], "tags", add=["checked"])
        self.command("keep", "hold", self.node.documents["done-legal-hold.pdf"], "lawsuit 7/26")
        self.command("keep", "set", "ticket", "30")

    def add_batches(self) -> None:
        for extension in ("csv", "jsonl"):
            self.command("batches", "create", str(self.node.data.parent / f"batch.{extension}"))

    def add_connections(self, server: str) -> None:
        """Adds a model with one valid and one invalid response, a webhook and a bucket, and switches them off."""
        self.command("webhook", "add", "erp", server + "/webhook", "--type", "invoice", "--state", "done", "--private", "127.0.0.1")
        self.command("cloud", "add", "local", "--at", server + "/v1", "--model", "fake", "--lan", "--schema")
        self.command("cloud", "caps", "month=10", "day.receipt=0.50")
        self.command("cloud", "policy", "invoice=text", "identity=never")
        self.command("cloud", "on", "local")
        self.submit("any-model-answered.pdf", pdf(invoice(30, WRONG_TOTALS)))
        self.submit("any-model-failed.pdf", pdf(invoice(31, TRANSPOSED_TOTALS)))
        self.command("cloud", "off", "local")
        self.command("webhook", "pause", "erp")
        self.command("bucket", "add", "scans", server + "/inbox/scans/", "--kind", "s3", "--region", "test", "--access-key", "recto",
                     "--secret", "-", "--anyway", stdin=b"made-up secret")
        self.command("bucket", "pause", "scans")

    def fill(self) -> str:
        """Adds everything that the release can store, and returns an API key."""
        key = self.add_settings()
        self.add_tickets()
        self.add_invoices()
        self.add_warnings()
        self.add_containers()
        if "712e868" in self.releases:
            self.add_review_actions()
            self.add_connections(start_fake_server())
        if "8239bf1" in self.releases:
            self.add_supplier_questions()
            self.add_retention()
        if "0.9.0" in self.releases:
            self.add_batches()
        time.sleep(10)  # learning and the supplier statistics follow in the background
        return key

    def describe(self, key: str) -> dict[str, object]:
        """Returns the manifest. It exits if a document is not in the state that its name promises."""
        paths = [path for release in self.releases for path in PATHS[release]]
        files = [path + "/file" for path in paths if path.startswith("export/batches/")]
        for name, document in self.node.documents.items():
            record = self.get(f"documents/{document}")
            print(name, record["state"], *record.get("result", {}).get("warnings", []), sep=" | ")
            if not name.startswith((record["state"], "any")):
                sys.exit(f"{name} is in the state {record['state']}: adapt the document to this release")
            paths.append(f"documents/{document}")
            if record["state"] != "erased":
                paths.append(f"documents/{document}/revisions")
                files.append(f"documents/{document}/original")
        responses = {path: self.get(path) for path in paths}
        for release in self.releases:
            responses |= {path: select(self.get(path), members) for path, members in SETTINGS.get(release, {}).items()}
        return {
            "user": "anna", "password": PASSWORD, "key": key, "documents": self.node.documents, "responses": responses,
            "files": {path: hashlib.sha256(self.node.request(path)).hexdigest() for path in files},
            "audit_events": self.get("audit?limit=100")["deeds"] if "8239bf1" in self.releases else [],
        }


def main() -> None:
    binary = sys.argv[1]
    target = archive_of(binary)
    refuse_existing(target)
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        with running(binary, folder / "data") as node:
            recorder = Recorder(node)
            (folder / "manifest.json").write_text(json.dumps(recorder.describe(recorder.fill())))
        write_archive(target, folder, {"next-ticket.pdf": pdf(ticket(18)), "repeated-invoice.pdf": pdf([*invoice(2), THANKS])})
    write_backup(binary)


if __name__ == "__main__":
    main()
