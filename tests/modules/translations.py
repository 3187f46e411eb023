"""The German texts are complete: none is a copy of the English one, and each sentence with which a node describes a
contract has a pattern.  The tests in tests/browser also look for English on each German page that they check."""
import pathlib
import re

ROOT = pathlib.Path(__file__).resolve().parents[2]
LITERAL = r'"(?:[^"\\\n]|\\.)*"'
DESCRIBING = [*ROOT.glob("src/language/registers/differences/*_difference.cpp"),
              ROOT / "src/tasks/design/corrections.cpp"]
ENGLISH = re.compile(r"\b(the|is|are|has|of|and|with|for|not|this|you|your|can|must|cannot)\b ", re.IGNORECASE)


def read_code(file):
    return re.sub(r"(?m)^\s*(//|/?\*|#include|import ).*", "", file.read_text())


def list_pieces(file):
    """Returns the texts of a C++ file between its placeholders and the ends of its sentences."""
    joined = re.sub(r'"\s+"', "", read_code(file).replace("'\"'", ""))
    pieces = [piece.strip() for literal in re.findall(LITERAL, joined)
              for piece in re.split(r"\{\w*\}|(?<=\.) ", literal[1:-1])]
    return [piece for piece in pieces if " " in piece and not piece.endswith(";")]


patterns = (ROOT / "web/src/texts/de_sentences.ts").read_text()
pieces = [piece for file in DESCRIBING for piece in list_pieces(file)]
assert len(pieces) > 100, pieces
assert not [piece for piece in pieces if piece not in patterns], [piece for piece in pieces if piece not in patterns]

german = [file for file in ROOT.glob("web/src/**/de*.ts") if re.fullmatch(r"de(_\w+)?", file.stem)]
assert len(german) > 10, german
for file in german:
    code = re.sub(LITERAL + ":", "", read_code(file))  # without the keys
    copied = [text for text in re.findall(LITERAL + "|`[^`]*`", code) if ENGLISH.search(text)]
    assert not copied, (file, copied)
