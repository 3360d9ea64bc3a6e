#!/usr/bin/python3
"""Composes stacks from the real documents in RECTO_DATA, and prints figures for the way in which RECTO splits them.

found: boundaries split alone.  missed: neither split nor proposed.  false: splits inside a document.
single: complete documents of several pages, which should neither be torn nor wait with possible_split.
"""
import argparse
import collections
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import compose
import replay
from PIL import Image, ImageFilter, ImageOps

HERE = Path(__file__).resolve().parent
DPI, A4 = 200, (1654, 2339)


def qpdf(*args: str | Path) -> None:
    subprocess.run(["qpdf", "--no-warn", "--warning-exit-0", "--deterministic-id", *map(str, args)], check=True)


def on_sheet(image: Image.Image, chance: random.Random) -> Image.Image:
    """Returns a page as a feeder delivers it: grey, on A4, shifted, skewed and a little blurred."""
    size = A4[::-1] if image.width > image.height else A4
    sheet = Image.new("L", size, 255)
    sheet.paste(ImageOps.contain(ImageOps.exif_transpose(image).convert("L"), size, Image.BICUBIC))
    shift = (chance.randint(-12, 12), chance.randint(-12, 12))
    return sheet.rotate(chance.uniform(-0.8, 0.8), Image.BILINEAR, translate=shift, fillcolor=255).filter(ImageFilter.GaussianBlur(0.5))


def as_pdf(d: compose.Document, work: Path, scan: bool) -> Path:
    source = Path(os.environ["RECTO_DATA"], d["path"])
    if source.suffix.lower() == ".pdf" and not scan:
        return source
    images = [source]
    if source.suffix.lower() == ".pdf":
        subprocess.run(["pdftoppm", "-q", "-gray", "-cropbox", "-scale-to", str(A4[1]), source, work / f"{d['id']}-page"], check=True)
        images = sorted(work.glob(f"{d['id']}-page-*.pgm"))
    chance, out = random.Random(d["id"]), work / f"{d['id']}-scan.pdf"
    first, *rest = [on_sheet(Image.open(p), chance) for p in images]
    first.save(out, save_all=True, append_images=rest, resolution=DPI, quality=70)
    for p in images:
        if p.suffix == ".pgm":
            p.unlink()
    return out


def read_results(lines: list[str]) -> tuple[dict[str, set[int]], dict[str, set[int]]]:
    """Returns, for each file, the pages at which it was split and those for which a split is proposed."""
    cuts: dict[str, set[int]] = collections.defaultdict(set)
    questions: dict[str, set[int]] = collections.defaultdict(set)
    for result in map(json.loads, lines):
        name = re.findall(r"(?:mixed|run|single)-\d+", result["file"])[0]
        if "pages" not in result:
            sys.exit(f"{name} was not read: {result}")
        part = re.search(r", pages? (\d+)", result["file"])
        start = int(part[1]) if part else 1
        cuts[name] |= {start} - {1}
        questions[name] |= {start + b["page"] - 1 for b in (result.get("split") or {}).get("proposed") or []}
    return cuts, questions


def split_on_node(recto: str, work: Path, approved: list[Path]) -> tuple[dict[str, set[int]], dict[str, set[int]]]:
    """Is like read_results for a node that splits the files in work/in, after the approval of other files."""
    cuts, questions = {}, {}
    with replay.start_node(recto, work / "node") as node:
        for file in approved:
            node.approve(file)
        for file in sorted((work / "in").iterdir()):
            cuts[file.stem], questions[file.stem] = node.split(file)
    return cuts, questions


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("recto")
    parser.add_argument("--scan", action="store_true", help="simulate scans, at about 1 CPU second a page (default: merge the original PDFs)")
    parser.add_argument("--replay", action="store_true", help="approve up to three documents of each layout on a node, and let it split the others")
    parser.add_argument("--only", choices=["mixed", "run", "single"])
    parser.add_argument("--every", type=int, default=1, metavar="N", help="use every Nth file")
    parser.add_argument("--deals", type=int, default=1, help="how often the documents are shuffled into mixed stacks")
    parser.add_argument("-v", action="store_true", help="print each file that is not right")
    args = parser.parse_args()
    listed = compose.read_list(HERE / "documents.tsv")
    approved = replay.choose_approved(listed) if args.replay else []
    files = [f for f in compose.compose([d for d in listed if d not in approved], args.deals) if args.only in (None, f[0])][::args.every]
    with tempfile.TemporaryDirectory() as folder:
        work = Path(folder)
        pdfs: dict[str, Path] = {}
        (work / "in").mkdir()
        for i, (group, documents) in enumerate(files):
            for d in documents:
                pdfs[d["id"]] = pdfs.get(d["id"]) or as_pdf(d, work, args.scan)
            out = work / "in" / f"{group}-{i}.pdf"
            if group == "single":
                out.write_bytes(pdfs[documents[0]["id"]].read_bytes())
            else:
                qpdf("--empty", "--pages", *[a for d in documents for a in (pdfs[d["id"]], "1-z")], "--", out)
        if args.replay:
            cuts, questions = split_on_node(args.recto, work, [as_pdf(d, work, args.scan) for d in approved])
        else:
            done = subprocess.run([args.recto, "extract", "--json", work / "in"], stdout=subprocess.PIPE, text=True, check=False)
            cuts, questions = read_results(done.stdout.splitlines())
    totals: dict[str, compose.Counts] = collections.defaultdict(collections.Counter)
    for i, (group, documents) in enumerate(files):
        name = f"{group}-{i}"
        if name not in cuts:
            sys.exit(f"no result for {name}")
        n = compose.judge(documents, cuts[name], questions[name])
        totals[group].update(n)
        if args.v and n["missed"] + n["false"] + n["questions"]:
            print(name, *(f"{d['id']}:{d['pages']}" for d in documents), "split", sorted(cuts[name]), "asked", sorted(questions[name]))
    kind = ("scanned" if args.scan else "merged") + ("-approved" if args.replay else "")
    for group, n in totals.items():
        print(f"{group}: {n['files']} files with {n['pages']} pages")
        size = n["files"] if group == "single" else n["boundaries"]
        for name in ("torn", "wait") if group == "single" else ("found", "missed", "false", "questions"):
            print(f"figure: stacks/{kind}/{group}:{size}/{name} {n[name]}")


if __name__ == "__main__":
    main()
