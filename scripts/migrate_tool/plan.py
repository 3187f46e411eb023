# SPDX-License-Identifier: Apache-2.0
"""Decides what the new network gets, before anything is written."""
import json
from typing import Any

from . import MigrationError, Records, canonical_json
from .import_functions import plan_import
from .members import Member
from .old_chain import OldChain

EVIDENCE_COLLECTION = "migrated_from"
PRIVATE_MEMBERS = {"students": "name", "grades": "grade"}
# Contracts of format 0 could use these names, which belong to the protocol today.
RENAMED_COLLECTIONS = {"changes": "format_0_changes", "open_changes": "format_0_open_changes"}
RESERVED_ACTIONS = {"approve_change", "propose_change", "restore_wallet", "withdraw_change"}
LIMITS = ("block_bytes_max", "block_entries_max", "block_gas_max", "key_bits_max", "tx_gas_max")
FUNCTION_MEMBERS = ("name", "params", "image", "cells", "collections", "roles")
RECORD_BYTES_MAX = 65_536
GAS_FACTOR = 8  # no port has become more expensive than that


def _is_built_in(function: dict[str, Any]) -> bool:
    return bool(function["height"] == 1)


def _list_collections(functions: list[dict[str, Any]]) -> set[str]:
    return {collection for function in functions for collection in function["collections"]}


def _translate_records(records: Records, members: list[Member]) -> Records:
    text = json.dumps(records)
    for member in members:
        if member.id != member.old_id:
            text = text.replace(member.old_id, member.id)
    return {RENAMED_COLLECTIONS.get(name, name): values for name, values in json.loads(text).items()}


class Plan:
    def __init__(self, old: OldChain, members: list[Member], names: str | None) -> None:
        """`names` is "private", "public", or None if the operator has not chosen."""
        self.old, self.members = old, members
        self.params: dict[str, int] = old.protocol["params"]["now"]["params"]
        registered = old.protocol.get("functions", {})
        latest = {name: record for name, record in registered.items() if "@" not in name}
        active = [registered[f"{name}@{one['version']}"] for name, one in latest.items() if "retired" not in one]
        own = [function for function in active if not _is_built_in(function)]
        readers = sorted(function["name"] for function in own if PRIVATE_MEMBERS.keys() & function["collections"])
        if readers and names is None:
            raise MigrationError(
                f"Your own functions use the collection students or grades: {', '.join(readers)}. In a new network, "
                "names and grades are private, and no contract can read them. Pass --names private if these functions "
                "neither read nor write them, and --names public otherwise.")
        self.private_members = {} if names == "public" else PRIVATE_MEMBERS
        public = PRIVATE_MEMBERS.keys() - self.private_members.keys()

        carried = [function for function in active if function in own or public & set(function["collections"])]
        self.left_out = sorted(function["name"] for function in carried if function["name"] in RESERVED_ACTIONS
                               or RENAMED_COLLECTIONS.keys() & function["collections"])
        self.functions = [function for function in carried if function["name"] not in self.left_out]
        self._retired = {name for name, record in latest.items() if "retired" in record}
        built_in = [record for name, record in registered.items() if "@" in name and _is_built_in(record)]
        self._own_collections = (_list_collections(own) | old.records.keys()) - _list_collections(built_in) | public

        self.records = _translate_records(old.records, members)
        self.records.setdefault(EVIDENCE_COLLECTION, {})[old.network] = old.summary
        self.imports = plan_import(self.records, self.private_members)

    def find_raised_limits(self, params: dict[str, int]) -> dict[str, int]:
        """Returns the parameters of a new network that are too low."""
        raised = {name: self.params[name] for name in LIMITS if self.params[name] > params[name]}
        if any(len(canonical_json(value)) > params["record_bytes_max"]
               for values in self.records.values() for value in values.values()):
            raised["record_bytes_max"] = RECORD_BYTES_MAX
        return raised

    def function_payloads(self, built_in: list[dict[str, Any]], tx_gas_max: int) -> list[dict[str, Any]]:
        """Returns the old programs, which the machine still runs.  Each replaces a built-in function of its name."""
        versions = {function["name"]: function["version"] for function in built_in}
        payloads = []
        for function in self.functions:
            payload = {name: function[name] for name in FUNCTION_MEMBERS}
            payload["version"] = max(function["version"], versions.get(function["name"], 0) + 1)
            payload["gas_max"] = min(function["gas_max"] * GAS_FACTOR, tx_gas_max)
            if source := self.old.find_source(function):
                payload["source"] = source
            payloads.append(payload)
        return payloads

    def find_unwanted(self, built_in: list[dict[str, Any]]) -> list[str]:
        """Returns the built-in functions that were retired, or that would write records of another form."""
        replaced = {function["name"] for function in self.functions}
        return [function["name"] for function in built_in if function["name"] not in replaced and (
            function["name"] in self._retired or self._own_collections & set(function["collections"]))]
