# SPDX-License-Identifier: Apache-2.0
"""Section 4, Trails."""
from typing import Any

from authority import Record
from encoding import base64url, canonical, from_base64url, sha256
from state import PROTOCOL_COLLECTIONS, Leaf, State, changed_records
from tokens import is_name

REASON_MAX, DIGEST_BYTES, SALT_BYTES = 1_000, 43, 16
Place = tuple[str, str]  # a collection and a key


def has_trail(collection: str, key: str) -> bool:
    return (collection not in PROTOCOL_COLLECTIONS or collection in ("wallets", "roles")
            or (collection == "epochs" and key.startswith("contract.")))


def list_changes(before: State, after: State) -> list[Place]:
    """The records with a trail that differ, in the order of the bytes of their keys."""
    return sorted((place for place in changed_records(before, after) if has_trail(*place)),
                  key=lambda place: place[1].encode())


def secret_of(token_text: str) -> bytes:
    secret: bytes = sha256(from_base64url(token_text.rpartition(".")[2]))
    return secret


def owner_of(record: object) -> object:
    owner = record.get("owner") if isinstance(record, dict) else None
    return owner if is_name(owner) else ""


def is_reason(value: object) -> bool:
    match value:
        case str():
            return len(value) <= REASON_MAX
        case [{"...": str(digest), **others}]:
            return not others and len(digest.encode()) == DIGEST_BYTES
    return False


def describe_action(action: Record) -> Record:
    reason = {"reason": action["reason"]} if is_reason(action.get("reason")) else {}
    return {"name": action["action"], **reason}


class Authorship:
    """Which actions of a transaction have changed and erased what."""

    def __init__(self) -> None:
        self.writers: dict[Place, list[Record]] = {}
        self.erasures: list[tuple[Record, Place, Record]] = []  # the action, the record, and v of ERASE
        self.change: Record = {}  # `approvals` and `proposer`, if the transaction has applied a change

    def add(self, action: Record, before: State, after: State) -> None:
        for place in list_changes(before, after):
            self.writers.setdefault(place, []).append(describe_action(action))


class Trails:
    """The entries that one block adds. The state has the heads of its parent until `finish`."""

    def __init__(self, state: State) -> None:
        self.state = state
        self.heads: dict[str, Record] = {}
        self.last_receipts: dict[str, Record] = {}  # by the name of the trail

    def append(self, place: Place, secret: bytes, label: Record, body: Record) -> None:
        name, key = place
        head = (self.heads.get(name) or self.state.get("finality", "trail." + name)
                or {"count": 0, "link": sha256(name.encode()).hex()})
        count = head["count"] + 1
        salt = sha256(secret + name.encode() + b"\0" + str(count).encode())[:SALT_BYTES]
        if name == "wallets":
            label = {**label, "key": key}
        body = {**body, "key": key, "salt": base64url(salt)}
        hashes = b"".join(sha256(canonical(part).encode()) for part in (label, body))
        self.heads[name] = {"count": count, "link": sha256(bytes.fromhex(head["link"]) + hashes).hex()}

    def append_change(self, place: Place, secret: bytes, iat: int, body: Record,
                      leaves: tuple[Leaf | None, Leaf | None]) -> None:
        """`leaves` are the record before and after the change."""
        before, after = leaves
        owners = {name: owner_of(leaf.value) for name, leaf in (("before", before), ("after", after)) if leaf}
        self.append(place, secret, {**owners, "iat": iat}, {**body, "value": after.value} if after else body)

    def add_seeds(self, parent: Any) -> None:
        """Does nothing unless trails begin in this block."""
        if self.state.has("finality", "trails"):
            return
        secret = secret_of(parent.content.token.text)
        for place in list_changes(State(), parent.state):
            self.append_change(place, secret, parent.iat, {"height": parent.height}, (None, parent.state.leaf(*place)))
        self.state.set("finality", "trails", {"height": parent.height, "iat": parent.iat})

    def add_transaction(self, token_text: str, context: Any, before: State, receipt: Record) -> None:
        """Call this after an applied transaction. `before` is the state before its actions."""
        authorship: Authorship = context.authorship
        secret = secret_of(token_text)
        body = {"height": context.height, "transaction": context.transaction, "wallet": context.sender,
                **authorship.change}
        for place in list_changes(before, self.state):
            self.append_change(place, secret, context.iat, {**body, "actions": authorship.writers[place]},
                               (before.leaf(*place), self.state.leaf(*place)))
            self.last_receipts[place[0]] = receipt
        for action, place, erasure in authorship.erasures:
            label = {"after": erasure["owner"], "before": erasure["owner"], "erasure": True, "iat": context.iat}
            self.append(place, secret, label,
                        {**body, "actions": [describe_action(action)], "erased": erasure["members"]})
            self.last_receipts[place[0]] = receipt

    def finish(self) -> None:
        """Writes the heads to the state and to the receipts."""
        for name, head in self.heads.items():
            self.state.set("finality", "trail." + name, head)
        for name, receipt in self.last_receipts.items():
            receipt.setdefault("trails", {})[name] = self.heads[name]
