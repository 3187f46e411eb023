#!/usr/bin/python3
"""Checks that the lists outside the C++ code name every action of the protocol.

actions_listed.py SOURCE
"""
import pathlib
import re
import sys

ROOT = pathlib.Path(sys.argv[1])
# Each file, with an expression that matches its list.
LISTS = {"clients/js/src/actions.js": r"isProtocolAction = .*?\]",
         "clients/python/jotchain/transactions.py": r"PROTOCOL_ACTIONS = \{.*?\}",
         "tests/functional/api/api_dry_run.py": r"for name, \*members in .*?\)\):",
         "docs/SPEC.md": r"\n## 5\b.*?\n## 6\b"}

actions = set(re.findall(r'ProtocolAction\{"(\w+)"', (ROOT / "src/protocol/ledger/actions.cpp").read_text()))
assert "set_roles" in actions, actions
for name, pattern in LISTS.items():
    found = re.search(pattern, (ROOT / name).read_text(), re.S)
    assert found, f"{name} does not contain the list; update this test"
    missing = actions - set(re.findall(r'["`](\w+)', found[0]))
    assert not missing, f"{name} does not list {sorted(missing)}"
