"""Compares Recto's searchable PDFs with those of OCRmyPDF, and measures Recto's memory for long scans.

Usage: compare.py RECTO DATA [compare] [memory]. DATA is the folder of the labelled data sets.
"""

import collections
import json
import os
import pathlib
import subprocess
import sys
import tempfile

import img2pdf
from PIL import Image

EACH = 10  # scans in each format
DPI = 200  # for scans that state no resolution, which OCRmyPDF requires


def run(command: list[str], output: pathlib.Path) -> None:
    """Runs a command, and exits if it fails."""
    with output.open("wb") as out:
        process = subprocess.run(command, stdout=out, stderr=subprocess.PIPE, env={**os.environ, "OMP_THREAD_LIMIT": "1"}, check=False)
    if process.returncode != 0:
        sys.exit(f"{command} failed: {process.stderr.decode()}")


def prepare_scans(data: pathlib.Path, folder: pathlib.Path) -> dict[pathlib.Path, str]:
    """Returns scans with their transcripts: receipts in JPEG and in PDF, and forms in TIFF."""
    scans = {}
    receipts = [p for p in sorted(data.glob("sroie/docs/*.jpg")) if (data / "sroie/boxes" / f"{p.stem}.txt").exists()]
    for i, path in enumerate(receipts[:: len(receipts) // (2 * EACH)][: 2 * EACH]):
        lines = (data / "sroie/boxes" / f"{path.stem}.txt").read_text(errors="replace").splitlines()
        if i % 2:
            wrapped = img2pdf.convert(str(path), layout_fun=img2pdf.get_fixed_dpi_layout_fun((DPI, DPI)))
            path = folder / f"{path.stem}.pdf"
            path.write_bytes(wrapped)
        scans[path] = " ".join(line.split(",", 8)[-1] for line in lines)
    for path in sorted(data.glob("funsd/docs/*.png"))[:EACH]:
        form = json.loads((data / "funsd/boxes" / f"{path.stem}.json").read_text())["form"]
        tiff = folder / f"{path.stem}.tif"
        Image.open(path).convert("L").save(tiff, compression="tiff_lzw", dpi=(100, 100))
        scans[tiff] = " ".join(word["text"] for entry in form for word in entry["words"])
    return scans


def count_errors(pdf: pathlib.Path, truth: str) -> int:
    """Returns the word errors of a text layer, regardless of order and case. A wrong word counts once."""
    text = subprocess.run(["pdftotext", "-raw", pdf, "-"], capture_output=True, text=True, check=True).stdout
    got, want = collections.Counter(text.upper().split()), collections.Counter(truth.upper().split())
    return max((want - got).total(), (got - want).total())


def compare(recto: str, data: pathlib.Path, folder: pathlib.Path) -> None:
    """Prints the word errors and the size for both programs."""
    scans, output = prepare_scans(data, folder), folder / "output.pdf"
    totals: dict[str, collections.defaultdict[str, float]] = {name: collections.defaultdict(float) for name in ("Recto", "OCRmyPDF")}
    for path, truth in scans.items():
        resolution = ["--image-dpi", str(DPI)] if path.suffix == ".jpg" else []
        for name, command in (
            ("Recto", [recto, "extract", "--format", "pdf", str(path)]),
            ("OCRmyPDF", ["ocrmypdf", "--quiet", "--output-type", "pdfa-2", *resolution, str(path), "-"]),
        ):
            run(command, output)
            errors = count_errors(output, truth)
            print(f"{path.name} {name}: {errors} errors in {len(truth.split())} words, {output.stat().st_size} bytes", flush=True)
            totals[name]["word errors"] += errors
            totals[name]["KB"] += output.stat().st_size / 1000
            totals[name]["files above 1.2 times the original plus 50 KB"] += output.stat().st_size > 1.2 * path.stat().st_size + 50_000
    words, size = sum(len(truth.split()) for truth in scans.values()), sum(path.stat().st_size for path in scans)
    print(f"{len(scans)} scans, {words} words, {size / 1000:.0f} KB")
    for name, figures in totals.items():
        print(f"{name}: " + ", ".join(f"{value:.0f} {unit}" for unit, value in figures.items()), flush=True)
    print(f"figure: searchable/scans:{len(scans)}/word-errors {totals['Recto']['word errors']:.0f}")


def measure_memory(recto: str, data: pathlib.Path, folder: pathlib.Path) -> None:
    """Prints the peak memory for 20 and 200 pages. Each page is the head of another receipt, to keep OCR short."""
    pages = []
    for i, path in enumerate(sorted(data.glob("sroie/docs/*.jpg"))[:200]):
        receipt = Image.open(path).convert("RGB")
        pages.append(folder / f"page{i}.jpg")
        receipt.crop((0, 0, receipt.width, receipt.width * 2 // 5)).resize((800, 320)).save(pages[-1], quality=100, subsampling=0, dpi=(DPI, DPI))
    for count in (20, 200):
        scan, output = folder / "long.pdf", folder / "output.pdf"
        scan.write_bytes(img2pdf.convert([str(page) for page in pages[:count]]))
        report = folder / "peak.txt"  # from GNU time, because a direct child would inherit this process's peak
        run(["/usr/bin/time", "--format", "%M", "--output", str(report), recto, "extract", "--format", "pdf", str(scan)], output)
        peak = int(report.read_text()) * 1024 / 1e6
        print(f"{count} pages: original {scan.stat().st_size / 1e6:.1f} MB, output {output.stat().st_size / 1e6:.1f} MB, peak {peak:.0f} MB", flush=True)


def main() -> None:
    """Runs the parts that the command line names, or both."""
    recto, data, *parts = sys.argv[1:]
    with tempfile.TemporaryDirectory() as folder:
        for part in parts or ["compare", "memory"]:
            {"compare": compare, "memory": measure_memory}[part](recto, pathlib.Path(data), pathlib.Path(folder))


if __name__ == "__main__":
    main()
