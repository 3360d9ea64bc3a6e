"""Splits files on a real node, on which documents of the recurring layouts have been approved."""
import collections
import contextlib
import json
import os
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import compose
import launch  # in lab/llm

APPROVALS = 3  # for each layout


def choose_approved(documents: list[compose.Document]) -> list[compose.Document]:
    """Returns up to APPROVALS documents of each layout. At least one document of each layout is left for the stacks."""
    layouts = collections.defaultdict(list)
    for d in compose.shuffled(documents, "approved"):
        layouts[d["layout"]].append(d)
    return [d for same in layouts.values() for d in same[:min(APPROVALS, len(same) - 1)]]


class Node:
    """Node runs commands against the node of a data folder."""

    def __init__(self, recto: str, data: Path) -> None:
        self.recto, self.data = recto, data

    def run(self, *args: str | Path) -> Any:
        """Returns the first JSON value that a command prints."""
        done = subprocess.run([self.recto, *args, "--data", self.data, "--json"], capture_output=True, text=True, check=False)
        if done.returncode:
            sys.exit(f"recto {' '.join(map(str, args))}: {done.stderr}")
        return json.JSONDecoder().raw_decode(done.stdout)[0]

    def approve(self, file: Path) -> None:
        """Approves a file as one document, with the values that were read."""
        record = self.run("submit", "--wait", "--split", "never", file)
        self.run("review", record["id"], "--approve")

    def wait(self, document: str) -> Any:
        """Returns the record of a document once it has been read."""
        while (record := self.run("show", document))["state"] not in ("review", "done"):
            if record["state"] == "failed":
                sys.exit(f"{record['name']} failed: {record['reason']}")
            time.sleep(0.2)
        return record

    def split(self, file: Path) -> tuple[set[int], set[int]]:
        """Returns the pages at which a file was split, and those about which its documents ask."""
        record = self.run("submit", "--wait", file)
        starts = [d["pages"][0] for d in (record["result"].get("split") or {}).get("documents") or []]
        parts = [self.wait(part) for part in record["children"]] if starts else [record]
        proposed = [(part["result"].get("split") or {}).get("proposed") or [] for part in parts]
        return set(starts[1:]), {start + b["page"] - 1 for start, own in zip(starts or [1], proposed, strict=True) for b in own}


@contextlib.contextmanager
def start_node(recto: str, data: Path) -> Iterator[Node]:
    with launch.running_node(recto, os.environ | {"RECTO_HOME": str(data)}):
        yield Node(recto, data)
