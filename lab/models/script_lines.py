#!/usr/bin/env python3
"""Renders the training lines of the script head, and stores the recogniser's features for them.

    lab/models/.venv/bin/python lab/models/script_lines.py COUNT SEED

The words come from the translations in /usr/share/locale. The fonts are those of script_packages.txt, unpacked into
.work/script-fonts, and Noto. Each step of the recogniser gets two labels: the script of the word at that position, and
the Greek or Cyrillic capital there if it does not look like a Latin one.
"""
# render.py and truth.py have no annotations.
# mypy: allow-untyped-calls
import gettext
import glob
import pickle
import random
import string
import sys
import unicodedata
from collections.abc import Iterator

import cv2
import numpy as np
import onnx
import onnxruntime
import render
import truth
from fontTools.ttLib import TTFont
from PIL import Image, ImageDraw

RECOGNISER = truth.ROOT / "embedded" / "onnx" / "models" / "rec.onnx"
FEATURES = "Add.125_QuantizeLinear_Output"  # 1×192×2×(W/4)

# node/extract/read/ocr/head.go lists the same classes in the same order. Digits, punctuation and paper count as Latin.
CLASSES = ["Latin", "Han", "Greek", "Cyrillic", "Hangul", "Thai", "Hebrew", "Arabic", "Vietnamese", "Other", "ArabicDigits", "UpsideDown"]
CAPITALS = "ΓΔΘΛΞΠΣΦΨΩБДЖИЙЦЧШЩЪЫЬЭЮЯЛ"
SAME_SHAPE = {"Г": "Γ", "П": "Π", "Ф": "Φ"}
IGNORED = -100

Font = tuple[str, frozenset[str]]  # the path and the characters
Labelled = tuple[np.ndarray, np.ndarray]  # an image and the labels of its columns

# script: share of the lines, locales, prefixes of the Unicode names of its letters
SCRIPTS = {
    "Latin": (15, "de fr es pt pl cs ro tr lv lt hu sv hr is en_GB id", ("LATIN",)),
    "Han": (9, "zh_CN zh_TW ja", ("CJK", "HIRAGANA", "KATAKANA")),
    "Greek": (14, "el", ("GREEK",)),
    "Cyrillic": (16, "ru bg uk sr", ("CYRILLIC",)),
    "Hangul": (7, "ko", ("HANGUL",)),
    "Thai": (7, "th", ("THAI",)),
    "Hebrew": (7, "he", ("HEBREW",)),
    "Arabic": (9, "ar fa", ("ARABIC",)),
    "Vietnamese": (8, "vi", ("LATIN",)),
    "Other": (10, "hi hi ka ta hy bn te kn ml gu km si",
              ("DEVANAGARI", "GEORGIAN", "TAMIL", "ARMENIAN", "BENGALI", "TELUGU", "KANNADA", "MALAYALAM", "GUJARATI", "KHMER", "SINHALA")),
}
ALPHABETS = {"Latin": string.ascii_uppercase, "Greek": "ΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡΣΤΥΦΧΨΩ", "Cyrillic": "АБВГДЕЖЗИЙКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯ"}
LOOKALIKES = set("ΑΒΕΖΗΙΚΜΝΟΡΤΥΧονАВЕЗКМНОРСТУХІЈЅаеорсухіјѕ")
TEST_FONTS = ("DejaVu", "Liberation", "Garuda", "Naskh", "Nanum", "IPA", "wqy")  # of the test documents, so never trained on
UNFIT = render.UNFIT + ("Nastaliq", "Rashi", "Thin", "Hairline", "_sample", "upper", "csur", "Pilgi", "KtavYad", "Stam", "Colored")


def vocabulary(locale: str, prefixes: tuple[str, ...]) -> list[str]:
    """Returns the words of a locale's translations that consist of letters of the script."""
    found: set[str] = set()
    for path in sorted(glob.glob(f"/usr/share/locale/{locale}/LC_MESSAGES/*.mo")):
        if "iso_639" in path or "iso_3166-2" in path or "iso_3166_2" in path:  # names in foreign spellings
            continue
        try:
            with open(path, "rb") as f:
                found.update(w for text in gettext.GNUTranslations(f)._catalog.values() for w in text.split())  # type: ignore[attr-defined]
        except (OSError, ValueError, IndexError, LookupError):
            continue
    return sorted(w for w in found if len(w) <= 16 and all(unicodedata.name(c, "").startswith(prefixes) for c in w))


def load_fonts() -> list[Font]:
    """Returns the path and the characters of each font."""
    paths = glob.glob(f"{truth.WORK}/script-fonts/**/*.[to]t[fc]", recursive=True)
    paths += glob.glob("/usr/share/fonts/*/noto/*.tt[fc]") + glob.glob("/usr/share/fonts/opentype/urw-base35/*.otf")
    fit = [p for p in sorted(paths) if not any(u in p.rsplit("/", 1)[1] for u in TEST_FONTS + UNFIT + ("StandardSym",))]
    fit = [p for i, p in enumerate(fit) if "Italic" not in p and "Oblique" not in p or i % 4 == 0]
    return [(p, frozenset(map(chr, TTFont(p, lazy=True, fontNumber=0).getBestCmap() or {}))) for p in fit]


