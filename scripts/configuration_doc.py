#!/usr/bin/python3
"""Writes the reference of all settings into docs/CONFIGURATION.md.

configuration_doc.py [PROGRAM]           rewrites the file; the default program is build/release/jotchain
configuration_doc.py [PROGRAM] --check   exit status 1 if the file is out of date
"""
import pathlib
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[1]
DOCUMENT = ROOT / "docs/CONFIGURATION.md"
MARK = "<!-- scripts/configuration_doc.py writes"

program = next((word for word in sys.argv[1:] if word != "--check"), ROOT / "build/release/jotchain")
reference = subprocess.run([program, "config", "reference"], stdout=subprocess.PIPE, text=True, check=True).stdout
present = DOCUMENT.read_text()
wanted = present[:present.index("\n", present.index(MARK))] + "\n\n" + reference
if "--check" not in sys.argv:
    DOCUMENT.write_text(wanted)
elif present != wanted:
    sys.exit(f"docs/CONFIGURATION.md is out of date. Run: scripts/configuration_doc.py {program}")
