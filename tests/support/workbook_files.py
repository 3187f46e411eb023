"""Writes small and large .xlsx files with shared strings, as spreadsheet programs do."""
import dataclasses
import datetime
import pathlib
import zipfile
from collections.abc import Mapping, Sequence
from xml.sax.saxutils import escape

MAIN = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"'
PACKAGE = "http://schemas.openxmlformats.org/package/2006"
RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"

STYLES = f'<styleSheet {MAIN}><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>'


@dataclasses.dataclass
class Formula:
    text: str  # without "="
    result: float | datetime.date


Cell = str | float | datetime.date | Formula


def write_relations(targets: Sequence[tuple[str, str]]) -> str:
    items = "".join(f'<Relationship Id="r{i}" Type="{RELATIONS}/{kind}" Target="{path}"/>'
                    for i, (kind, path) in enumerate(targets))
    return f'<Relationships xmlns="{PACKAGE}/relationships">{items}</Relationships>'


def write_xlsx(path: pathlib.Path, sheets: Mapping[str, Sequence[str | Sequence[Cell]]],
               drop_downs: Mapping[str, str] | None = None) -> pathlib.Path:
    """A row is a text with semicolons between its cells, or a list of cells.  A drop-down is like
    `{"Tools!B2:B99": "good,worn"}`."""
    strings: dict[str, int] = {}

    def write_cell(address: str, cell: Cell) -> str:
        if isinstance(cell, str):
            return f'<c r="{address}" t="s"><v>{strings.setdefault(cell, len(strings))}</v></c>'
        formula, value = (f"<f>{escape(cell.text)}</f>", cell.result) if isinstance(cell, Formula) else ("", cell)
        if isinstance(value, datetime.date):
            return f'<c r="{address}" s="1">{formula}<v>{(value - datetime.date(1899, 12, 30)).days}</v></c>'
        return f'<c r="{address}">{formula}<v>{value}</v></c>'

    def write_row(number: int, row: str | Sequence[Cell]) -> str:
        cells = "".join(write_cell(f'{chr(ord("A") + column)}{number}', cell)
                        for column, cell in enumerate(row.split(";") if isinstance(row, str) else row) if cell != "")
        return f'<row r="{number}">{cells}</row>'

    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as file:
        file.writestr("[Content_Types].xml", f'<Types xmlns="{PACKAGE}/content-types"/>')
        file.writestr("_rels/.rels", write_relations([("officeDocument", "xl/workbook.xml")]))
        names = "".join(f'<sheet name="{name}" sheetId="{i + 1}" r:id="r{i}"/>' for i, name in enumerate(sheets))
        file.writestr("xl/workbook.xml", f'<workbook {MAIN} xmlns:r="{RELATIONS}"><sheets>{names}</sheets></workbook>')
        parts = [("worksheet", f"sheet{i}.xml") for i in range(len(sheets))]
        file.writestr("xl/_rels/workbook.xml.rels", write_relations([*parts, ("sharedStrings", "strings.xml"),
                                                                     ("styles", "styles.xml")]))
        file.writestr("xl/styles.xml", STYLES)
        for i, (name, rows) in enumerate(sheets.items()):
            lists = "".join(f'<dataValidation type="list" sqref="{place.split("!")[1]}"><formula1>"{escape(values)}"'
                            "</formula1></dataValidation>"
                            for place, values in (drop_downs or {}).items() if place.startswith(name + "!"))
            lists = lists and f"<dataValidations>{lists}</dataValidations>"
            data = "".join(write_row(number, row) for number, row in enumerate(rows, 1))
            file.writestr(f"xl/sheet{i}.xml", f"<worksheet {MAIN}><sheetData>{data}</sheetData>{lists}</worksheet>")
        texts = "".join(f"<si><t>{escape(text)}</t></si>" for text in strings)
        file.writestr("xl/strings.xml", f"<sst {MAIN}>{texts}</sst>")
    return path


def make_wide_sheets(count: int, width: int) -> dict[str, list[str]]:
    """Each sheet has a key, `width` further columns and two rows.  Their order is not that of the alphabet."""
    header = ";".join(["ID", *(f"Measured value ({column})" for column in range(width))])
    return {f"Site {site}": [header, *(f"S{site}{row}" + f";secret of {site}{row}" * width for row in "ab")]
            for site in range(count, 0, -1)}
