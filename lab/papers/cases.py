"""Makes a labelled folder of the files that were once misread.

    python lab/papers/cases.py CASES OUT

CASES/cases.jsonl names only the values that a file is about, so each record says `"labelled": "partly"`.
"""
import json
import shutil
import sys
from pathlib import Path


def main(cases, out):
    out.mkdir(parents=True, exist_ok=True)
    right = {}
    for line in (cases / "cases.jsonl").read_text(encoding="utf-8").splitlines():
        case = json.loads(line)
        if case["file"] and isinstance(case.get("right"), dict):
            right.setdefault(case["file"], {}).update(case["right"])
    with open(out / "labels.jsonl", "w", encoding="utf-8") as labels:
        for name, values in right.items():
            fields = {field: value for field, value in values.items() if field != "type" and value is not None}
            if fields:
                file = Path(name).name
                shutil.copyfile(cases / name, out / file)
                labels.write(json.dumps({"id": file, "file": file, "labelled": "partly", "fields": fields}, ensure_ascii=False) + "\n")


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]))