def label(word: str, script: str) -> int:
    """Returns the class of a word of the script's vocabulary."""
    if script == "Vietnamese" and not any("\u1ea0" <= c <= "\u1ef9" or c in "ơưƠƯ" for c in word):
        return 0 if word.isascii() else IGNORED
    if all(c in LOOKALIKES or c.isascii() for c in word):
        return IGNORED if any(c in LOOKALIKES for c in word) else 0
    return CLASSES.index(script)


class Lines(render.Lines):
    """Lines mixes words of one script with numbers, identifiers and Latin words."""

    def __init__(self, seed: int) -> None:
        self.r, self.np, self.loaded = random.Random(seed), np.random.default_rng(seed), {}
        self.fonts = load_fonts()
        self.words = {l: vocabulary(l, prefixes) for _, locales, prefixes in SCRIPTS.values() for l in locales.split()}
        self.latin = [f for f in self.fonts if render.NEEDED <= f[1]]

    def number(self) -> str:
        r = self.r
        amount = f"{r.uniform(0, 10 ** r.randint(1, 5)):,.2f}"
        return r.choice([amount, amount.translate(str.maketrans(",.", ".,")), str(r.randrange(10 ** r.randint(1, 11))), f"{r.randint(1, 25)}%",
                         r.choice("./-").join([f"{r.randint(1, 28):02}", f"{r.randint(1, 12):02}", str(r.randint(2000, 2040))])])

    def token(self, script: str, locale: str, upper: bool) -> tuple[str, int]:
        """Returns a word and its class."""
        r, k = self.r, self.r.random()
        if script == "Arabic" and k < 0.3:
            digits = r.choice(["٠١٢٣٤٥٦٧٨٩٫٬"] * 3 + ["٠١٢٣٤٥٦٧٨٩.,", "۰۱۲۳۴۵۶۷۸۹٫٬"])
            return self.number().translate(str.maketrans("0123456789.,", digits)), CLASSES.index("ArabicDigits")
        if k > 0.85:
            return r.choice([self.number()] * 6 + [r.choice("€$£¥#№*-=/|&@") * r.choice([1, 1, 1, 6]), "$" + self.number()]), 0
        if k > (0.62 if script in ALPHABETS else 0.81):
            own = script if script in ALPHABETS and r.random() < 0.85 else "Latin"
            word = "".join(r.choices(ALPHABETS[own], k=r.randint(1, 4))) + r.choice(["-", "-", "/", ""]) + f"{r.randrange(10000):0{r.randint(1, 5)}}"
            return word, label(word, own)
        if k < 0.08:
            script, locale = "Latin", "en_GB"
        word = r.choice(self.words[locale])
        word = word[:r.randint(1, 9)] if script == "Han" else word
        if upper and locale != "ka":
            word = word.upper()
            word = unicodedata.normalize("NFC", unicodedata.normalize("NFD", word).replace("\u0301", "")) if script == "Greek" else word
        elif r.random() < 0.3:
            word = word.capitalize()
        return word + r.choice([""] * 8 + [":", ",", "."]), label(word, script)

    def __call__(self) -> Labelled:
        """Returns a strip, and the two labels of each of its columns."""
        r = self.r
        script = r.choices(list(SCRIPTS), [s[0] for s in SCRIPTS.values()])[0]
        locale, upper = r.choice([l for l in SCRIPTS[script][1].split() if self.words[l]]), r.random() < 0.3
        tokens = [self.token(script, locale, upper) for _ in range(r.choice([1, 1, 2, 2, 3, 3, 4]))]
        needed = {c for word, _ in tokens for c in word if not c.isascii()} or {"a"}
        fonts = [f for f in self.fonts if needed <= f[1]]
        if not fonts:
            return self()
        clean, size = r.random() < 0.3, r.choice([18, 20, 22, 24, 26, 28, 32, 40])
        ink, labels = self.compose(tokens, r.choice(fonts), size, script == "Han")
        at = np.argwhere(ink > 0.3)
        if len(at) == 0:
            return self()
        spoilt, state = ink if clean or r.random() < 0.3 else self.spoil(ink, size), r.getstate()
        ramp = np.broadcast_to(np.arange(ink.shape[1], dtype=np.float32), ink.shape).copy()
        source = self.strip(ramp, at.min(0), at.max(0) + 1, size, clean)[24].astype(int)
        r.setstate(state)  # so that the text gets the same transformation as the ramp
        strip = self.strip(spoilt, at.min(0), at.max(0) + 1, size, clean)
        return self.sheet(strip) if clean else self.paper(strip), labels[:, source]

    def compose(self, tokens: list[tuple[str, int]], main: Font, size: int, unspaced: bool) -> Labelled:
        """Draws the tokens side by side, and returns their coverage and the labels of its columns."""
        image, labels, x = Image.new("L", (70 * size, 4 * size), 0), np.zeros((2, 70 * size), np.int8), float(size)
        fallback, draw = self.r.choice(self.latin), ImageDraw.Draw(image)
        for word, cls in tokens:
            path, has = main if set(word.rstrip(":,.")) <= main[1] else fallback
            word, font = "".join(c for c in word if c in has), self.font(path, size)
            draw.text((x, 2.5 * size), word, fill=255, font=font, anchor="ls")
            width = font.getlength(word)
            labels[0, int(x):int(x + width) + 1] = cls
            if any(c.isdigit() for c in word) and CLASSES[max(cls, 0)] in ("Greek", "Cyrillic"):  # an identifier: its digits are no letters
                labels[0, int(x + font.getlength(word.rstrip("0123456789-/"))):int(x + width) + 1] = 0
            for i, c in enumerate(word):
                if (c := SAME_SHAPE.get(c, c)) in CAPITALS:
                    left, right = x + font.getlength(word[:i]), x + font.getlength(word[:i + 1])
                    labels[1, round(0.8 * left + 0.2 * right):round(0.2 * left + 0.8 * right)] = 1 + CAPITALS.index(c)
            x += width + size * self.r.uniform(0.05 if unspaced else 0.22, 0.55)
        return np.asarray(image, np.float32)[:, :int(x) + size] / 255, labels


