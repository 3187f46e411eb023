# SPDX-License-Identifier: Apache-2.0
"""SPEC section 5, Uploading a part: the parts that an admin keeps for a registration."""
import enum

from actions import Context, check_arguments, check_function_payload
from authority import Record
from contracts import are_ids, check_declarations, has_expired
from encoding import canonical, is_hex, require, sha256_hex
from tokens import are_roles, check_members, is_name, is_thumbprint

PART_BYTES_MAX, DISCARDED_MAX = 49_152, 256
UPLOADED_MAX, UPLOADED_BYTES_MAX = 4_096, 64 << 20
COLLECTIONS_MAX, FUNCTIONS_MAX = 256, 1_024  # of one description part, and of all parts of a contract


class Kind(enum.Enum):
    SOURCE = enum.auto()
    FUNCTION = enum.auto()
    DESCRIPTION = enum.auto()


def kind_of(part: Record) -> Kind:
    if "source" in part:
        return Kind.SOURCE
    return Kind.FUNCTION if "image" in part else Kind.DESCRIPTION


def id_of(part: Record) -> str:
    part_id: str = sha256_hex(canonical(part))
    return part_id


def size_of(record: Record) -> int:
    return len(canonical(record).encode())


def check_source_part(_context: Context, part: Record) -> None:
    check_members(part, ("source",))
    require(isinstance(part["source"], str), "2.06", "/source")


def check_function_part(context: Context, part: Record) -> None:
    require("iat" not in part and "version" not in part, "2.05")
    check_function_payload(context, {**part, "iat": 0, "version": 1})


def check_description_part(context: Context, part: Record) -> None:
    check_members(part, ("name", "functions", "collections"), ("description", "powerful_roles"))
    require(is_name(part["name"]), "2.06", "/name")
    functions = part["functions"]
    require(isinstance(functions, dict) and len(functions) <= FUNCTIONS_MAX and all(map(is_name, functions))
            and all(map(is_hex, functions.values())), "2.06", "/functions")
    check_declarations(part, COLLECTIONS_MAX, are_roles(part.get("powerful_roles", []), context.version))


CHECKS = {Kind.SOURCE: check_source_part, Kind.FUNCTION: check_function_part, Kind.DESCRIPTION: check_description_part}


class UploadedParts:
    """The uploaded parts of one wallet in the current state."""

    def __init__(self, context: Context, wallet_id: str) -> None:
        self.context, self.state, self.key = context, context.now, "uploaded." + wallet_id

    def add(self, part: Record) -> None:
        """Rule 5.32."""
        part_id, record = id_of(part), {"iat": self.context.iat, "part": part}
        self.delete(part_id)
        self.state.set("epochs", f"{self.key}.{part_id}", record)
        totals = self.update_totals(1, size_of(record))
        require(totals["count"] <= UPLOADED_MAX and totals["bytes"] <= UPLOADED_BYTES_MAX, "5.32")

    def delete(self, part_id: str) -> None:
        """Does nothing if the wallet has no such part."""
        record = self.state.get("epochs", f"{self.key}.{part_id}")
        if record is not None:
            self.state.delete("epochs", f"{self.key}.{part_id}")
            self.update_totals(-1, -size_of(record))

    def take(self, part_id: str, kind: Kind) -> Record:
        """Rule 5.25. Deletes the upload, and returns its record."""
        record: Record = self.state.get("epochs", f"{self.key}.{part_id}")
        require(record and kind_of(record["part"]) is kind and not has_expired(self.context, record), "5.25")
        self.delete(part_id)
        return record

    def update_totals(self, added_count: int, added_bytes: int) -> Record:
        before = self.state.get("epochs", self.key) or {"bytes": 0, "count": 0}
        totals = {"bytes": before["bytes"] + added_bytes, "count": before["count"] + added_count}
        if totals["count"]:
            self.state.set("epochs", self.key, totals)
        else:
            self.state.delete("epochs", self.key)
        return totals


def upload_part(context: Context, action: Record) -> None:
    check_arguments(action, part=dict)
    part = action["part"]
    require(size_of(part) <= PART_BYTES_MAX, "5.03", "/part")
    CHECKS[kind_of(part)](context, part)
    UploadedParts(context, context.sender).add(part)


def discard(context: Context, action: Record) -> None:
    check_arguments(action, parts=list, **({"wallet": str} if "wallet" in action else {}))
    require(are_ids(action["parts"], DISCARDED_MAX), "5.03", "/parts")
    if "wallet" in action:
        require(is_thumbprint(action["wallet"]), "5.03", "/wallet")
        require(action["wallet"] not in context.now.get("roles", "admin")["wallets"], "5.02")
    uploads = UploadedParts(context, action.get("wallet", context.sender))
    for part_id in action["parts"]:
        uploads.delete(part_id)
