"""Time a clinic's mailroom: mixed stacks, rules with a reference list, filing, and a changed type."""

import json
from collections.abc import Iterator
from pathlib import Path

from .generate import office, pdfs
from .measure import Cost, Recto, expect, lowest, run_python
from .nodes import Node, running_node, wait_until
from .rows import Row, Setup, with_tenth
from .uploads import measure_added_field

STACK_DOCUMENTS = 120
REFERRALS = 100
PATIENTS_PER_REFERRAL = 1000

REFERRAL = {
    "name": "referral",
    "kind": "general",
    "review": "never",
    "keywords": ["physiotherapy referral"],
    "fields": [
        {"name": "number", "type": "identifier", "labels": ["Referral number"]},
        {"name": "patient", "type": "identifier", "labels": ["Patient number"]},
        {"name": "name", "type": "text", "labels": ["Patient name"]},
        {"name": "start", "type": "date"},
        {"name": "end", "type": "date"},
        {"name": "sessions", "type": "number"},
    ],
}
CHECKS = ("start <= end", "sessions <= 12", "patient in patients", "name == patients[patient].name")


def _write_type() -> Path:
    path = Path("types/referral.json")
    path.parent.mkdir(exist_ok=True)
    path.write_text(json.dumps(REFERRAL))
    return path


def _extract_post(recto: Recto, files: list[Path], documents: int) -> Cost:
    cost = lowest(lambda: recto.extract("--json", "--types", _write_type().parent, *files))
    expect("documents", len(cost.json_lines()), documents)
    return cost


def _upload_post(recto: Recto, files: list[Path], documents: int) -> Cost:
    with running_node(recto) as node:
        node.command("types", "add", _write_type())
        node.upload([pdfs.invoice(STACK_DOCUMENTS)])  # loads the engines
        cost = node.measure(lambda: node.upload(files))
        expect("stored documents", sum(node.count_states().values()), 1 + documents)
        return cost


def measure_stacks(setup: Setup) -> Iterator[Row]:
    """Time a stack of invoices and referrals beside the same documents as separate files."""
    recto = setup.recto
    start = _extract_post(recto, [pdfs.invoice(1)], 1)
    for count in with_tenth(STACK_DOCUMENTS):
        post = pdfs.mixed_post(count)
        stack, files = [pdfs.write_pdf(f"stack-{count}.pdf", post)], [pdfs.write_pdf(f"post-{index}.pdf", [one]) for index, one in enumerate(post)]
        separate = {"separate-files": _extract_post(recto, files, count)}
        yield Row("mixed-stack", count, _extract_post(recto, stack, count), separate, start.seconds, has_memory_floor=True)
        separate = {"separate-files": _upload_post(recto, files, count)}
        yield Row("mixed-stack-on-a-node", count, _upload_post(recto, stack, 1 + count), separate, has_memory_floor=True)


def _import_patients(node: Node, count: int) -> Cost:
    """Return the cost of importing a list, and of checking the waiting documents against it."""
    file = office.patients(count)

    def import_list() -> Cost:
        cost = node.command("lists", "import", "patients", "--json", file)
        wait_until("no referral waits", lambda: node.is_idle() and "review" not in node.count_states())
        return cost

    cost = node.measure(import_list)
    expect("imported entries", [entry["count"] for entry in node.api("/lists")["lists"]], [count])
    return cost


def _upload_referrals(node: Node, seeds: range, states: dict[str, int]) -> Cost:
    files = [pdfs.referral(seed) for seed in seeds]
    cost = node.measure(lambda: node.upload(files, "&type=referral"))
    expect("the states of the referrals", node.count_states(), states)
    return cost


def _file_existing(node: Node, count: int) -> Cost:
    folder = Path(f"filed-{count}").resolve()
    folder.mkdir()

    def add_filing() -> None:
        node.command("connect", "filing", "add", "dms", folder, "--type", "referral", "--name", "{patient}/{number}", "--existing")
        wait_until("all referrals are filed", lambda: len(list(folder.glob("[0-9]*/R-*.json"))) >= count)

    cost = node.measure(add_filing)
    expect("filed PDFs", len(list(folder.glob("[0-9]*/R-*.pdf"))), count)
    node.command("connect", "filing", "rm", "dms")
    return cost


def _measure_referrals(node: Node, count: int) -> Iterator[Row]:
    """Yield the rows for count referrals at each step, and for a list of proportional size."""
    patients = count * PATIENTS_PER_REFERRAL
    node.command("types", "add", _write_type())
    node.upload([pdfs.referral(patients - 1)], "&type=referral")  # loads the engines
    plain = _upload_referrals(node, range(count), {"done": count + 1})
    yield Row("filing", count, _file_existing(node, count + 1), {"first-upload": plain})
    yield Row("update-of-own-type", count, measure_added_field(node, "referral", count + 1), {"first-upload": plain})

    imported = _import_patients(node, patients)
    peer = run_python("import csv", "{row[0]: row for row in csv.reader(open(file))}", office.patients(patients))
    yield Row("list-import", patients, imported, {"python-csv": peer}, has_memory_floor=True)

    definition = json.loads(node.command("types", "show", "referral").output)
    definition["rules"] = [{"check": check, "message": "Check the referral."} for check in CHECKS]
    Path("ruled-type.json").write_text(json.dumps(definition))
    node.command("types", "add", "ruled-type.json")
    yield Row("rules-with-a-list", count, _upload_referrals(node, range(count, 2 * count), {"done": 2 * count + 1}), {"without-rules": plain})

    unknown = _upload_referrals(node, range(patients, patients + count), {"done": 2 * count + 1, "review": count})
    yield Row("rules-with-unknown-keys", count, unknown, {"without-rules": plain})
    waiting = node.api("/documents?state=review&limit=1")["documents"][0]["id"]
    nearest = node.measure_get(f"/api/v1/documents/{waiting}/nearest-entries")
    expect("the response offers entries", any(offer["rows"] for offer in json.loads(nearest.output)["suggestions"]), True)
    yield Row("nearest-list-entries", patients, nearest, {"python-csv": peer})
    yield Row("list-import-with-recheck", count, _import_patients(node, patients + count), {"list-import": imported})


def measure_mailroom(setup: Setup) -> Iterator[Row]:
    """Time filing, the update of a user's type, and rules with a reference list."""
    for count in with_tenth(REFERRALS):
        with running_node(setup.recto) as node:
            yield from _measure_referrals(node, count)
