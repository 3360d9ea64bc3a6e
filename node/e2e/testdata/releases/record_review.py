"""The steps of record.py that need 0.16.0: wording, rules, reference lists, deadlines, encodings, places, stacks and filing."""

import json
import sys
import time
from email.message import EmailMessage

from fixtures import (
    MODEL_SUPPLIER,
    PASSWORD,
    PATIENTS,
    REFERRAL_TYPE,
    SUPPLIERS_WITH_STATUS,
    locker_card,
    pdf,
    plain_invoice,
    receipt,
    referral,
    stack,
)
from harness import FILED, Node

# The responses that are recorded for these steps.
REVIEW_PATHS = ("types/referral", "types/locker", "lists", "lists/patients", "deadlines", "filing", "suppliers/wording")
READ_SUPPLIER = "Birkhain Farben GmbH"
READ_NOTE, UNREAD_NOTE = "Our showroom has moved upstairs.", "Brushes are back in stock."


def add_model_reading(node: Node) -> None:
    """Adds an invoice whose wording a model has read. The local model must be on."""
    node.submit("done-read-by-model.pdf", pdf(plain_invoice(MODEL_SUPPLIER, 5)))


def add_wording(node: Node) -> None:
    """Adds invoices with read and unread wording, one of them in an email. It then lets invoices finish unread."""
    node.run("review", node.submit("done-read-by-person.pdf", pdf(plain_invoice(READ_SUPPLIER, 5, READ_NOTE))), "--approve")
    node.submit("done-read-earlier.pdf", pdf(plain_invoice(READ_SUPPLIER, 6, READ_NOTE)))
    mail = EmailMessage()
    mail["From"], mail["To"], mail["Subject"] = "billing@erlbach.example", "invoices@lindwurm.example", "Invoice"
    mail["Date"], mail["Message-ID"] = "Wed, 07 Oct 2026 09:00:00 +0200", "<9407@erlbach.example>"
    mail.set_content("Our driver squared this with your foreman.")
    mail.add_attachment(pdf(plain_invoice("Erlbach Kies GmbH", 7, "Gravel is sold loose.")), maintype="application", subtype="pdf", filename="kies.pdf")
    add_parts(node, node.submit("any-covering-email.eml", mail.as_bytes()), "review-unread-wording.pdf")
    node.run("suppliers", "review-wording", "off")
    node.submit("done-unread-wording.pdf", pdf(plain_invoice(READ_SUPPLIER, 8, UNREAD_NOTE)))


def add_parts(node: Node, container: str, *names: str) -> None:
    """Names the parts of a container, and waits until they are processed."""
    parts = node.await_record(container, lambda record: record.get("children"))["children"]
    for name, part in zip(names, parts, strict=True):
        node.documents[name] = part
        node.await_record(part, lambda record: record["state"] in ("review", "done"))


def add_referrals(node: Node) -> None:
    """Adds a reference list, a type with rules and a deadline, and documents that pass, fail and overrule the rules."""
    def submit(name: str, serial: int, patient: str, person: str, sessions: int) -> str:
        return node.submit(name, pdf(referral(serial, patient, person, sessions)), "--type", "referral")

    node.run("lists", "import", "patients", "-", "--key-column", "Patient no.", "--encoding", "windows-1250", stdin=PATIENTS)
    node.run("types", "add", "-", stdin=json.dumps(REFERRAL_TYPE).encode())
    node.run("lists", "scope", "patients", "referral,lease")
    node.run("review", submit("done-rules-hold.pdf", 1, "P-00417", "Berta Brook", 6), "--approve")
    overruled = submit("done-overruled.pdf", 2, "P-02958", "Carl Stone", 20)
    failure = json.loads(node.request(f"documents/{overruled}"))["result"]["failed_rules"][0]["id"]
    node.run("review", overruled, "--approve", "--overrule", f"{failure}=Confirmed by the practice")
    submit("review-unknown-key.pdf", 3, "P-07713", "Dora Marsh", 8)
    reopened = submit("review-reopened.pdf", 4, "P-07731", "Dora Marsh", 15)
    node.request(f"documents/{reopened}/reject", {"reason": "incomplete"})
    time.sleep(2)  # the clock of the deadline pauses meanwhile
    node.request(f"documents/{reopened}/reopen", {})


