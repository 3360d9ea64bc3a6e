"""Prints invoices and receipts of many countries, no two alike, with labels made with them.

    python lab/papers/make.py OUT [SEED] [COUNT]     needs chromium, pillow and numpy

OUT/invoices and OUT/receipts become labelled folders for `recto learning eval`. Every third document goes to folders of the
same names in OUT/aside: read these last, once.
"""
import json
import os
import random
import subprocess
import sys
import tempfile

import age
import lands
from compose import Paper

FONTS = ["Liberation Sans", "Liberation Serif", "Lato", "Open Sans", "Roboto", "EB Garamond", "Carlito", "Caladea", "Cantarell", "DejaVu Sans", "Play"]
TILL = ["Inconsolata", "Liberation Mono", "DejaVu Sans Mono", "Courier Prime", "Hack", "B612 Mono", "Liberation Sans Narrow"]
LOGOS = ["Comfortaa", "Lobster Two", "Quicksand", "Dancing Script", "Vollkorn", "Open Sans", "Liberation Serif"]


def shot(page, out, width, height, fonts):
    """Draws a page at 200 dots an inch."""
    with tempfile.TemporaryDirectory() as d:
        with open(f"{d}/p.html", "w") as f:
            f.write(page)
        env = dict(os.environ)
        if fonts:
            env["FONTCONFIG_FILE"] = fonts
        subprocess.run(["chromium", "--headless", "--no-sandbox", "--disable-gpu", "--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-first-run", "--hide-scrollbars", "--force-device-scale-factor=2",
                        f"--user-data-dir={d}/u", f"--window-size={width},{height}", f"--screenshot={out}", f"file://{d}/p.html"],
                       check=True, env=env, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, timeout=120)


def main():
    out, seed = sys.argv[1], int(sys.argv[2]) if len(sys.argv) > 2 else 1
    count = int(sys.argv[3]) if len(sys.argv) > 3 else 60
    codes, sets = list(lands.LANDS), {}
    for n in range(count):
        r = random.Random(f"{seed}/{n}")
        land, kind = codes[n % len(codes)], ["invoice", "receipt"][(n + n // len(codes)) % 2]
        paper = Paper(r, land, kind, r.choice(TILL if kind == "receipt" and r.random() < .8 else FONTS), r.choice(LOGOS))
        part = f"{out}/{'aside/' if n % 3 == 2 else ''}{kind}s"
        os.makedirs(f"{part}/docs", exist_ok=True)
        name = f"{land.lower()}-{kind}-{n:03d}"
        raw = f"{out}/{name}.png"
        shot(paper.html(), raw, *paper.size(), os.environ.get("PAPER_FONTS"))
        file, manner = age.spoil(r, raw, f"{part}/docs/{name}", kind)
        os.remove(raw)
        sets.setdefault(part, []).append({"id": name, "file": f"docs/{os.path.basename(file)}", "vendor": paper.firm, "type": kind, "land": land, "manner": manner, "fields": paper.labels()})
        print(name, manner, paper.firm, flush=True)
    for part, records in sets.items():
        with open(f"{part}/labels.jsonl", "w") as f:
            f.writelines(json.dumps(x, ensure_ascii=False) + "\n" for x in records)


if __name__ == "__main__":
    main()