def receipt_lines(r: random.Random) -> Iterator[Labelled]:
    """Yields real Latin lines, from the SROIE receipts of the training vendors."""
    rows = [row for row in truth.labels("sroie") if truth.fold(row["vendor"]) not in truth.HELD]
    while True:
        row = r.choice(rows)
        page = cv2.imread(str(truth.DATA / "sroie" / row["file"]))
        for line in r.choices((truth.DATA / "sroie" / row["boxes"]).read_text(errors="replace").split("\n")[:-1], k=14):
            x0, y0, _, _, x1, y1 = map(int, line.split(",")[:6])
            pad = int((y1 - y0) * r.uniform(0.05, 0.25))
            crop = page[max(0, y0 - pad):y1 + pad, max(0, x0 - pad):x1 + pad]
            if crop.size:
                width = max(16, min(1200, 48 * crop.shape[1] // crop.shape[0] // 8 * 8))
                yield cv2.resize(crop, (width, 48), interpolation=cv2.INTER_AREA)[:, :400], np.zeros((2, min(width, 400)), np.int8)


def snug(strip: np.ndarray) -> np.ndarray:
    """Returns the rows that the recogniser sees, approximately as node/extract/read/ocr/band.go selects them."""
    _, ink = cv2.threshold(cv2.cvtColor(strip, cv2.COLOR_BGR2GRAY), 0, 1, cv2.THRESH_BINARY_INV + cv2.THRESH_OTSU)
    rows = np.flatnonzero((ink if ink.mean() <= 0.5 else 1 - ink).sum(1) >= 2)
    top, bottom = (max(0, rows[0] - 1), min(48, rows[-1] + 2)) if len(rows) else (0, 48)
    if bottom - top < 32:
        top = max(0, min(16, round((top + bottom - 32) / 2)))
        bottom = top + 32
    return cv2.resize(strip[top:bottom], (strip.shape[1], 32)).transpose(2, 0, 1)[None].astype(np.float32) / 127.5 - 1


def main(count: int, seed: int) -> None:
    cv2.setNumThreads(1)
    model = onnx.load(RECOGNISER)
    model.graph.output.append(onnx.helper.make_tensor_value_info(FEATURES, onnx.TensorProto.UINT8, [1, 192, 2, "w"]))
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = 1
    backbone = onnx.utils.Extractor(model).extract_model(["x"], [FEATURES])
    session = onnxruntime.InferenceSession(backbone.SerializeToString(), options)
    lines, out = Lines(seed), []
    receipts = receipt_lines(lines.r)
    for _ in range(count):
        strip, labels = next(receipts) if lines.r.random() < 0.1 else lines()
        strip, labels = strip[:, :480], labels[:, :480]
        if lines.r.random() < 0.12:  # upside down: digits and Latin letters do not count, because many of them are symmetric
            strip, labels = strip[::-1, ::-1].copy(), labels[:, ::-1].copy()
            labels[0], labels[1] = np.where(labels[0] > 0, CLASSES.index("UpsideDown"), labels[0]), IGNORED
        out.append((session.run(None, {"x": snug(strip)})[0][0], labels[:, 4::8].copy()))
    (truth.WORK / f"script-lines-{seed}.pickle").write_bytes(pickle.dumps(out))


if __name__ == "__main__":
    main(int(sys.argv[1]), int(sys.argv[2]))
