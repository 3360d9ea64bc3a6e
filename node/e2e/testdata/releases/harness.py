"""Runs a released Recto and the fake server that it contacts, and writes the release's archive and backup."""

import contextlib
import gzip
import json
import re
import shutil
import socket
import subprocess
import sys
import tarfile
import tempfile
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

from fixtures import INVOICE_RESPONSE, LEASE, LEASE_RESPONSE, MODEL_SUPPLIER

# The fake model holds back its response about a lease with one of these lines until the line's event is set.
LATE_LINE, WAITING_LINE = "Signed in Kassel", "Signed in Bonn"
RELEASES = {LATE_LINE: threading.Event(), WAITING_LINE: threading.Event()}
REQUEST_IS_HELD = threading.Semaphore(0)
FILED = "filed"  # the destination of the filing, beside the data folder


def model_response(request: dict[str, Any]) -> object:
    """Returns the fake model's response to a request."""
    prompt = json.dumps(request["messages"])
    schema = request.get("response_format", {}).get("json_schema", {}).get("schema", {})
    if "gross_total" in schema.get("required", []) and "467,00" in prompt:  # a release before 0.10.0 requests unverified values
        if "$defs" not in schema:
            return dict.fromkeys(schema["required"], "") | {"gross_total": "467,00"}
        number = re.findall(r"\\n\W*(\d+)[^\\]*467,00", prompt)[0]  # the unnumbered releases also request the line
        return dict.fromkeys(schema["required"]) | {"gross_total": {"line": int(number), "text": "467,00"}}
    for line, release in RELEASES.items():
        if line in prompt:
            REQUEST_IS_HELD.release()
            release.wait()
    if "Berta Brook" in prompt:
        return LEASE_RESPONSE | {"kind": "other"} if LATE_LINE in prompt else LEASE_RESPONSE
    if MODEL_SUPPLIER in prompt:
        return INVOICE_RESPONSE
    if found := re.search(r"(PP-\d+).*?(\d+\.50)", prompt):
        return {"kind": "permit", "fields": {"number": found[1], "fee": float(found[2])}, "passages": [], "further_documents": []}
    return {"fields": {"gross_total": 1487.50}}  # the connection test


class FakeServer(BaseHTTPRequestHandler):
    """FakeServer acts as a language model and as the receiver of webhooks. It refuses withdrawals, and requests for a bucket."""

    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.path == "/webhook":
            self.respond(503 if request["type"] == "document.withdrawn" else 200, {})
            return
        answer = model_response(request)
        self.respond(200, {"choices": [{"message": {"role": "assistant", "content": json.dumps(answer)}, "finish_reason": "stop"}],
                           "usage": {"prompt_tokens": 900, "completion_tokens": 90}})

    def do_GET(self) -> None:
        self.respond(403, {})

    do_HEAD = do_PUT = do_DELETE = do_GET

    def respond(self, status: int, body: object) -> None:
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def log_message(self, *_: object) -> None:
        pass


