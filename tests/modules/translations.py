"""The German texts are complete: none is a copy of the English one, and each sentence with which a node describes a
contract has a translation.  The tests in tests/browser also look for English on each German page that they check."""
import pathlib
import re

ROOT = pathlib.Path(__file__).resolve().parents[2]
LITERAL = r'"(?:[^"\\\n]|\\.)*"'
CODE = r'"([a-z_]+\.[a-z_]+)"'
ENGLISH = re.compile(r"\b(the|is|are|has|of|and|with|for|not|this|you|your|can|must|cannot)\b ", re.IGNORECASE)


def read_code(file):
    return re.sub(r"(?m)^\s*(//|/?\*|#include|import ).*", "", file.read_text())


def list_texts(pattern, code):
    """Returns pairs of a code and its text, which can consist of several literals."""
    return [(name, "".join(literal[1:-1] for literal in re.findall(LITERAL, literals)))
            for name, literals in re.findall(rf"{pattern}((?:[\s+]*{LITERAL})+)", code)]


def list_wordings():
    """Returns each registers::Wording of the node."""
    files = [file for file in ROOT.glob("src/**/*.[ch]pp") if not file.stem.endswith("_test")
             and re.search(r"\b(Wording|make_sentence|ContractDifference)\b", file.read_text())]
    return [wording for file in files for wording in list_texts(rf"\{{\s*{CODE},", read_code(file))]


def find_faults(wordings, translations):
    codes = [code for code, _ in wordings]
    texts = [text for _, text in wordings]
    faults = [f"{code} is stale" for code in translations if code not in codes]
    for code, text in wordings:
        if codes.count(code) > 1 or texts.count(text) > 1:
            faults.append(f"{code} is written twice")
        elif code not in translations:
            faults.append(f"{code} has no translation")
        elif set(re.findall(r"\$\d*|\{\}", translations[code])) != {f"${n + 1}" for n in range(text.count("{}"))}:
            faults.append(f"{code} has wrong placeholders")
    return faults


view = [("view.new", "The view {} is new.")]
assert find_faults(view, {}) == ["view.new has no translation"]
assert find_faults([], {"view.new": "$1"}) == ["view.new is stale"]
assert "view.new is written twice" in find_faults(view * 2, {"view.new": "$1"})
for wrong in "neu", "$2", "$1 $2", "$1 {}":
    assert find_faults(view, {"view.new": wrong}) == ["view.new has wrong placeholders"]

sentences = dict(list_texts(CODE + ":", read_code(ROOT / "web/src/texts/de/sentences.ts")))
assert len(sentences) > 100, sentences
found = find_faults(list_wordings(), sentences)
assert not found, found

german = [file for file in ROOT.glob("web/src/**/de*.ts") if re.fullmatch(r"de(_\w+)?", file.stem)]
german += ROOT.glob("web/src/texts/de/*.ts")
assert len(german) > 10, german
for file in german:
    code = re.sub(LITERAL + ":", "", read_code(file))  # without the keys
    copied = [text for text in re.findall(LITERAL + "|`[^`]*`", code) if ENGLISH.search(text)]
    assert not copied, (file, copied)
