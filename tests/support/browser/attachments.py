"""Files to attach, and the steps with which a person attaches one on a page."""
import json
import pathlib
import struct
import zlib

from browser.office import Page, find
from harness import FOLDER


def write_file(name: str, content: bytes) -> pathlib.Path:
    (FOLDER / name).write_bytes(content)
    return FOLDER / name


def write_pdf(name: str, text: str = "Calibration report") -> pathlib.Path:
    """Writes a valid PDF with one line of ASCII text."""
    stream = f"BT /F1 24 Tf 72 760 Td ({text}) Tj ET"
    objects = ["<< /Type /Catalog /Pages 2 0 R >>", "<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
               "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 4 0 R "
               "/Resources << /Font << /F1 << /Type /Font /Subtype /Type1 /BaseFont /Helvetica >> >> >> >>",
               f"<< /Length {len(stream)} >>\nstream\n{stream}\nendstream"]
    body, table = "%PDF-1.4\n", "xref\n0 5\n0000000000 65535 f \n"
    for number, content in enumerate(objects, 1):
        table += f"{len(body):010} 00000 n \n"
        body += f"{number} 0 obj\n{content}\nendobj\n"
    end = f"trailer\n<< /Size 5 /Root 1 0 R >>\nstartxref\n{len(body)}\n%%EOF\n"
    return write_file(name, (body + table + end).encode())


def write_png(name: str, side: int = 200) -> pathlib.Path:
    """Writes a square with a gradient."""
    def chunk(kind: bytes, data: bytes) -> bytes:
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))
    rows = b"".join(b"\0" + b"".join(bytes([x * 255 // side, y * 255 // side, 160]) for x in range(side))
                    for y in range(side))
    return write_file(name, b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", struct.pack(">IIBBBBB", side, side, 8, 2, 0, 0, 0)) +
                      chunk(b"IDAT", zlib.compress(rows)) + chunk(b"IEND", b""))


def choose_attachment(page: Page, label: str, path: pathlib.Path) -> None:
    """Chooses a file in the field of the open form.  The field may refuse it."""
    field = page.wait(f"the field {label!r}", find("input[type=file]", label, None) + "?.id")
    page.choose_file(path, f"#{field}")


def attach(page: Page, label: str, path: pathlib.Path) -> None:
    """Returns when the field shows the file.  The page sends it when the form is saved."""
    choose_attachment(page, label, path)
    page.see(path.name, ".file-input")


def drop_attachment(page: Page, label: str, name: str, media_type: str, text: str) -> None:
    page.wait(f"the field {label!r}", f"""((field, name, type, text) => {{
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], name, {{type}}));
      field?.dispatchEvent(new DragEvent("drop", {{dataTransfer, bubbles: true, cancelable: true}}));
      return !!field;
    }})({find("input[type=file]", label, None)}, ...{json.dumps([name, media_type, text])})""")
