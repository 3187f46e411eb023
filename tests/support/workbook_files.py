"""Writes small and large .xlsx files with shared strings, as spreadsheet programs do."""
import pathlib
import zipfile
from collections.abc import Mapping, Sequence
from xml.sax.saxutils import escape

MAIN = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"'
PACKAGE = "http://schemas.openxmlformats.org/package/2006"
RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"


def write_relations(targets: Sequence[tuple[str, str]]) -> str:
    items = "".join(f'<Relationship Id="r{i}" Type="{RELATIONS}/{kind}" Target="{path}"/>'
                    for i, (kind, path) in enumerate(targets))
    return f'<Relationships xmlns="{PACKAGE}/relationships">{items}</Relationships>'


def write_xlsx(path: pathlib.Path, sheets: Mapping[str, Sequence[str]]) -> pathlib.Path:
    """A row is a text with semicolons between its cells."""
    strings: dict[str, int] = {}

    def write_row(number: int, row: str) -> str:
        cells = "".join(f'<c r="{chr(ord("A") + column)}{number}" t="s">'
                        f'<v>{strings.setdefault(cell, len(strings))}</v></c>'
                        for column, cell in enumerate(row.split(";")) if cell)
        return f'<row r="{number}">{cells}</row>'

    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as file:
        file.writestr("[Content_Types].xml", f'<Types xmlns="{PACKAGE}/content-types"/>')
        file.writestr("_rels/.rels", write_relations([("officeDocument", "xl/workbook.xml")]))
        names = "".join(f'<sheet name="{name}" sheetId="{i + 1}" r:id="r{i}"/>' for i, name in enumerate(sheets))
        file.writestr("xl/workbook.xml", f'<workbook {MAIN} xmlns:r="{RELATIONS}"><sheets>{names}</sheets></workbook>')
        parts = [("worksheet", f"sheet{i}.xml") for i in range(len(sheets))]
        file.writestr("xl/_rels/workbook.xml.rels", write_relations([*parts, ("sharedStrings", "strings.xml")]))
        for i, rows in enumerate(sheets.values()):
            data = "".join(write_row(number, row) for number, row in enumerate(rows, 1))
            file.writestr(f"xl/sheet{i}.xml", f"<worksheet {MAIN}><sheetData>{data}</sheetData></worksheet>")
        texts = "".join(f"<si><t>{escape(text)}</t></si>" for text in strings)
        file.writestr("xl/strings.xml", f"<sst {MAIN}>{texts}</sst>")
    return path
