# SPDX-License-Identifier: Apache-2.0
"""SPEC section 5, Contracts in parts: their token and their registration."""
from actions import Context
from authority import Record
from contracts import (add_function, are_ids, check_common_members, claim_collections, mark_powerful_roles,
                       retire_functions, write_contract)
from encoding import require, sha256_hex
from part_uploads import COLLECTIONS_MAX, FUNCTIONS_MAX, Kind, UploadedParts, size_of
from tokens import Token, are_roles, check_members

SOURCE_PARTS_MAX, PARTS_MAX = 128, 256
SOURCE_BYTES_MAX, DESCRIPTION_BYTES_MAX, TAKEN_BYTES_MAX = 1 << 20, 4 << 20, 16 << 20


def check_contract_in_parts(payload: Record) -> None:
    """Rules 2.05 and 2.06."""
    check_members(payload, ("name", "iat", "version", "source", "source_parts", "parts"))
    check_common_members(payload)
    require(are_ids(payload["source_parts"], SOURCE_PARTS_MAX), "2.06", "/source_parts")
    parts = payload["parts"]
    require(are_ids(parts, PARTS_MAX) and len(set(parts)) == len(parts), "2.06", "/parts")


class EarlierVersion:
    """What an action replaces or retires. `record` is the present record of the contract, in either form."""

    def __init__(self, context: Context, record: Record | None) -> None:
        record = record or {}
        ids = [] if context.is_testing_proposal else record.get("parts", [])
        self.state = context.now
        self.parts: dict[str, Record] = {one: self.state.get("epochs", "contract.part." + one) for one in ids}
        self.kept_parts: dict[str, Record] = {}
        # The earlier functions by name, each with the id of its part. Those of a whole contract have no part.
        self.functions: dict[str, str | None] = {}
        if "retired" not in record:
            self.kept_parts = self.parts
            self.functions = dict.fromkeys(record.get("functions", []))
            for part in self.parts.values():
                self.functions.update(part["functions"])

    def release_parts(self, new_parts: list[str]) -> None:
        """Releases each earlier part that is not kept, or that the new version lacks."""
        for part_id, part in self.parts.items():
            if part_id in self.kept_parts and part_id in new_parts:
                continue
            for name in part["collections"]:
                record = dict(self.state.get("epochs", "collection." + name))
                if record.pop("part", None) == part_id:
                    self.state.set("epochs", "collection." + name, record)


class Contents:
    """What the description parts of a contract declare together."""

    def __init__(self, version: int) -> None:
        self.version, self.size = version, 0
        self.collections: set[str] = set()
        self.roles: set[str] = set()
        self.functions: dict[str, str] = {}

    def add(self, record: Record) -> None:
        """Rule 5.26 for the next record `epochs/contract.part.ID`."""
        require(self.collections.isdisjoint(record["collections"])
                and self.functions.keys().isdisjoint(record["functions"]), "5.26")
        self.collections.update(record["collections"])
        self.functions.update(record["functions"])
        self.roles.update(record.get("powerful_roles", []))
        self.size += size_of(record)
        require(len(self.collections) <= COLLECTIONS_MAX and len(self.functions) <= FUNCTIONS_MAX
                and self.size <= DESCRIPTION_BYTES_MAX and are_roles(sorted(self.roles), self.version), "5.26")


class Registration:
    """The steps of one registration that take uploaded parts."""

    def __init__(self, context: Context, payload: Record, signer: str) -> None:
        self.context, self.state, self.payload = context, context.now, payload
        self.uploads, self.taken_bytes = UploadedParts(context, signer), 0

    def take(self, part_id: str, kind: Kind) -> Record:
        record = self.uploads.take(part_id, kind)
        self.taken_bytes += size_of(record)
        require(self.taken_bytes <= TAKEN_BYTES_MAX, "5.26")
        part: Record = record["part"]
        return part

    def add_source(self) -> None:
        """Steps 3 and 4."""
        source = ""
        for part_id in self.payload["source_parts"]:
            key = "source_part." + part_id
            if not self.state.has("epochs", key):
                self.state.set("epochs", key, self.take(part_id, Kind.SOURCE))
            source += self.state.get("epochs", key)["source"]
            require(len(source.encode()) <= SOURCE_BYTES_MAX, "5.26")
        require(sha256_hex(source) == self.payload["source"], "5.26")
        key = "source." + self.payload["source"]
        if not self.state.has("epochs", key):
            self.state.set("epochs", key, {"parts": self.payload["source_parts"]})

    def add_descriptions(self, kept_parts: dict[str, Record]) -> dict[str, str]:
        """Step 6. Returns the id of the part of each function, by its name."""
        contents = Contents(self.context.version)
        for part_id in self.payload["parts"]:
            if part_id in kept_parts:
                contents.add(kept_parts[part_id])
                continue
            record = {**self.take(part_id, Kind.DESCRIPTION), "height": self.context.height}
            require(record["name"] == self.payload["name"], "5.26")
            self.state.set("epochs", "contract.part." + part_id, record)
            contents.add(record)
            claim_collections(self.context, record["name"], record["collections"], part=part_id)
            mark_powerful_roles(self.context, record)
        return contents.functions

    def add_functions(self, functions: dict[str, str], earlier: dict[str, str | None]) -> None:
        """Steps 7 and 8."""
        require(functions, "5.26")
        for name, part_id in sorted(functions.items()):
            if earlier.get(name) != part_id:
                part = self.take(part_id, Kind.FUNCTION)
                require(part["name"] == name, "5.26")
                add_function(self.context, self.payload, {**part, "token": part_id, "version": self.payload["version"]})


def register_parts(context: Context, token: Token, signer: str, earlier: EarlierVersion) -> None:
    """Steps 3 to 10 of Registering parts. The test of a proposal takes only the last one."""
    if not context.is_testing_proposal:
        registration = Registration(context, token.payload, signer)
        registration.add_source()
        earlier.release_parts(token.payload["parts"])
        functions = registration.add_descriptions(earlier.kept_parts)
        registration.add_functions(functions, earlier.functions)
        retire_functions(context, earlier.functions.keys() - functions.keys())
    write_contract(context, token)
