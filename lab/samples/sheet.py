"""A page of text and rules, and its output as a PDF, an image or a simulated scan."""

import io
import random
from dataclasses import dataclass, field
from functools import cache
from typing import Any

from PIL import Image, ImageChops, ImageDraw, ImageFilter, ImageFont
from reportlab import rl_config
from reportlab.lib.utils import ImageReader
from reportlab.pdfbase import pdfmetrics, ttfonts
from reportlab.pdfgen.canvas import Canvas

SANS = "LiberationSans-Regular.ttf"
BOLD = "LiberationSans-Bold.ttf"
MONO = "LiberationMono-Regular.ttf"
MONO_BOLD = "LiberationMono-Bold.ttf"

# An alignment is the share of a text's width that lies left of its x.
LEFT, CENTRE, RIGHT = 0.0, 0.5, 1.0

rl_config.invariant = True  # Omit timestamps: a document's ID is derived from its bytes.
rl_config.useA85 = False


@cache
def load_font(name: str, size: float) -> Any:
    """Return the installed font with this file name."""
    return ImageFont.truetype(name, size, layout_engine=ImageFont.Layout.BASIC)


def measure(text: str, font: str, size: float) -> float:
    """Return the width of the text."""
    return float(load_font(font, 1000).getlength(text)) * size / 1000


@dataclass(frozen=True)
class Text:
    """A run of text that starts at x on the baseline y."""

    x: float
    y: float
    text: str
    size: float
    font: str

    def box(self, dpi: int, start: int, end: int) -> list[int]:
        """Return the left, top, right and bottom edge of a range of characters, in pixels."""
        left, right = (self.x + measure(self.text[:i], self.font, self.size) for i in (start, end))
        return [round(v * dpi / 72) for v in (left, self.y - 0.9 * self.size, right, self.y + 0.25 * self.size)]


@dataclass
class Sheet:
    """A page. Coordinates are in points from the top left corner."""

    width: float = 595
    height: float = 842
    texts: list[Text] = field(default_factory=list)
    rules: list[tuple[float, float, float]] = field(default_factory=list)

    def write(self, x: float, y: float, text: str, size: float = 10, font: str = SANS, align: float = LEFT) -> None:
        """Add one or more lines of text."""
        for i, line in enumerate(text.splitlines()):
            self.texts.append(Text(x - align * measure(line, font, size), y + 1.5 * size * i, line, size, font))

    def rule(self, y: float, margin: float = 57) -> None:
        """Add a horizontal line between the margins."""
        self.rules.append((margin, self.width - margin, y))

    def render(self, dpi: int) -> Any:
        """Return the page as a greyscale image."""
        scale = 2 * dpi / 72  # Drawing at twice the size keeps hinting from changing the widths much.
        image = Image.new("L", (round(self.width * scale), round(self.height * scale)), 255)
        draw = ImageDraw.Draw(image)
        for t in self.texts:
            draw.text((t.x * scale, t.y * scale), t.text, 0, load_font(t.font, t.size * scale), "ls")
        for left, right, y in self.rules:
            draw.line((left * scale, y * scale, right * scale, y * scale), 70, round(0.6 * scale))
        return image.reduce(2)


def text_pdf(sheets: list[Sheet]) -> bytes:
    """Return a PDF with a text layer and embedded fonts."""
    for font in (SANS, BOLD):
        pdfmetrics.registerFont(ttfonts.TTFont(font, load_font(font, 10).path))
    canvas = Canvas(None, (sheets[0].width, sheets[0].height), initialFontName=SANS)
    for sheet in sheets:
        for t in sheet.texts:
            canvas.setFont(t.font, t.size)
            canvas.drawString(t.x, sheet.height - t.y, t.text)
        canvas.setLineWidth(0.5)
        for left, right, y in sheet.rules:
            canvas.line(left, sheet.height - y, right, sheet.height - y)
        canvas.showPage()
    return bytes(canvas.getpdfdata())


def simulate_scan(image: Any, degrees: float) -> Any:
    """Return the image with dust, skew, blur, uneven paper and sensor noise."""
    rng = random.Random(1)
    image = image.copy()
    draw = ImageDraw.Draw(image)
    for _ in range(image.width * image.height // 60000):
        draw.circle((rng.randrange(image.width), rng.randrange(image.height)), rng.uniform(0.3, 1.2), 140)
    image = image.rotate(degrees, Image.Resampling.BICUBIC, fillcolor=205).filter(ImageFilter.GaussianBlur(0.6))
    paper = Image.frombytes("L", (6, 9), bytes(rng.randint(247, 255) for _ in range(54)))
    image = ImageChops.multiply(image, paper.resize(image.size, Image.Resampling.BICUBIC))
    noise = Image.frombytes("L", image.size, rng.randbytes(image.width * image.height))
    return Image.blend(image, noise, 0.04)


def jpeg(image: Any, quality: int = 55) -> bytes:
    """Return the image as a JPEG file."""
    out = io.BytesIO()
    image.save(out, "JPEG", quality=quality, optimize=True)
    return out.getvalue()


def scan_pdf(image: Any, dpi: int, degrees: float) -> bytes:
    """Return a PDF that contains only a simulated scan of the image."""
    size = (image.width * 72 / dpi, image.height * 72 / dpi)
    canvas = Canvas(None, size)
    canvas.setTitle("Simulated scan of an invented document")
    canvas.drawImage(ImageReader(io.BytesIO(jpeg(simulate_scan(image, degrees)))), 0, 0, *size)
    return bytes(canvas.getpdfdata())
