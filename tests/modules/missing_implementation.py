#!/usr/bin/python3
"""Checks that a function of the contract language without an implementation does not compile.

missing_implementation.py SOURCE BUILD   compiles with a copy of a header that declares one more function

The test add_port.py checks the same for ports.
"""
import json
import pathlib
import shlex
import subprocess
import sys
import tempfile

ROOT, BUILD = map(pathlib.Path, sys.argv[1:])
HEADER, SOURCE = "lang/builtins.hpp", "lang/expression_code.cpp"
ENUM, ADDED = "enum class BuiltinId {\n", "    forgotten,\n"


def compile_with(header_text):
    """Returns the compiler's exit code and messages."""
    row = next(row for row in json.loads((BUILD / "compile_commands.json").read_text())
               if row["file"] == str(ROOT / "src" / SOURCE))
    words = shlex.split(row["command"])
    del words[words.index("-o"):words.index("-o") + 2]
    with tempfile.TemporaryDirectory() as folder:
        header = pathlib.Path(folder) / HEADER
        header.parent.mkdir()
        header.write_text(header_text)
        first_option = next(i for i, word in enumerate(words) if word.startswith("-"))
        words.insert(first_option, "-I" + folder)
        done = subprocess.run([*words, "-fsyntax-only"], cwd=row["directory"], text=True,
                              capture_output=True)
    return done.returncode, done.stderr


text = (ROOT / "src" / HEADER).read_text()
assert text.count(ENUM) == 1, f"{HEADER} does not contain {ENUM!r}; adapt this test"
code, messages = compile_with(text)
assert code == 0, messages
code, messages = compile_with(text.replace(ENUM, ENUM + ADDED))
assert code != 0 and "not handled in switch" in messages, (code, messages)