class Node:
    """Node runs the release on a data folder."""

    def __init__(self, binary: str, data: Path) -> None:
        self.binary, self.data = binary, data
        self.documents: dict[str, str] = {}  # IDs by file name
        api, peer = free_address(), free_address()
        self.url = f"http://{api}"
        # The node runs beside its data folder, where add_filing expects it.
        self.process = subprocess.Popen([binary, "up", "--data", data, "--name", "release", "--listen", api, "--peer-listen", peer, "--log", "warn"],
                                        stdout=subprocess.DEVNULL, cwd=data.parent, executable=Path(shutil.which(binary) or binary).absolute())

    def await_ready(self) -> None:
        while self.process.poll() is None:
            with contextlib.suppress(OSError):
                self.send("/readyz", None, "application/json")
                return
            time.sleep(1)
        sys.exit("the node did not start")

    def is_at_least(self, release: str) -> bool:
        """Reports whether the node is of a numbered release, or of a later release."""
        return [int(part) for part in re.findall(r"\d+", version_of(self.binary))[:3]] >= [int(part) for part in release.split(".")]

    def run(self, *args: str, stdin: bytes = b"") -> Any:
        """Runs a command, and returns the first JSON value that it prints."""
        done = subprocess.run([self.binary, *args, "--data", self.data, "--json"], input=stdin, capture_output=True, check=False)
        if not done.stdout:
            sys.exit(f"recto {' '.join(args)}: {done.stderr.decode()}")
        return json.JSONDecoder().raw_decode(done.stdout.decode())[0]

    def request(self, path: str, body: object = None, method: str | None = None) -> bytes:
        """Sends a request to the API. Without a method, it is a GET request, or a POST request if there is a body."""
        return self.send(f"/api/v1/{path}", None if body is None else json.dumps(body).encode(), "application/json", method)

    def send(self, path: str, body: bytes | None, content_type: str, method: str | None = None) -> bytes:
        key = json.loads((self.data / "local.json").read_text())["key"]
        request = urllib.request.Request(self.url + path, body, {"Authorization": "Bearer " + key, "Content-Type": content_type}, method=method)
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
                return bytes(response.read())
        except urllib.error.HTTPError as error:
            raise OSError(f"{path}: {error.read().decode()}") from None

    def submit(self, name: str, content: bytes, *flags: str) -> str:
        """Uploads a document and returns its ID. The name starts with the state in which the document must end."""
        self.documents[name] = self.run("submit", "-", "--name", name, "--wait", *flags, stdin=content)["id"]
        return self.documents[name]

    def submit_held(self, name: str, line: str) -> str:
        """Uploads a lease with a line of RELEASES, and returns its ID once the fake model has received the request."""
        self.documents[name] = self.run("submit", "-", "--name", name, "--type", "lease", stdin=f"{LEASE}\n{line}\n".encode())["id"]
        if not REQUEST_IS_HELD.acquire(timeout=120):
            sys.exit(f"{name} was not sent to the model")
        return self.documents[name]

    def await_record(self, document: str, is_ready: Callable[[Any], bool]) -> Any:
        """Returns the record of a document once is_ready is true for it."""
        for _ in range(120):
            if is_ready(record := json.loads(self.request(f"documents/{document}"))):
                return record
            time.sleep(1)
        sys.exit(f"{record['name']} stays in the state {record['state']}")


def free_address() -> str:
    with socket.socket() as s:
        s.bind(("127.0.0.1", 0))
        return f"127.0.0.1:{s.getsockname()[1]}"


@contextlib.contextmanager
def running(binary: str, data: Path) -> Iterator[Node]:
    """Runs a node until the block ends."""
    node = Node(binary, data)
    try:
        node.await_ready()
        yield node
    finally:
        node.process.terminate()
        node.process.wait()


def start_fake_server() -> str:
    """Starts a FakeServer, and returns its URL."""
    server = ThreadingHTTPServer(("127.0.0.1", 0), FakeServer)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}"


def version_of(binary: str) -> str:
    """Returns the version of a release, or its commit if it is unnumbered."""
    return subprocess.check_output([binary, "version"], text=True).split()[1]


def archive_of(binary: str) -> Path:
    return Path(__file__).with_name(f"{version_of(binary)}.tar.gz")


def refuse_existing(target: Path) -> None:
    if target.exists():
        sys.exit(f"{target} exists, and what a release has written is never replaced")


def select(response: Any, members: tuple[str, ...]) -> object:
    """Returns the named members of an object, or of each object in a list."""
    if isinstance(response, list):
        return [select(item, members) for item in response]
    return {name: response[name] for name in members}


def without_owner(member: tarfile.TarInfo) -> tarfile.TarInfo:
    member.uid, member.gid, member.uname, member.gname = 0, 0, "", ""
    return member


def write_archive(target: Path, folder: Path, unseen: dict[str, bytes]) -> None:
    """Packs the data of a stopped node, its manifest, documents that the node has not seen, and the files that it has filed."""
    shutil.rmtree(folder / "data/engines")  # large, and unpacked from the binary at each start
    for name, content in unseen.items():
        (folder / name).write_bytes(content)
    with gzip.GzipFile(target, "wb", mtime=0) as packed, tarfile.open(fileobj=packed, mode="w") as archive:
        for name in ("data", "manifest.json", *unseen, *(path.name for path in folder.glob(FILED))):
            archive.add(folder / name, name, filter=without_owner)


def write_backup(binary: str) -> None:
    """Lets a release back up a copy of its recorded data folder, and stores that backup compressed."""
    archive = archive_of(binary)
    target = archive.parent / "backups" / archive.name
    refuse_existing(target)
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["tar", "-xzof", archive, "-C", folder], check=True)
        with running(binary, Path(folder, "data")) as node:
            target.write_bytes(gzip.compress(node.request("backup", method="POST"), mtime=0))