def add_encodings(node: Node) -> None:
    """Adds text files whose character encoding was chosen with the upload, chosen in review, and guessed."""
    def submit(name: str, number: int, *flags: str) -> str:
        text = f"Gate pass\n\nPass number: GP-{number}\nDriver: Paweł Brook\n"
        return node.submit(name, text.encode("windows-1250"), "--type", "gate_pass", *flags)

    submit("any-encoding-of-upload.txt", 4401, "--encoding", "windows-1250")
    reviewed = submit("any-encoding-of-review.txt", 4402)
    node.run("review", reviewed, "--encoding", "windows-1250")
    node.await_record(reviewed, lambda record: record.get("encoding") and record["state"] in ("review", "done"))
    submit("review-encoding-guessed.txt", 4403)


def add_place(node: Node) -> None:
    """Adds a type whose field has no matching label, but a place on a stored document."""
    field = {"name": "holder", "type": "text", "labels": ["Issued to"]}
    definition = {"name": "locker", "title": "Locker card", "fields": [field]}
    node.run("types", "add", "-", stdin=json.dumps(definition).encode())
    document = node.submit("review-place.pdf", pdf(locker_card("Berta Brook")), "--type", "locker")
    found = json.loads(node.request(f"documents/{document}"))["result"]["fields"][0]
    place = {"field": "holder", "document": document, "page": found["page"], "box": found["box"]}
    node.run("types", "add", "-", stdin=json.dumps(definition | {"fields": [field | {"labels": ["Holder"]}], "places": [place]}).encode())


def add_stack(node: Node) -> None:
    """Adds a stack with an uncertain boundary, at which a reviewer cuts it."""
    document = node.submit("any-cut-stack.pdf", stack(12))
    if json.loads(node.request(f"documents/{document}")).get("children"):
        sys.exit("the stack was split without a reviewer: adapt it to this release")
    node.request(f"documents/{document}/split", {"documents": [{"pages": [1]}, {"pages": [2]}]})
    add_parts(node, document, "any-cut-invoice.pdf", "any-cut-notice.pdf")


def add_filing(node: Node) -> None:
    """Adds a paused filing of the finished referrals. A receiver has collected the files of the overruled referral."""
    folder = node.data.with_name(FILED)
    folder.mkdir()
    # The address must be absolute. This one leads to the node's working directory, and so names no temporary folder.
    node.run("connect", "filing", "add", "dms", f"/proc/self/cwd/{FILED}", "--type", "referral", "--name", "{patient}/{number}", "--existing")
    for _ in range(120):
        if len(list(folder.glob("P-*/*.json"))) == 2:
            break
        time.sleep(1)
    else:
        sys.exit("the referrals were not filed")
    time.sleep(2)  # the ledger is written last
    node.run("connect", "filing", "pause", "dms")
    for collected in folder.glob("P-02958/*"):
        collected.unlink()


def add_switches(node: Node) -> None:
    """Adds a switched-off type, the deadline of an input, declined backups, and a user with the name of a removed user."""
    node.run("types", "disable", "receipt")
    shop = next(source for source in json.loads(node.request("deadlines"))["sources"] if source.get("name") == "shop")
    node.run("connect", "deadlines", "set", shop["source"], "4h")
    node.request("backup/decision", {"declined": True}, "PUT")
    user = {"name": "doris", "role": "reviewer", "password": PASSWORD}
    node.request("users", user)
    node.request("users/doris", method="DELETE")
    node.request("users", user)


def unseen_files() -> dict[str, bytes]:
    """Returns the files with which TestUpgrade checks these steps, by name."""
    pages = {"next-wording.pdf": plain_invoice(READ_SUPPLIER, 19, READ_NOTE), "next-unread-wording.pdf": plain_invoice(READ_SUPPLIER, 27, UNREAD_NOTE),
             "next-referral.pdf": referral(5, "P-00417", "Berta Brook", 30), "next-place.pdf": locker_card("Carl Stone"),
             "next-receipt.pdf": receipt(12), "later-receipt.pdf": receipt(13)}
    others = {"next-stack.pdf": stack(22), "patients.csv": PATIENTS, "suppliers.csv": SUPPLIERS_WITH_STATUS.encode()}
    return {name: pdf(page) for name, page in pages.items()} | others
