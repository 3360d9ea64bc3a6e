"""The barcode images of the tests."""

import io
from typing import Any

import zxingcpp
from PIL import Image, ImageOps


def draw(symbology: str, text: str, scale: int, **options: object) -> Any:
    """Return the image of a code with a quiet zone. The scale is in pixels per module."""
    code = zxingcpp.create_barcode(text, zxingcpp.BarcodeFormat[symbology], **options)
    pixels = zxingcpp.write_barcode_to_image(code, scale)
    image = Image.frombytes("L", (pixels.shape[1], pixels.shape[0]), bytes(memoryview(pixels)))
    return ImageOps.expand(image, 3 * scale, 255)


def png(image: Any) -> bytes:
    """Return the image as a black-and-white PNG file."""
    out = io.BytesIO()
    image.convert("1").save(out, "PNG")
    return out.getvalue()


def files() -> dict[str, bytes]:
    """Return the images by file name."""
    return {
        "aztec.png": png(draw("Aztec", "Crédit 48", 5)),
        "code128.png": png(draw("Code128", "(10)4821", 3, gs1=True)),
        "code39.png": png(draw("Code39Ext", "Po-7716", 2)),
        "databar.png": png(draw("DataBarExp", "(10)48213B77", 2, gs1=True)),
        "datamatrix.png": png(draw("DataMatrix", "recto", 5, version=25)),  # Version 25 has 8 by 18 modules.
        "microqr.png": png(draw("MicroQRCode", "4821 RECTO", 2)),
    }
