#!/usr/bin/env python3
"""Copies the manual and the sample documents of its examples into a new folder, for the packages and the bundle.

The pages of docs/ go to the top of the folder, and the files of EXTRAS keep their paths. Links are adjusted, and a
link to any other file of the checkout becomes plain text. A link to a missing file is an error.

usage: manual.py FOLDER   (in the root of the checkout)
"""

import os
import re
import shutil
import sys
from pathlib import Path

EXTRAS = [
    "CHANGELOG.md",
    "SECURITY.md",
    "embedded/onnx/models/NOTICE",
    "embedded/onnx/models/README.md",
    "node/extract/core/types/models/README.md",
    "packaging/chart/values.yaml",
    "packaging/compose.yml",
    "packaging/compose/*",
    "packaging/keepalived.conf",
    "packaging/monitoring/alerts.yml",
    "packaging/monitoring/dashboard.json",
    "packaging/recto.openvex.json",
    "packaging/samples/README.md",
    "packaging/samples/**/*.jpg",
    "packaging/samples/**/*.json",
    "packaging/samples/**/*.pdf",
    "packaging/tesseract.Dockerfile",
]
LINK = re.compile(r"(!?\[([^\[\]]*)\])\(([^)#:]+)(#[^)]*)?\)")


def adjust_links(page: Path, copies: dict[Path, Path]) -> str:
    """Returns the text of page, with links to the copies of the files that it links to."""

    def adjust(link: re.Match[str]) -> str:
        target = Path(os.path.normpath(page.parent / link[3]))
        if not target.exists():
            sys.exit(f"{page} links to {link[3]}, which does not exist")
        if target not in copies:
            return link[2]
        return f"{link[1]}({os.path.relpath(copies[target], copies[page].parent)}{link[4] or ''})"

    return LINK.sub(adjust, page.read_text(encoding="utf-8"))


def main() -> None:
    folder = Path(sys.argv[1])
    copies = {f: folder / f.relative_to("docs") for f in Path("docs").rglob("*") if f.is_file() and f.suffix != ".go"}
    copies |= {f: folder / f for pattern in EXTRAS for f in Path().glob(pattern)}
    for source, copy in copies.items():
        copy.parent.mkdir(parents=True, exist_ok=True)
        if source.suffix == ".md":
            copy.write_text(adjust_links(source, copies), encoding="utf-8")
        else:
            shutil.copyfile(source, copy)


if __name__ == "__main__":
    main()
