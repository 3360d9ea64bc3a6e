#!/usr/bin/env python3
"""Score a model on short documents with schemas: through Recto, with a plain request, and without the model.

Each folder in DOCUMENTS has document.txt, schema.json and expected.json. The score is the share of right values among
those that are expected or returned, in percent. The model's server must have an OpenAI-compatible API.
"""
import argparse
import json
import os
import subprocess
import sys
import urllib.request
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any

from launch import choose_port, running

DOCUMENTS = Path(__file__).parents[2] / "node" / "llm" / "testdata" / "recorded"


def leaves(value: Any, pointer: str = "") -> Iterator[tuple[str, Any]]:
    """Yield each value that is not null or empty with its JSON pointer. Case and spacing do not count."""
    if isinstance(value, (dict, list)):
        for key, item in value.items() if isinstance(value, dict) else enumerate(value):
            yield from leaves(item, f"{pointer}/{key}")
    elif isinstance(value, str) and value.strip():
        yield pointer, " ".join(value.casefold().split())
    elif value is not None and not isinstance(value, str):
        yield pointer, value


def score(expected: Any, returned: Any) -> float:
    """Return the percentage of right values. A missing, wrong or surplus value counts as one error."""
    want, got = dict(leaves(expected)), dict(leaves(returned))
    return 100 * sum(got.get(pointer) == value for pointer, value in want.items()) / len(want.keys() | got.keys())


def extract(args: argparse.Namespace, folder: Path, *flags: str) -> Any:
    """Return the data from recto extract. An incomplete result is scored like any other."""
    command = [args.recto, "extract", "--schema", folder / "schema.json", *flags, folder / "document.txt"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if not done.stdout:
        sys.exit(f"recto extract failed on {folder.name}: {done.stderr}")
    return json.loads(done.stdout)


def extract_with_model(args: argparse.Namespace, folder: Path) -> Any:
    """Return the data that Recto extracts with the model."""
    return extract(args, folder, "--llm", "lan", "--llm-endpoint", args.endpoint, "--llm-model", args.model)


def request_plainly(args: argparse.Namespace, folder: Path) -> Any:
    """Return the model's response to one sentence and the text, with the schema as the response format."""
    text = "Extract the data from this document as JSON.\n\n" + (folder / "document.txt").read_text()
    schema = {"name": "data", "schema": json.loads((folder / "schema.json").read_text())}
    body = {
        "model": args.model, "temperature": 0, "max_tokens": 1000, "messages": [{"role": "user", "content": text}],
        "response_format": {"type": "json_schema", "json_schema": schema},
    }
    request = urllib.request.Request(args.endpoint + "/chat/completions", json.dumps(body).encode(), {"Content-Type": "application/json"})
    with urllib.request.urlopen(request, timeout=3600) as response:
        choice = json.load(response)["choices"][0]
    return json.loads(choice["message"]["content"]) if choice["finish_reason"] == "stop" else {}


METHODS: dict[str, Callable[[argparse.Namespace, Path], Any]] = {"none": extract, "plain": request_plainly, "recto": extract_with_model}


def main() -> None:
    """Run the comparison with a running server, or with one that it starts."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("recto", help="path of the program")
    parser.add_argument("--endpoint", default="http://127.0.0.1:8430/v1", help="default: that of recto llm local serve")
    parser.add_argument("--model", default="granite-3.3-2b")
    parser.add_argument("--documents", type=Path, default=DOCUMENTS)
    parser.add_argument("--methods", nargs="+", choices=METHODS, default=list(METHODS))
    parser.add_argument("--jobs", type=int, default=1, help="concurrent requests, for a server with several slots")
    parser.add_argument("--server", help="start this llama-server with recto llm local serve, instead of using --endpoint")
    parser.add_argument("--models", help="the folder with the model for --server")
    args = parser.parse_args()
    if not args.server:
        compare(args)
        return
    port = str(choose_port())
    args.endpoint = f"http://127.0.0.1:{port}/v1"
    options = ["--server", args.server, "--port", port, "--threads", "1", *(["--dir", args.models] if args.models else [])]
    with running([args.recto, "llm", "local", "serve", *options], dict(os.environ), args.endpoint + "/models"):
        compare(args)


def compare(args: argparse.Namespace) -> None:
    """Print the score of each method."""
    folders = sorted(schema.parent for schema in args.documents.glob("*/schema.json"))
    means = {}
    for method in args.methods:
        scores = []
        with ThreadPoolExecutor(args.jobs) as pool:
            for folder, returned in zip(folders, pool.map(partial(METHODS[method], args), folders)):
                scores.append(score(json.loads((folder / "expected.json").read_text()), returned))
                print(f"{method:6}{folder.name:12}{scores[-1]:4.0f}  {json.dumps(returned, ensure_ascii=False)}", flush=True)
        means[method] = sum(scores) / len(scores)
    for method, mean in means.items():
        print(f"figure: llm-schemas/{args.model}/{args.documents.name}:{len(folders)}/{method} {mean:.1f}")


if __name__ == "__main__":
    main()
