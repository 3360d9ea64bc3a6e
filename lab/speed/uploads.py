"""Time uploads to three nodes, and the update of a type's documents."""

import functools
import json
from collections.abc import Iterator
from pathlib import Path

from .generate import einvoices
from .measure import Cost, Recto, expect
from .nodes import Node, measure_cluster, running_cluster, running_node, wait_until
from .rows import Row, Setup, with_tenth

CLUSTER_INVOICES = 100
UPDATED_INVOICES = 200


def _upload_to_cluster(recto: Recto, size: int, counts: tuple[int, ...]) -> list[Cost]:
    """Return the cost of each number of e-invoices, which are sent to the nodes in turn."""

    def upload(files: list[Path]) -> None:
        for index, node in enumerate(nodes):
            node.upload(files[index::size])

    with running_cluster(recto, size) as nodes:
        upload([einvoices.invoice(seed) for seed in range(size)])
        costs, stored = [], size
        for count in counts:
            files = [einvoices.invoice(seed) for seed in range(stored, stored + count)]
            costs.append(measure_cluster(nodes, functools.partial(upload, files)))
            stored += count
            expect("the documents on each node", [node.count_states() for node in nodes], [{"done": stored}] * size)
        return costs


def measure_cluster_uploads(setup: Setup) -> Iterator[Row]:
    """Time single e-invoices on one node, and on three nodes together."""
    counts = with_tenth(CLUSTER_INVOICES)
    for count, one, three in zip(counts, _upload_to_cluster(setup.recto, 1, counts), _upload_to_cluster(setup.recto, 3, counts), strict=True):
        command = setup.recto.extract("--json", *(einvoices.invoice(seed) for seed in range(count)))
        yield Row("upload-to-one-node", count, one, {"recto-extract": command})
        yield Row("upload-to-three-nodes", count, three, {"one-node": one})


def measure_added_field(node: Node, type_name: str, documents: int) -> Cost:
    """Add a field to a type, and return the cost of updating the type's documents."""
    definition, path = json.loads(node.command("types", "show", type_name).output), f"/types/{type_name}/update"
    definition["fields"].append({"name": "practice", "type": "text", "labels": ["Practice"]})
    Path("changed-type.json").write_text(json.dumps(definition))
    node.command("types", "add", "changed-type.json")

    def update() -> None:
        expect("documents to update", node.api(path, "POST")["documents"], documents)
        wait_until("the update has ended", lambda: node.is_idle() and not node.api(path)["running"])
        node.wait_until_processed()

    cost = node.measure(update)
    expect("outdated documents", node.api(path)["documents"], 0)
    return cost


def measure_update(setup: Setup) -> Iterator[Row]:
    """Time the update of e-invoices beside their first upload."""
    for count in with_tenth(UPDATED_INVOICES):
        with running_node(setup.recto) as node:
            upload = node.measure(functools.partial(node.upload, [einvoices.zip_file(count)]))
            yield Row("update-of-e-invoices", count, measure_added_field(node, "invoice", count), {"first-upload": upload})
