"""Measure the CPU time and peak memory of commands."""

import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

# Settings of the user's, such as RECTO_URL or GOGC, must not select another node or change what is measured.
ENVIRONMENT = {name: os.environ[name] for name in ("PATH", "HOME", "LANG") if name in os.environ} | {"OMP_THREAD_LIMIT": "1", "ORT_DISABLE_TELEMETRY": "1"}
EXIT_FAILED, EXIT_DOUBTFUL = 1, 3
MAX_REPEATS, REPEAT_SECONDS = 5, 1.0


class RowError(Exception):
    """A command failed, or its output is not what the row claims."""


def expect(what: str, got: object, want: object) -> None:
    """Fail the row unless got equals want."""
    if got != want:
        raise RowError(f"{what}: got {got!r}, want {want!r}")


@dataclass(frozen=True)
class Cost:
    """The CPU time (user and system) and peak memory of some work, and its output."""

    seconds: float
    megabytes: float = 0
    output: bytes = field(default=b"", repr=False)

    def json_lines(self) -> list[Any]:
        """Return the values in an output of JSON Lines."""
        return [json.loads(line) for line in self.output.splitlines()]


def total(costs: Iterable[Cost]) -> Cost:
    """Return the cost of several steps that ran one after the other."""
    steps = list(costs)
    return Cost(sum(step.seconds for step in steps), max(step.megabytes for step in steps), b"".join(step.output for step in steps))


def lowest(measure: Callable[[], Cost]) -> Cost:
    """Repeat a short measurement, and return the lowest cost. A long measurement runs once."""
    costs = [measure()]
    while len(costs) < MAX_REPEATS and total(costs).seconds < REPEAT_SECONDS:
        costs.append(measure())
    return min(costs, key=lambda cost: cost.seconds)


def run(*command: str | Path, environment: dict[str, str] = ENVIRONMENT, exit_codes: tuple[int, ...] = (0,)) -> Cost:
    """Run a command, and return its cost with that of its children."""
    with tempfile.TemporaryFile() as output, tempfile.TemporaryFile() as log, tempfile.NamedTemporaryFile() as peak:
        # GNU time reports the peak, because a direct child would inherit the peak of this process.
        timed = ["/usr/bin/time", "--format", "%M", "--output", peak.name, *map(str, command)]
        process = subprocess.Popen(timed, stdin=subprocess.DEVNULL, stdout=output, stderr=log, env=environment)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        output.seek(0)
        log.seek(0)
        if process.returncode not in exit_codes:
            raise RowError(f"{' '.join(map(str, command[:8]))} exited with {process.returncode}: {log.read()[-1000:].decode(errors='replace')}")
        return Cost(usage.ru_utime + usage.ru_stime, int(peak.read().split()[-1]) * 1024 / 1e6, output.read())


def run_python(setup: str, statement: str, file: Path) -> Cost:
    """Return the cost of a statement that reads the variable file. Python's start and the setup are not counted."""
    program = f"import sys, time\nfile = sys.argv[1]\n{setup}\nstart = time.process_time()\n{statement}\nprint(time.process_time() - start)"
    cost = run(sys.executable, "-c", program, file)
    return replace(cost, seconds=float(cost.output.split()[-1]))


def run_pdftotext(files: list[Path]) -> Cost:
    """Return the cost of pdftotext, which starts once for each file."""
    return lowest(lambda: total(run("pdftotext", file, "-") for file in files))


class Recto:
    """A binary of Recto. Each has its own cache folder, because two releases would replace each other's engines."""

    def __init__(self, program: Path) -> None:
        self.program = program
        self.environment = ENVIRONMENT | {"XDG_CACHE_HOME": tempfile.mkdtemp(dir=Path.cwd())}
        self.version = self.run("version").output.decode().split()[1]

    def run(self, *arguments: str | Path, exit_codes: tuple[int, ...] = (0,)) -> Cost:
        """Run a command."""
        return run(self.program, *arguments, environment=self.environment, exit_codes=exit_codes)

    def extract(self, *arguments: str | Path) -> Cost:
        """Run recto extract with one worker. A doubtful result is no failure."""
        return self.run("extract", "--workers", "1", *arguments, exit_codes=(0, EXIT_DOUBTFUL))
