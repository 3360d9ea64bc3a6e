#!/usr/bin/env python3
"""Run a real local model before a mock large one, and count the documents that end locally and the wrong ones among them.

The documents are those of schemas.py, its invoices, and one labelled form. The mock gives the expected values.
"""
import argparse
import json
import os
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

from launch import choose_port, running
from schemas import DOCUMENTS, leaves

FOLDERS = sorted(path.parent for root in (DOCUMENTS, Path(__file__).parent / "testdata") for path in root.glob("*/expected.json"))


class LargeModel(BaseHTTPRequestHandler):
    """Answers every request with the current document's recorded response."""

    response = ""

    def log_message(self, *_: Any) -> None:
        """Log nothing."""

    def do_GET(self) -> None:
        """List the model."""
        self.reply({"data": [{"id": "large"}]})

    def do_POST(self) -> None:
        """Return a chat completion."""
        prompt = self.rfile.read(int(self.headers["Content-Length"]))
        choice = {"finish_reason": "stop", "message": {"role": "assistant", "content": self.response}}
        self.reply({"choices": [choice], "usage": {"prompt_tokens": len(prompt) // 3, "completion_tokens": 100}})

    def reply(self, body: Any) -> None:
        """Send body as JSON."""
        raw = json.dumps(body).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(raw)))
        self.end_headers()
        self.wfile.write(raw)


def extract(args: argparse.Namespace, folder: Path, large: str) -> tuple[list[Any], Any]:
    """Return the steps of the route and the values for the document in folder."""
    schema = folder / "schema.json"
    command = [
        args.recto, "extract", "--json", *(["--schema", str(schema)] if schema.exists() else []), str(folder / "document.txt"),
        "--llm", "lan", "--llm-endpoint", args.endpoint, "--llm-model", args.model, "--llm-timeout", "1h",
        "--llm-then", "compatible", "--llm-endpoint", large, "--llm-model", "large", "--llm-send", "unredacted",
    ]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode not in (0, 3):  # a doubtful result is scored like any other
        sys.exit(f"recto extract failed on {folder.name}: {done.stderr}")
    out = json.loads(done.stdout)
    if schema.exists():
        return out.get("steps", []), out["data"]
    result = out.get("result", out)
    return result.get("steps", []), {field["name"]: field["value"] for field in result["fields"]}


def measure(args: argparse.Namespace) -> None:
    """Print how each document went along the route, and the figures."""
    server = HTTPServer(("127.0.0.1", 0), LargeModel)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    local = wrong = 0
    for folder in FOLDERS:
        expected, recordings = json.loads((folder / "expected.json").read_text()), sorted(folder.glob("claude-*.json"))
        LargeModel.response = json.loads(recordings[-1].read_text())["response"] if recordings else json.dumps({"fields": expected})
        steps, values = extract(args, folder, f"http://127.0.0.1:{server.server_port}/v1")
        got = dict(leaves(values))
        errors = [pointer for pointer, value in leaves(expected) if got.get(pointer) != value]
        if all(step["step"] == 1 for step in steps):
            local, wrong = local + 1, wrong + bool(errors)
        way = ", ".join(f"{step['model']} ({' '.join([step['reason'], *step.get('fields', [])])})" for step in steps)
        print(f"{folder.name:12} {way or 'no model'}; wrong or missing: {errors}", flush=True)
    print(f"figure: llm-route/{args.model}/documents:{len(FOLDERS)}/ended-locally {local}")
    print(f"figure: llm-route/{args.model}/documents:{len(FOLDERS)}/wrong-locally {wrong}")


def main() -> None:
    """Measure with a running server, or with one that it starts."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("recto", help="path of the program")
    parser.add_argument("--endpoint", default="http://127.0.0.1:8430/v1", help="default: that of recto llm local serve")
    parser.add_argument("--model", default="granite-3.3-2b")
    parser.add_argument("--server", help="start this llama-server with recto llm local serve, instead of using --endpoint")
    parser.add_argument("--models", help="the folder with the model for --server")
    args = parser.parse_args()
    if not args.server:
        measure(args)
        return
    port = str(choose_port())
    args.endpoint = f"http://127.0.0.1:{port}/v1"
    options = ["--server", args.server, "--port", port, "--threads", "1", *(["--dir", args.models] if args.models else [])]
    with running([args.recto, "llm", "local", "serve", *options], dict(os.environ), args.endpoint + "/models"):
        measure(args)


if __name__ == "__main__":
    main()
