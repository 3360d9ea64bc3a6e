"""Time each feature of Recto, and print the figures for lab/floors. lab/benchmarks.md describes the method."""

import argparse
import contextlib
import sys
import tempfile
import time
from pathlib import Path

from . import archive, extraction, images, mailroom, real, uploads
from .generate import pdfs
from .measure import Recto, RowError
from .rows import Report, Setup

GROUPS = {
    "real": real.measure_real_documents,
    "pdf": extraction.measure_pdfs,
    "tables": extraction.measure_tables,
    "markdown": extraction.measure_markdown,
    "containers": extraction.measure_containers,
    "scans": images.measure_scans,
    "pages": images.measure_page_images,
    "stacks": mailroom.measure_stacks,
    "mailroom": mailroom.measure_mailroom,
    "update": uploads.measure_update,
    "cluster": uploads.measure_cluster_uploads,
    "archive": archive.measure_archive,
}


def parse_arguments() -> argparse.Namespace:
    """Return the command line's arguments."""
    parser = argparse.ArgumentParser(prog="speed", description=__doc__)
    for name, description in (("recto", "the binary to measure"), ("previous", "the binary of the last release"), ("data", "the folder of the data sets")):
        parser.add_argument(name, type=lambda path: Path(path).resolve(), help=description)
    parser.add_argument("--only", nargs="+", choices=GROUPS, default=list(GROUPS), help="the groups of rows to measure")
    parser.add_argument("--invoices", type=int, required=True, help="the size of the large archive")
    arguments = parser.parse_args()
    if arguments.invoices < 100:
        parser.error("--invoices must be at least 100")
    return arguments


def main() -> None:
    """Measure the selected groups. A group ends at its first failure, and the run fails after the remaining groups."""
    arguments, report, failures = parse_arguments(), Report(), []
    # /var/tmp is on a disk, whereas /tmp may be in memory.
    with tempfile.TemporaryDirectory(prefix="recto-speed-", dir="/var/tmp") as folder, contextlib.chdir(folder):
        setup = Setup(Recto(arguments.recto), Recto(arguments.previous), arguments.data, arguments.invoices)
        for recto in (setup.recto, setup.previous):
            recto.extract(pdfs.invoice(1), pdfs.scan(1))  # unpacks the engines
        for name in dict.fromkeys(arguments.only):
            print(f"\n==> {name}")
            start = time.monotonic()
            try:
                for row in GROUPS[name](setup):
                    report.add(row)
            except (RowError, LookupError, OSError, ValueError) as error:  # the others come from unexpected output
                failures.append(f"{name} failed: {error!r}")
                print(failures[-1])
            print(f"({time.monotonic() - start:.0f} s)")
    report.print_summary()
    sys.exit("\n".join(failures) or None)


if __name__ == "__main__":
    main()
