# SPDX-License-Identifier: Apache-2.0
"""Migrates networks of format 0, which release 0.1.0 wrote."""
import importlib
import json
from typing import Any

library: Any = importlib.import_module("jotchain")  # clients/python, which has no type annotations

Records = dict[str, dict[str, Any]]  # by collection and key


class MigrationError(Exception):
    """The message says what happened and what to do."""


def canonical_json(value: Any) -> bytes:
    return json.dumps(value, ensure_ascii=False, separators=(",", ":"), sort_keys=True).encode()
