"""Start nodes and model servers on loopback, for the scripts in this folder, lab/speed and lab/stacks."""

import contextlib
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from pathlib import Path

LOOPBACK = urllib.request.build_opener(urllib.request.ProxyHandler({}))
START_SECONDS = 600  # a server loads its model before it is ready


def choose_port() -> int:
    """Return a loopback port that is not in use."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return int(listener.getsockname()[1])


def is_ready(url: str) -> bool:
    """Report whether a request for url succeeds."""
    try:
        with LOOPBACK.open(url, timeout=10):
            return True
    except OSError:
        return False


@contextlib.contextmanager
def running(command: list[str], environment: dict[str, str], ready_url: str | None) -> Iterator[int]:
    """Run a server while the context lasts. Yield its process ID once ready_url responds, or at once without that URL."""
    with tempfile.NamedTemporaryFile() as log, subprocess.Popen(command, env=environment, stdout=log, stderr=subprocess.STDOUT) as process:
        try:
            deadline = time.monotonic() + START_SECONDS
            while ready_url and not is_ready(ready_url):
                if process.poll() is not None or time.monotonic() > deadline:
                    sys.exit(f"{command[0]} did not start:\n{Path(log.name).read_text(errors='replace')[-2000:]}")
                time.sleep(0.5)
            yield process.pid
        finally:
            process.terminate()


def running_node(program: str, environment: dict[str, str], *flags: str, port: int = 0) -> contextlib.AbstractContextManager[int]:
    """Run a node in the folder that RECTO_HOME names in environment, like running. Without a port, it uses any free one."""
    address = f"127.0.0.1:{port or choose_port()}"
    return running([program, "up", "--listen", address, "--peer-listen", "127.0.0.1:0", *flags], environment, f"http://{address}/readyz")
