#!/usr/bin/python3
"""faults_tested.py ROOT: checks that a C++ test mentions `Fault::NAME` for every rule in src/base/fault.cpp."""
import pathlib
import re
import sys

root = pathlib.Path(sys.argv[1])
source = (root / "src/base/fault.cpp").read_text()
names = re.findall(r'RULE\(\s*(\w+),\s*"\d\.\d\d"', source)
tests = "".join(p.read_text() for pattern in ("src/*/*_test.cpp", "tests/**/*.cpp") for p in root.glob(pattern))
untested = [name for name in names if not re.search(rf"\bFault::{name}\b", tests)]
print(f"{len(names)} rules, {len(names) - len(untested)} tested")
for name in untested:
    print(f"no test for {name}")
sys.exit(bool(untested) or not names)
