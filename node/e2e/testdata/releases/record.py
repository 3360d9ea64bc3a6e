#!/usr/bin/env python3
"""Fills a node of a released Recto, and stores its data folder for TestUpgrade.

Usage: record.py RECTO

RECTO is the binary of 0.15.0 or of a later release.

The result is VERSION.tar.gz beside this script. It contains the folder data, the file manifest.json with the API
responses of the release, the folder filed with the files and the ledger of a filing, and documents that the node has not
seen. backups/VERSION.tar.gz is the release's backup of the data folder. All documents and secrets are made up.
The language models, the webhooks, the filing and the bucket are switched off before the node stops, so the test
contacts no server.
"""

import hashlib
import json
import sys
import tempfile
import time
import urllib.parse
from pathlib import Path
from typing import Any

from fixtures import (
    BERTH_COLUMNS,
    BERTH_ROWS,
    BERTH_SCHEMA,
    CARD_STATEMENT,
    CHOSEN_IBAN,
    DATEV_SETTINGS,
    DISCLAIMER,
    GREEK_INVOICE,
    HARMLESS_AMOUNT,
    KUWAITI_INVOICE,
    LEASE,
    LEASE_SCHEMA,
    MAX_PLAIN_REVISION,
    PAID_NOTE,
    PASSWORD,
    PERMIT_SCHEMA,
    SUPPLIERS,
    SUPPLIERS_WITH_STATUS,
    TEMPLATE,
    TICKET_TYPE,
    TRANSPOSED_TOTALS,
    WITHHOLDING_INVOICE,
    WRONG_TOTALS,
    invoice,
    pdf,
    permit,
    remarked_ticket,
    ticket,
    truncated,
    two_account_invoice,
)
from harness import (
    LATE_LINE,
    RELEASES,
    WAITING_LINE,
    Node,
    archive_of,
    refuse_existing,
    running,
    select,
    start_fake_server,
    write_archive,
    write_backup,
)
from record_review import (
    REVIEW_PATHS,
    add_encodings,
    add_filing,
    add_model_reading,
    add_place,
    add_referrals,
    add_stack,
    add_switches,
    add_wording,
    unseen_files,
)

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


def add_invoices(node: Node) -> None:
    node.run("companies", "set", "Lindwurm Pumpenbau GmbH", "--country", "DE")
    if node.is_at_least("0.16.0"):
        node.run("suppliers", "import", "-", "--yes", "--status", "Status:K7=active", stdin=SUPPLIERS_WITH_STATUS.encode())
    else:
        node.run("suppliers", "import", "-", "--yes", stdin=SUPPLIERS.encode())
    node.run("suppliers", "add", "Miller Ltd", "--number", "70013", "--country", "GB")
    if node.is_at_least("0.16.0"):  # the supplier's first invoice waits, because it states no payment method
        node.run("review", node.submit("done-first-invoice.pdf", pdf(invoice(28))), "--approve")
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


def only_id(member: dict[str, Any], document: str) -> dict[str, Any]:
    """Returns a JSON object unchanged, or only its reference to the document if it has one."""
    return {name: value for name, value in member.items() if value == document} or member


def describe(node: Node, key: str) -> dict[str, object]:
    """Returns the manifest. It exits if a document is not in the state that its name promises."""
    batches = [f"export/batches/{number}" for number in range(1, BATCHES + 1)]
    paths, files = [*PATHS, *batches], [batch + "/file" for batch in batches]
    if node.is_at_least("0.16.0"):
        paths += REVIEW_PATHS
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


def fill(node: Node, server: str) -> str:
    """Adds everything that the release can store, and returns an API key."""
    node.request("users", {"name": "anna", "role": "reviewer", "password": PASSWORD})
    key = node.run("keys", "add", "erp", "--role", "reader", "--types", "invoice")["secret"]
    add_lease(node, server)
    if node.is_at_least("0.16.0"):
        add_model_reading(node)
    add_permits(node)
    if node.is_at_least("0.16.0"):
        add_wording(node)
        add_referrals(node)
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
    if node.is_at_least("0.16.0"):
        add_encodings(node)
        add_place(node)
        add_stack(node)
        add_filing(node)
    add_connections(node, server)
    add_security_settings(node)
    if node.is_at_least("0.16.0"):
        add_switches(node)
    node.run("keys", "station-extract", "deny")
    node.request("ocr/languages", {"languages": ["de", "en"]}, "PUT")
    add_waiting_job(node, server)
    time.sleep(10)  # learning and the supplier statistics follow in the background
    return str(key)


def main() -> None:
    binary = sys.argv[1]
    target = archive_of(binary)
    refuse_existing(target)
    unseen = {"next-ticket.pdf": ticket(18), "repeated-invoice.pdf": [*invoice(2), (9, 60, 300, "Vielen Dank")],
              "next-permit.pdf": permit(7), "next-dismissed-doubt.pdf": [*invoice(23), DISCLAIMER],
              "next-payment-answers.pdf": two_account_invoice(17, HARMLESS_AMOUNT),
              "next-settlement-answer.pdf": two_account_invoice(20, PAID_NOTE),
              "next-free-area.pdf": remarked_ticket(21, "Tipped behind the workshop")}
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        with running(binary, folder / "data") as node:
            key = fill(node, start_fake_server())
            (folder / "manifest.json").write_text(json.dumps(describe(node, key)))
        write_archive(target, folder, {name: pdf(page) for name, page in unseen.items()} | (unseen_files() if node.is_at_least("0.16.0") else {}))
    write_backup(binary)


if __name__ == "__main__":
    main()
