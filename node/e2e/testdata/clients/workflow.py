"""Uploads, awaits, corrects and exports invoices with the client that openapi-python-client generated."""

import io
import json
import os
from pathlib import Path

from recto_client import AuthenticatedClient, models
from recto_client.api.changes import get_changes
from recto_client.api.documents import (
    get_documents,
    get_documents_id,
    post_documents,
    post_documents_id_review,
    put_documents_id,
)
from recto_client.api.export import get_export
from recto_client.types import File

client = AuthenticatedClient(os.environ["RECTO_URL"], os.environ["RECTO_KEY"])


def read_file(name: str) -> File:
    return File(io.BytesIO(Path(name).read_bytes()), name)


start = get_changes.sync(client=client, since="now")

receipt = put_documents_id.sync(
    "first.xml",
    client=client,
    body=read_file("first.xml"),
    reference="PO-1",
    metadata=json.dumps({"team": "R&D"}),
)
assert isinstance(receipt, models.Receipt), receipt
document = get_documents_id.sync(receipt.id, client=client, wait="90s")
assert document.reference == "PO-1", document
assert document.metadata["team"] == "R&D", document
assert any(field.value == "R-1" for field in document.result.fields), document

again = put_documents_id.sync(
    "first.xml", client=client, body=read_file("first.xml"), wait="90s"
)
assert isinstance(again, models.Record), again
assert again.duplicate is True, again

form = models.PostDocumentsBody(
    file=[read_file("second.xml")], reference="PO-2", metadata='{"team": "sales"}'
)
uploaded = post_documents.sync(client=client, body=form, wait="90s")
assert isinstance(uploaded, list), uploaded
assert (uploaded[0].reference, uploaded[0].metadata["team"]) == ("PO-2", "sales")

correction = models.Correction(
    fields=models.CorrectionFields.from_dict({"invoice_number": "R-100"}), approve=True
)
corrected = post_documents_id_review.sync(receipt.id, client=client, body=correction)
assert isinstance(corrected, models.Record), corrected

listed = get_documents.sync(client=client, reference="PO-1")
assert [summary.id for summary in listed.documents] == [receipt.id], listed
changed = get_changes.sync(client=client, since=start.next_)
assert {change.reference for change in changed.changes} == {"PO-1", "PO-2"}, changed

export = get_export.sync(
    client=client,
    type_="invoice",
    reference="PO-1",
    format_=models.GetExportFormat.JSONL,
)
row = json.load(export.payload)
assert (row["invoice_number"], row["metadata"]) == ("R-100", {"team": "R&D"}), row

missing = get_documents_id.sync("0" * 26, client=client, wait="5m")
assert missing.error.code == "not_found", missing
