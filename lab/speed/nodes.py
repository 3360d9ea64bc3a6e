"""Drive running nodes, and measure their CPU time and peak memory."""

import contextlib
import json
import re
import tempfile
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import launch

from .measure import Cost, Recto, RowError, expect, lowest

POLL_SECONDS = 0.2
IDLE_SHARE = 0.1  # of a core; the leader of an idle cluster uses about half of that
TIMEOUT_SECONDS = 1800


def wait_until(what: str, is_reached: Callable[[], bool]) -> None:
    """Poll a condition, and fail the row if it is not reached in time."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not is_reached():
        if time.monotonic() > deadline:
            raise RowError(f"timed out while waiting until {what}")
        time.sleep(POLL_SECONDS)


class Node:
    """A running node, with the key of an admin."""

    def __init__(self, recto: Recto, folder: str, port: int, pid: int) -> None:
        self.recto, self.folder, self.port, self.pid = recto, folder, port, pid
        self.key = self.command("keys", "add", f"speed-{port}", "--role", "admin").output.decode().strip()

    def command(self, *arguments: str | Path) -> Cost:
        """Run a command against the node, and return the cost of that command alone."""
        return self.recto.run(*arguments, "--data", self.folder)

    def request(self, path: str, method: str = "GET", body: bytes | None = None, content_type: str = "application/octet-stream") -> bytes:
        """Return the body of a successful response."""
        headers = {"Authorization": f"Bearer {self.key}", "Content-Type": content_type}
        request = urllib.request.Request(f"http://127.0.0.1:{self.port}{path}", body, headers, method=method)
        try:
            with launch.LOOPBACK.open(request, timeout=TIMEOUT_SECONDS) as response:
                expect("the address of the response", response.url, request.full_url)  # a redirect leads to the sign-in page
                return bytes(response.read())
        except urllib.error.HTTPError as error:
            raise RowError(f"{method} {path}: {error.code} {error.read()[:500]!r}") from None

    def api(self, path: str, method: str = "GET", body: bytes | None = None) -> Any:
        """Return the JSON response of a route below /api/v1."""
        return json.loads(self.request("/api/v1" + path, method, body))

    def count_states(self) -> dict[str, int]:
        """Return the number of documents in each state that occurs."""
        return {state: count for state, count in self.api("/overview")["by_state"].items() if count}

    def upload(self, files: list[Path], query: str = "") -> list[str]:
        """Upload files, wait until they and their parts are processed, and return the IDs of the files."""
        ids = [self.api(f"/documents/{file.name}?wait=5m{query}", "PUT", file.read_bytes())["id"] for file in files]
        self.wait_until_processed()
        return ids

    def wait_until_processed(self) -> None:
        """Wait until no document is queued or being processed. The node is polled only when it is idle, since a response takes CPU time."""
        wait_until("all documents are processed", lambda: self.is_idle() and self.count_states().keys() <= {"done", "review", "failed"})
        expect("failed documents", self.count_states().get("failed", 0), 0)

    def cpu_seconds(self) -> float:
        """Return the CPU time of the node's process so far."""
        return time.clock_gettime((~self.pid << 3) | 2)  # see clock_getcpuclockid(3)

    def is_idle(self) -> bool:
        """Report whether the node uses almost no CPU time during a short period."""
        before = self.cpu_seconds()
        time.sleep(POLL_SECONDS)
        return self.cpu_seconds() - before < IDLE_SHARE * POLL_SECONDS

    def peak_megabytes(self) -> float:
        """Return the peak memory since the last call."""
        status = Path(f"/proc/{self.pid}/status").read_text()
        Path(f"/proc/{self.pid}/clear_refs").write_text("5")
        return int(status.split("VmHWM:")[1].split()[0]) * 1024 / 1e6

    def measure(self, work: Callable[[], object]) -> Cost:
        """Return the cost of work on this node, like measure_cluster."""
        return measure_cluster([self], work)

    def measure_get(self, path: str) -> Cost:
        """Return the lowest cost of a GET request, with its response."""
        wait_until("the node is idle", self.is_idle)
        return lowest(lambda: _measure([self], lambda: Cost(0, output=self.request(path))))


def measure_cluster(nodes: list[Node], work: Callable[[], object]) -> Cost:
    """Return the cost of work on all nodes, with the background work that follows. If work returns the cost of a command, that is added."""

    def wait_until_idle() -> None:
        wait_until("the nodes are idle", lambda: all(node.is_idle() for node in nodes))

    def finish_work() -> object:
        result = work()
        wait_until_idle()
        return result

    wait_until_idle()
    return _measure(nodes, finish_work)


def _measure(nodes: list[Node], work: Callable[[], object]) -> Cost:
    for node in nodes:
        node.peak_megabytes()
    before = sum(node.cpu_seconds() for node in nodes)
    result = work()
    seconds = sum(node.cpu_seconds() for node in nodes) - before
    command = result if isinstance(result, Cost) else Cost(0)
    return Cost(seconds + command.seconds, max(node.peak_megabytes() for node in nodes), command.output)


@contextlib.contextmanager
def running_node(recto: Recto, *flags: str) -> Iterator[Node]:
    """Run an empty node while the context lasts."""
    port = launch.choose_port()
    with (
        tempfile.TemporaryDirectory(dir=Path.cwd()) as folder,
        launch.running_node(str(recto.program), recto.environment | {"RECTO_HOME": folder}, *flags, port=port) as pid,
    ):
        yield Node(recto, folder, port, pid)


@contextlib.contextmanager
def running_cluster(recto: Recto, size: int) -> Iterator[list[Node]]:
    """Run an empty cluster while the context lasts."""
    with contextlib.ExitStack() as stack:
        nodes = [stack.enter_context(running_node(recto))]
        while len(nodes) < size:
            printed = nodes[0].command("nodes", "token", "create").output.decode()
            join, token = (re.findall(rf"--{flag} (\S+)", printed)[0] for flag in ("join", "token"))
            nodes.append(stack.enter_context(running_node(recto, "--name", f"node-{len(nodes) + 1}", "--join", join, "--token", token)))
        if size > 1:
            nodes[0].command("nodes", "--wait", "--min-nodes", str(size))
        yield nodes
