#!/usr/bin/python3
"""Copies the version from CMakeLists.txt into the files that npm and pip read.  The changelog must begin with it.

version.py           rewrites the files
version.py --check   exit status 1 if one has another version
"""
import pathlib
import re
import sys

ROOT = pathlib.Path(__file__).resolve().parents[1]
NUMBER = r"\d+\.\d+\.\d+"
# Each file, and the text before its number.  npm and pip install from a git URL, so they cannot wait for a build.
COPIES = {"package.json": '"version": "', "clients/js/package.json": '"version": "',
          "clients/python/pyproject.toml": 'version = "'}

if sys.argv[1:] not in ([], ["--check"]):
    print(__doc__, file=sys.stderr)
    sys.exit(2)
declared = re.search(rf"project\(jotchain VERSION ({NUMBER}) ", (ROOT / "CMakeLists.txt").read_text())
if not declared:
    sys.exit("The version in CMakeLists.txt must have three numbers, such as 1.2.0.")
version = declared[1]
if re.findall(r"^## (.*)", (ROOT / "CHANGELOG.md").read_text(), re.MULTILINE)[:1] != [version]:
    sys.exit(f"CHANGELOG.md does not begin with this version. Add the heading: ## {version}")
for name, before in COPIES.items():
    present = (ROOT / name).read_text()
    wanted, count = re.subn(f"(?<={before}){NUMBER}", version, present, count=1)
    if not count:
        sys.exit(f"{name} has no version.")
    if "--check" not in sys.argv:
        (ROOT / name).write_text(wanted)
    elif present != wanted:
        sys.exit(f"{name} does not have the version {version}. Run: scripts/version.py")
