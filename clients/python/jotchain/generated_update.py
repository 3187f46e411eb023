# SPDX-License-Identifier: Apache-2.0
"""The action `update` of a collection (docs/CONTRACTS.md, "Generated actions")."""
from typing import Any, NamedTuple

from .cleared_values import request_contracts_of, restore_cleared
from .disclosures import find_digests
from .encoding import canonical_json, sha256

RECORD_KEY_BYTES_MAX = 128

Document = dict[str, Any]


class GeneratedUpdate(NamedTuple):
    collection: str
    entry: Document  # the description of the collection
    schema: Document  # of the argument `record`
    contract: str

    def make_key(self, record: Document) -> str:
        parts = [record.get(member) for member in self.entry["key"]]
        if len(parts) == 1:
            return str(parts[0])
        text: str = canonical_json(parts).decode()
        return str(sha256(text).hex()) if len(text.encode()) > RECORD_KEY_BYTES_MAX else text

    def rename(self, record: Document) -> Document:
        """Returns the members under their present names, without removed ones.  A present name takes precedence,
        because the caller has added it."""
        members = dict(record)
        for member, former in self.entry.get("was", {}).items():
            if values := [members.pop(name) for name in (member, *former) if name in members]:
                members[member] = values[0]
        return {name: value for name, value in members.items() if name not in self.entry.get("removed", ())}

    def strip_record(self, client: Any, record: Document) -> Document:
        """Takes a record that was read, and leaves out what the contract sets itself.  If the caller has changed such
        a member, it stays, so that the action is refused."""
        given = self.rename(record)
        fixed = given.keys() & {*self.entry["schema"]["properties"], "owner", "revision"}
        fixed -= self.schema["properties"].keys()
        if fixed - {"revision"}:
            present = self._read(client, given, private=False)
            if any(find_digests(present.get(name)) and present[name] != given[name] for name in fixed):
                present = self._read(client, given, private=True)
            if present.get("revision") == given["revision"]:  # Otherwise the contract reports the conflict.
                fixed = {name for name in fixed
                         if restore_cleared(given[name], present.get(name)) == present.get(name)}
        return {name: value for name, value in given.items() if name not in fixed}

    def _read(self, client: Any, record: Document, *, private: bool) -> Document:
        stored = client.record(self.collection, self.make_key(record), private=private, raw=True)
        return {**self.entry.get("defaults", {}), **self.rename(stored or {})}


def find_generated_update(client: Any, function: Document) -> GeneratedUpdate | None:
    """Returns None for any other function."""
    owner = function.get("contract", {}).get("name")
    for used in function["collections"] if owner else []:
        contract: Document = next((one for one in request_contracts_of(client, used) if one["name"] == owner), {})
        if action := contract.get("description", {}).get("actions", {}).get(function["name"]):
            if action.get("verb") != "update":
                return None
            return GeneratedUpdate(action["collection"], contract["collections"][action["collection"]],
                                   function["params"]["properties"]["record"], owner)
    return None
