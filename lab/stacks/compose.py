"""Deals the documents of documents.tsv into files. The result depends only on that list."""
import collections
import csv
import hashlib
import itertools
from pathlib import Path
from typing import Any

Document = dict[str, Any]  # a row of documents.tsv
Counts = collections.Counter[str]

STACK, RUN, SHORTEST_RUN = 8, 5, 3  # documents


def read_list(path: Path) -> list[Document]:
    with open(path, newline="") as f:
        return [dict(r, pages=int(r["pages"])) for r in csv.DictReader(f, delimiter="\t")]


def shuffled(documents: list[Document], seed: int | str) -> list[Document]:
    return sorted(documents, key=lambda d: hashlib.sha256(f"{seed} {d['id']}".encode()).digest())


def compose(documents: list[Document], deals: int) -> list[tuple[str, list[Document]]]:
    """Returns (group, documents) for each file: mixed post, runs of one layout, and each document of several pages alone."""
    files = []
    for seed in range(deals):
        for language in sorted({d["language"] for d in documents}):  # a change of language would give a boundary away
            order = [d for d in shuffled(documents, seed) if d["language"] == language]
            files += [("mixed", order[i:i + STACK]) for i in range(0, len(order) - 1, STACK)]
    layouts = collections.defaultdict(list)
    for d in shuffled(documents, "run"):
        layouts[d["layout"]].append(d)
    for same in layouts.values():
        files += [("run", same[i:i + RUN]) for i in range(0, len(same), RUN) if len(same[i:i + RUN]) >= SHORTEST_RUN]
    return files + [("single", [d]) for d in documents if d["pages"] > 1]


def judge(documents: list[Document], cuts: set[int], questions: set[int]) -> Counts:
    """Counts the outcome for one file. cuts and questions hold the numbers of the pages that begin, or may begin, a document."""
    ends = list(itertools.accumulate(d["pages"] for d in documents))
    starts, questions = {end + 1 for end in ends[:-1]}, questions - cuts
    return collections.Counter({
        "files": 1, "pages": ends[-1], "boundaries": len(starts), "found": len(cuts & starts), "missed": len(starts - cuts - questions),
        "false": len(cuts - starts), "questions": len(questions), "torn": int(bool(cuts - starts)), "wait": int(bool(questions and not cuts - starts)),
    })
