"""The TextMate grammar has each word that the compiler reserves or its parser looks for, and no word that the compiler
lacks."""
import json
import pathlib
import re

ROOT = pathlib.Path(__file__).resolve().parents[2]
GRAMMAR = ROOT / "clients/textmate/jot.tmLanguage.json"
# These find a word that is compared with a token, and a table of words.
USES = [r'(?:accept\w*\(|expect\(|peek_is\(|(?:token|word)\.text == )("\w+")', r"k(?:Keywords|\w*Verbs)\{(.*?)\}"]


def find_literals(code: str) -> set[str]:
    return set(re.findall(r'"([A-Za-z_]+)"', code))


compiler = "".join(path.read_text() for path in (ROOT / "src/language/lang").rglob("*.cpp")
                   if not path.stem.endswith("_test"))
keywords = find_literals(" ".join(use for pattern in USES for use in re.findall(pattern, compiler, re.S)))
coloured = {word for rule in json.loads(GRAMMAR.read_text())["repository"]["words"]["patterns"]
            for word in re.findall(r"(?<=[(|])\w+", rule["match"])}
assert {"collection", "erase", "unique", "where"} <= keywords, "This test no longer finds the keywords of the parser."
assert keywords <= coloured, f"Add {sorted(keywords - coloured)} to {GRAMMAR}."
unknown = coloured - find_literals(compiler)
assert not unknown, f"Remove {sorted(unknown)} from {GRAMMAR}."
