"""Statements of a ledger that no node has run, for entries that only a strange contract writes, and for long trails.

A proof without steps rests only on the id of its block.  So a verifier accepts them with that block as a pin."""
import json
from typing import Any

from harness import claims_of
from jotchain.encoding import to_base64url
from auditing.verifiers import Json, Parts
from verify_proof import canonical, first_bits, sha256
from wallets import Key

BEGINS = 1_767_225_600  # 2026-01-01
DAY = 86_400
SIGNER = Key("founder")
WALLETS = {name: to_base64url(sha256(name.encode())) for name in ("Ann", "Amy", "Ben")}
ANN, AMY, BEN = WALLETS.values()
DELETED = object()


def private_schema(schema: Json) -> Json:
    return {"type": "array", "description": f"private {json.dumps(schema)}", "items": {"properties": {"...": {}}}}


def prove(leaves: dict[bytes, bytes], key_hash: bytes, depth: int = 0) -> tuple[bytes, list[str]]:
    """Returns the root of a state tree, and the path of one of its leaves."""
    if len(leaves) < 2:
        return next(iter(leaves.values()), bytes(32)), []
    halves = [prove({key: leaf for key, leaf in leaves.items() if first_bits(key, depth + 1)[-1] == bit}, key_hash,
                    depth + 1) for bit in (0, 1)]
    side = first_bits(key_hash, depth + 1)[-1]
    return sha256(b"\1", halves[0][0], halves[1][0]), [halves[1 - side][0].hex(), *halves[side][1]]


class InventedLedger:
    """Has the collection `things`.  Each entry is in a block of its own, one second after the last."""

    def __init__(self, description: Json, **of_contract: object) -> None:
        self.time, self.height = BEGINS, 1
        self.trails: dict[str, list[tuple[Json, Json, list[str]]]] = {"epochs": [], "wallets": [], "things": []}
        self.owners: dict[tuple[str, str], str] = {}
        self.sealed: list[str] = []
        for name, wallet in WALLETS.items():
            self.write(wallet, {"name": name, "roles": [], "jwk": SIGNER.jwk}, trail="wallets", by=None)
        self.describe(description, **of_contract)

    def describe(self, description: Json, **of_contract: object) -> None:
        self.is_owned = "owned" in description
        contract = {"name": "shop", "version": len(self.trails["epochs"]) + 1, "height": self.height + 1,
                    "collections": {"things": description}, "description": of_contract}
        self.write("contract.shop", contract, trail="epochs")

    def seal(self, value: object, is_disclosed: bool = True) -> list[Json]:
        """The next entry gets the disclosure."""
        disclosure = to_base64url(canonical([f"{self.height:011}{len(self.sealed):011}", value]))
        self.sealed += [disclosure] * is_disclosed
        return [{"...": to_base64url(sha256(disclosure.encode()))}]

    def write(self, key: str, value: Any, by: str | None = ANN, trail: str = "things", **of_action: object) -> None:
        """Without `by`, the entry is a seed."""
        label = {"before": self.owners.pop((trail, key))} if (trail, key) in self.owners else {}
        if value is not DELETED:
            label["after"] = self.owners[trail, key] = value.get("owner", "") if isinstance(value, dict) else ""
        self.add(trail, label | ({"key": key} if trail == "wallets" else {}),
                 {"key": key} | ({} if value is DELETED else {"value": value}), by, {"name": "write"} | of_action)

    def add_action(self, name: str) -> None:
        """The transaction of the last entry has changed the record with this action too."""
        self.trails["things"][-1][1]["actions"].append({"name": name})

    def erase(self, key: str, *members: str, owner: str = "", reason: str = "On request") -> None:
        self.add("things", {"before": owner, "after": owner, "erasure": True}, {"key": key, "erased": members}, ANN,
                 {"name": "erase", "reason": reason})

    def add(self, trail: str, label: Json, body: Json, by: str | None, action: Json) -> None:
        if by:
            self.time, self.height = self.time + 1, self.height + 1
            body |= {"wallet": by, "transaction": sha256(str(self.height).encode()).hex(), "actions": [action]}
        body |= {"height": self.height, "salt": to_base64url(sha256(f"salt {self.height}".encode())[:16])}
        self.trails[trail].append((label | {"iat": self.time}, body, self.sealed))
        self.sealed = []

    def make_statement(self, **chosen: Any) -> tuple[Parts, str]:
        """Returns the parts and the pin.  The arguments are members of statement.json."""
        scope = {"statement": 2, "collections": ["things"], "at": self.time, "from": 0, "utc_offset": 0,
                 "language": "en"} | chosen
        parts, records = {"statement.json": canonical(scope)}, {"trails": {"height": 1, "iat": BEGINS}}
        for name, entries in self.trails.items():
            link, lines = sha256(name.encode()), []
            for label, body, disclosures in entries:
                owners = {label[side] for side in ("before", "after") if side in label}
                is_own = "owner" not in scope or not self.is_owned or bool(owners & {"", scope["owner"]})
                is_shown = name == "wallets" or (is_own and (label["iat"] <= scope["at"] or "erasure" in label))
                label_text, text = canonical(label), canonical(body)
                link = sha256(link, sha256(label_text), sha256(text))
                fields = [text, *map(str.encode, disclosures)] if is_shown else [sha256(text).hex().encode()]
                lines.append(b"\t".join([label_text, *fields]) + b"\n")
            parts[f"trails/{name}.txt"] = b"".join(lines)
            records[f"trail.{name}"] = {"count": len(entries), "link": link.hex()}
        proof = self.make_proof(records)
        block_id = sha256(claims_of(proof)["start"]["block"].encode()).hex()
        return parts | {"proof.jwt": proof.encode()}, f"{self.height + 1}.{block_id}"

    def make_proof(self, records: dict[str, Any]) -> str:
        positions = {key: sha256(b"finality\0", key.encode()) for key in records}
        leaves = {at: sha256(b"\0", at, sha256(canonical(records[key]))) for key, at in positions.items()}
        zero = "0" * 64
        block = {"height": self.height + 1, "prev_hash": zero, "iat": self.time + 1, "difficulty": 1,
                 "work": f"{1:032}", "entries": {"count": 0, "root": zero}, "receipts_root": zero, "state_root": zero,
                 "ledger_root": prove(leaves, positions["trails"])[0].hex(), "history_root": zero, "nonce": "A" * 12}
        return str(SIGNER.sign_token("proof+jwt", {
            "iss": SIGNER.id, "jwk": SIGNER.jwk, "iat": self.time, "network": "1" * 64,
            "start": {"block": SIGNER.signer.sign("block+jwt", block)},
            "records": [{"collection": "finality", "key": key, "value": value, "shared": 0,
                         "path": prove(leaves, positions[key])[1]} for key, value in records.items()]}))
