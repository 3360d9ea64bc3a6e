#!/usr/bin/env python3
"""Compare the review of each supplier's first invoice with and without the local model.

Each run starts a new node, so nothing has been learned and no model is validated.
"""
import argparse
import contextlib
import json
import os
import subprocess
import tempfile
import unicodedata
from collections import Counter
from decimal import Decimal, InvalidOperation
from pathlib import Path
from typing import Any

from launch import choose_port, running, running_node

Json = dict[str, Any]
SAMPLES = Path(__file__).parents[2] / "packaging" / "samples"


def cpu_seconds(pid: int) -> float:
    """Return the CPU time of a process and its running children."""
    stat = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    children = [int(child) for f in Path(f"/proc/{pid}/task").glob("*/children") for child in f.read_text().split()]
    return (int(stat[11]) + int(stat[12])) / os.sysconf("SC_CLK_TCK") + sum(map(cpu_seconds, children))


def comparable(field: str, value: str) -> Decimal | str:
    """Return a value without its formatting, accents and case."""
    with contextlib.suppress(InvalidOperation):
        if field.endswith("_total"):
            return abs(Decimal(value))
    return "".join(filter(str.isalnum, unicodedata.normalize("NFKD", value))).casefold()


def count_effort(label: Json, record: Json) -> Counter[str]:
    """Count what one processed invoice costs a reviewer."""
    fields = {f["name"]: f for f in record["result"]["fields"]}
    wrong = typed = 0
    for name, value in label["fields"].items():
        right = {comparable(name, v) for v in [value, *label.get("also", {}).get(name, [])]}
        field = fields.get(name)
        if field is None:
            # The other values are optional, and a reviewer does not add them.
            missing = name in ("seller_name", "invoice_number", "invoice_date", "currency", "gross_total")
            wrong, typed = wrong + missing, typed + missing
        elif comparable(name, field["value"]) not in right:
            wrong += 1
            typed += not any(comparable(name, a["value"]) in right for a in field.get("alternatives", []))
    if record["state"] == "done":
        return Counter(straight_through=1, passed_wrong=min(wrong, 1))
    unverified = [f for f in fields.values() if not f["accepted"] and f["name"] in label["fields"]]
    return Counter(wrong=wrong, typed=typed, unverified=len(unverified), agreed=sum("model-agrees" in f.get("checks", []) for f in unverified))


def measure(args: argparse.Namespace, invoices: list[Json], with_model: bool) -> Counter[str]:
    """Process the invoices on a new node, and return the totals."""
    with tempfile.TemporaryDirectory() as home, contextlib.ExitStack() as stack:
        env = {k: v for k, v in os.environ.items() if not k.startswith("RECTO_")} | {"RECTO_HOME": home}

        def recto(*words: str) -> str:
            return subprocess.run([args.recto, *words], env=env, check=True, stdout=subprocess.PIPE, text=True).stdout

        processes = [stack.enter_context(running_node(args.recto, env))]
        if with_model:
            options = ["--server", args.server, "--dir", args.models, "--port", str(choose_port())]
            # One thread: idle threads spin, which would count as work.
            processes.append(stack.enter_context(running([args.recto, "llm", "local", "serve", *options], env | {"LLAMA_ARG_THREADS": "1"}, None)))
            print(recto("llm", "local", "install", "--no-service", *options), flush=True)
        for company in json.loads((args.data / "site.json").read_text())["companies"]:
            recto("companies", "set", company["name"], "--vat", ",".join(company["vat_ids"]), "--country", company["country"], "--currency", company["currency"])
        recto("suppliers", "payments", "off")  # the benchmark counts the reviews that values cause
        recto("submit", "--wait", str(SAMPLES / "invoice-scanned.pdf"))  # loads the engines and caches the prompt's prefix
        totals: Counter[str] = Counter()
        for label in invoices:
            before = sum(map(cpu_seconds, processes))
            record = json.loads(recto("submit", "--json", "--wait", str(args.data / label["file"])).splitlines()[-1])
            milliseconds = round(1000 * (sum(map(cpu_seconds, processes)) - before))
            effort = count_effort(label, record)
            totals.update(effort, milliseconds=milliseconds)
            totals.setdefault("first_milliseconds", milliseconds)
            if record["result"]["pages"] == 1:
                totals.update(one_page=1, one_page_milliseconds=milliseconds)
            if with_model:
                print(label["id"], record["state"], f"{milliseconds / 1000:.0f} s", dict(+effort), *record["result"]["warnings"], flush=True)
        return totals


def main() -> None:
    """Print the comparison."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("recto", help="the recto binary")
    parser.add_argument("server", help="path of llama-server")
    parser.add_argument("models", help="folder with the model file")
    parser.add_argument("data", type=Path, help="folder with labels.jsonl, site.json and the documents")
    parser.add_argument("--limit", type=int, help="measure only this many invoices, the earliest ones")
    args = parser.parse_args()
    labels = [json.loads(line) for line in (args.data / "labels.jsonl").read_text().splitlines()]
    first: dict[str, Json] = {}
    for label in sorted(labels, key=lambda x: (x["date"], x["id"])):
        if label["type"] == "invoice" and label.get("office"):
            first.setdefault(label["vendor"], label)
    invoices = list(first.values())[:args.limit]
    runs = [measure(args, invoices, with_model) for with_model in (False, True)]
    print(f"\n{f'{len(invoices)} first invoices':<44}{'without model':>15}{'with model':>12}")
    for title, key in [
        ("straight-through", "straight_through"), ("  wrong among them", "passed_wrong"),
        ("unverified values in review", "unverified"), ("  with which the model agrees", "agreed"),
        ("wrong or missing values in review", "wrong"), ("  to type, because no suggestion is right", "typed"),
    ]:
        print(f"{title:<44}{runs[0][key]:>15}{runs[1][key]:>12}")
    for title, times in [
        ("CPU seconds a document", [r["milliseconds"] / 1000 / len(invoices) for r in runs]),
        ("CPU seconds a one-page document", [r["one_page_milliseconds"] / 1000 / max(1, r["one_page"]) for r in runs]),
    ]:
        print(f"{title:<44}{times[0]:>15.2f}{times[1]:>12.2f}")
    print(f"figure: llm/{args.data.name}/first-invoice-cpu-seconds {runs[1]['first_milliseconds'] / 1000:.0f}")
    for key in ("straight_through", "passed_wrong", "typed"):
        print(f"figure: llm/{args.data.name}:{len(invoices)}/{key.replace('_', '-')} {runs[1][key]}")


if __name__ == "__main__":
    main()
