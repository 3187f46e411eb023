#!/usr/bin/python3
"""Checks that a new built-in function or message does not compile while its implementation is missing.

missing_implementation.py SOURCE BUILD   compiles with copies of headers that declare one more

The test add_port.py checks the same for ports.
"""
import json
import pathlib
import shlex
import subprocess
import sys
import tempfile

ROOT, BUILD = map(pathlib.Path, sys.argv[1:])
# Source, header, a text in the header, its replacement, and a part of the error message.
CASES = [("lang/expression_code.cpp", "lang/builtins.hpp", "enum class BuiltinId {\n",
          "enum class BuiltinId {\n    forgotten,\n", "not handled in switch"),
         ("wire/messages.cpp", "wire/messages.hpp", "using HistoryMessage = std::variant<",
          "struct Forgotten {};\nusing HistoryMessage = std::variant<Forgotten, ", "use of deleted function")]


def compile_with(source, header_name, header_text):
    """Returns the compiler's exit code and messages."""
    row = next(row for row in json.loads((BUILD / "compile_commands.json").read_text())
               if row["file"] == str(ROOT / "src" / source))
    words = shlex.split(row["command"])
    del words[words.index("-o"):words.index("-o") + 2]
    with tempfile.TemporaryDirectory() as folder:
        header = pathlib.Path(folder) / header_name
        header.parent.mkdir()
        header.write_text(header_text)
        first_option = next(i for i, word in enumerate(words) if word.startswith("-"))
        words.insert(first_option, "-I" + folder)
        done = subprocess.run([*words, "-fsyntax-only"], cwd=row["directory"], text=True,
                              capture_output=True)
    return done.returncode, done.stderr


for source, header, old, new, error in CASES:
    text = (ROOT / "src" / header).read_text()
    assert text.count(old) == 1, f"{header} does not contain {old!r}; update this test"
    code, messages = compile_with(source, header, text)
    assert code == 0, messages
    code, messages = compile_with(source, header, text.replace(old, new))
    assert code != 0 and error in messages, (code, messages)
