"""Makes a labelled folder of PDF invoices that carry their own data: the data are the labels, the pictures of the pages are to be read.

    python lab/papers/embedded.py RECTO OUT FILE.pdf...     needs poppler's pdfdetach

Then `recto learning eval --type invoice --rasterise OUT`, which leaves text and attachments out. Of files with the same seller and number the
first counts. --known FOLDER (repeated) leaves out what another labelled folder has already.
"""
import argparse
import hashlib
import json
import os
import re
import shutil
import subprocess
import tempfile


def data(recto, pdf, d):
    """Gives the values of the invoice that a PDF carries, as recto reads its XML; none where it carries none."""
    listed = subprocess.run(["pdfdetach", "-list", pdf], capture_output=True).stdout.decode("utf-8", "replace")
    for n, name in re.findall(r"^(\d+): (.*\.xml)$", listed, re.M | re.I):
        xml = f"{d}/{n}.xml"
        subprocess.run(["pdfdetach", "-save", n, "-o", xml, pdf], check=False, capture_output=True)
        if not os.path.exists(xml):
            continue
        said = subprocess.run([recto, "extract", "--json", xml], capture_output=True, text=True).stdout.splitlines()
        if said and (read := json.loads(said[0])).get("type") == "invoice":
            return {f["name"]: f["value"] for f in read["fields"] if f.get("value") and not f.get("rows")}
    return {}


def key(fields):
    return tuple(re.sub(r"\W", "", fields.get(k, "")).lower() for k in ("seller_name", "invoice_number"))


def main():
    p = argparse.ArgumentParser()
    p.add_argument("recto")
    p.add_argument("out")
    p.add_argument("files", nargs="+")
    p.add_argument("--known", action="append", default=[])
    a = p.parse_args()
    seen = set()
    for folder in a.known:
        with open(f"{folder}/labels.jsonl") as f:
            seen |= {key(json.loads(line)["fields"]) for line in f}
    os.makedirs(f"{a.out}/docs", exist_ok=True)
    with open(f"{a.out}/labels.jsonl", "w") as labels:
        for pdf in a.files:
            with tempfile.TemporaryDirectory() as d:
                fields = data(a.recto, pdf, d)
            if not fields.get("invoice_number") or key(fields) in seen:
                continue
            seen.add(key(fields))
            name = hashlib.sha256(pdf.encode()).hexdigest()[:10]
            shutil.copyfile(pdf, f"{a.out}/docs/{name}.pdf")
            labels.write(json.dumps({"id": name, "file": f"docs/{name}.pdf", "vendor": fields.get("seller_name", ""), "source": os.path.basename(pdf), "fields": fields}, ensure_ascii=False) + "\n")


if __name__ == "__main__":
    main()
