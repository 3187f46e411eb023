# SPDX-License-Identifier: Apache-2.0
"""python3 verify_statement.py STATEMENT ID_OR_PIN [EARLIER_STATEMENT]: verifies a statement without jotchain.

It prints the report as JSON, or `refused:` and the reason.  It checks neither vouchers nor the cells of the workbook.
It needs verify_proof.py in the same folder.  The section "Statements" of SPEC.md explains each check."""
import hashlib
import json
import os
import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from operator import itemgetter
from typing import Any
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile

from verify_proof import PROTOCOL_COLLECTIONS, Json, canonical, check, decode, encode, read_token, sha256, verify

KIB, MIB, GIB = 2**10, 2**20, 2**30
PART_LIMITS = {r"statement\.json": 64 * KIB, r"(proof|heads/([1-9]|1[0-6]))\.jwt": MIB, r"statement\.xlsx": GIB,
               r"trails/\w+\.txt|files/[0-9a-f]{64}": 8 * GIB}
NAME = "[a-z][a-z0-9_]{0,63}"


@dataclass
class Private:
    """Takes the place of a digest, so that no value of a record can imitate a disclosed one."""
    digest: str
    is_disclosed: bool
    value: Any


def typed(value: Any, kind: type, *path: str) -> Any:
    """Follows the names of members.  A description can be any JSON, so what has another type counts as empty."""
    for name in path:
        value = value.get(name) if isinstance(value, dict) else None
    return value if type(value) is kind else kind()


def texts(value: Any, *path: str) -> list[str]:
    return [item for item in typed(value, list, *path) if isinstance(item, str)]


def walk(value: Any) -> Iterator[Any]:
    yield value
    for part in value.values() if isinstance(value, dict) else typed(value, list):
        yield from walk(part)


def reveal(value: Any, disclosed: Json) -> Any:
    if isinstance(value, dict):
        return {name: reveal(part, disclosed) for name, part in value.items()}
    if not isinstance(value, list):
        return value
    if len(value) == 1 and value == [{"...": (digest := typed(value[0], str, "..."))}]:
        return Private(digest, digest in disclosed, disclosed.get(digest))
    return [reveal(item, disclosed) for item in value]


def list_private(value: Any) -> list[Private]:
    return [part for part in walk(value) if isinstance(part, Private)]


def count_undisclosed(value: Any) -> int:
    return sum(not one.is_disclosed for one in list_private(value))


def list_files(value: Any) -> set[tuple[str, int]]:
    """Returns their hashes and sizes."""
    files = {(typed(getattr(part["secret"], "value", None) if "secret" in part else part, str, "sha256"),
              part["size"] if type(part.get("size")) is int else -1)
             for part in walk(value) if isinstance(typed(part, dict).get("@file"), str)}
    return {(name, size) for name, size in files if re.fullmatch("[0-9a-f]{64}", name)}


def open_statement(path: str) -> tuple[ZipFile, Json]:
    """Returns the file and its statement.json.  ZipFile checks the CRCs and the names in the local headers."""
    check(os.path.getsize(path) <= 2 * GIB, "the file has more than 2 GiB")
    file = ZipFile(path)
    parts = file.infolist()
    check(len(set(file.namelist())) == len(parts) <= 60_000, "a part occurs twice, or there are too many")
    check(sum(part.file_size for part in parts) <= 8 * GIB, "the parts have more than 8 GiB")
    for part in parts:
        check(part.compress_type in (ZIP_STORED, ZIP_DEFLATED) and
              any(re.fullmatch(name, part.filename) and part.file_size <= most for name, most in PART_LIMITS.items()),
              f"the part {part.filename!r} is unknown or too large")
    scope = json.loads(file.open("statement.json").read(64 * KIB))
    names, numbers = scope["collections"], ["statement", "at", "from", "utc_offset"]
    check(scope.keys() <= {*numbers, "collections", "owner", "language", "workbook"} and
          all(type(scope[name]) is int for name in numbers) and scope["statement"] == 1 and
          0 <= scope["from"] <= scope["at"] <= 253_402_214_399 and abs(scope["utc_offset"]) <= 840 and
          len(scope["language"].encode()) <= 16 and names == sorted(set(names) - set(PROTOCOL_COLLECTIONS)) and
          1 <= len(names) <= 64 and all(re.fullmatch(NAME, name) for name in [*names, scope.get("owner", "a")]),
          "statement.json")
    return file, scope


def read_proof(file: ZipFile, part: str, trusted: str) -> Json:
    """Returns the network, the block, the records of `finality`, and the heads in them or in the receipt."""
    text = file.open(part).read(MIB).decode()
    check(bool(re.fullmatch(r"[\w.-]+\n?", text)), f"{part} is no proof without disclosures")
    block, facts = verify(text, trusted)
    records = {fact["key"]: fact.get("value") for fact in facts if fact.get("collection") == "finality"}
    heads = {key[6:]: head or {"count": 0, "link": sha256(key[6:].encode()).hex()}
             for key, head in records.items() if key.startswith("trail.")}
    return {"network": read_token(text.strip(), "proof+jwt")["network"], "block": block, "records": records,
            "heads": heads, "receipt_heads": facts[0].get("trails", {})}


def read_lines(file: ZipFile, name: str) -> Iterator[list[bytes]]:
    with file.open(f"trails/{name}.txt") as part:
        while line := part.readline(4 * MIB):
            check(line.endswith(b"\n"), f"a line of the trail {name} is cut, or has more than 4 MiB")
            yield line[:-1].split(b"\t")


def check_trail(file: ZipFile, name: str, head: Json, older: list[Json]) -> None:
    """Comes first and keeps nothing, so that only entries of the ledger are ever parsed."""
    link, count = sha256(name.encode()), 0
    links = {one["count"]: link.hex() for one in older}
    for count, (label, body, *disclosures) in enumerate(read_lines(file, name), 1):
        is_shown = body.startswith(b"{")
        check(count <= head["count"], f"the trail {name} has more entries than the ledger")
        check(is_shown or (bool(re.fullmatch(b"[0-9a-f]{64}", body)) and not disclosures), f"a line of {name}")
        link = sha256(link, sha256(label), sha256(body) if is_shown else bytes.fromhex(body.decode()))
        if count in links:
            links[count] = link.hex()
    check(head == {"count": count, "link": link.hex()}, f"the trail {name} differs from that of the ledger")
    check(all(links[one["count"]] == one["link"] for one in older), f"the trail {name} does not continue an older head")


def read_entries(file: ZipFile, name: str) -> Iterator[tuple[Json, Json, Json]]:
    """Yields the label, the body or {}, and the disclosed values by their digests."""
    for label, text, *disclosures in read_lines(file, name):
        body, disclosed = json.loads(text) if text.startswith(b"{") else {}, {}
        digests = {one.digest for one in list_private(reveal([body.get("value"), body.get("actions")], {}))}
        for disclosure in disclosures:
            digest = encode(sha256(disclosure)).decode()
            check(digest in digests and digest not in disclosed, "a disclosure has no digest, or occurs twice")
            salt, disclosed[digest] = pair = json.loads(decode(disclosure.decode()))
            check(len(disclosure) <= 16_384 and isinstance(pair, list) and len(salt.encode()) >= 22 and
                  not any({"...", "_sd"} & typed(part, dict).keys() for part in walk(pair)), "a disclosure")
        yield json.loads(label), body, disclosed


def current_form(record: Any, description: Json) -> Any:
    if not isinstance(record, dict):
        return record
    record = dict(record)
    for member, former in sorted(typed(description, dict, "was").items()):
        if values := [record.pop(name) for name in [*texts(former), member] if name in record]:
            record[member] = values[0]
    kept = {name: value for name, value in record.items() if name not in texts(description, "removed")}
    return typed(description, dict, "defaults") | kept


def advance_sign_offs(signed: Json, old: Any, body: Json, description: Json) -> Json:
    """`signed` and the result have the body that has given each sign-off, by its name."""
    before, after = current_form(old, description), current_form(body["value"], description)
    if not isinstance(before, dict) or not isinstance(after, dict):
        return {}
    signs = set(texts([typed(sign, dict).get("name") for sign in typed(description, list, "signs")]))
    changed = {name for name in before | after
               if name not in before or name not in after or canonical(before[name]) != canonical(after[name])}
    if changed - signs - {"revision", "owner", *texts(description, "initial")}:
        return {}
    return ({name: signed[name] for name in signed.keys() - changed} |
            {name: body for name in changed & signs if typed(after, str, name, "by") == body["wallet"]})


def add_up(member: str, schema: Any, records: list[Any]) -> Json | None:
    if "..." in typed(schema, dict, "items", "properties"):
        try:
            schema = json.loads(typed(schema, str, "description").removeprefix("private "))
        except ValueError:
            return None
    decimal = re.fullmatch("decimal:([1-9])", typed(schema, str, "format"))
    if (places := 0 if typed(schema, str, "type") == "integer" else int(decimal[1]) if decimal else None) is None:
        return None
    spelling = rf"(?!-[0.]*$)-?(0|[1-9][0-9]{{0,{17 - places}}})\.[0-9]{{{places}}}"
    cells = [typed(record, dict).get(member, []) for record in records]
    values = [cell.value if isinstance(cell, Private) else cell for cell in cells
              if cell != [] and not (isinstance(cell, Private) and cell.is_disclosed and cell.value is None)]
    units = [int(str(value).replace(".", "")) for value in values
             if (re.fullmatch(spelling, typed(value, str)) if places else type(value) is int)]
    if len(units) < len(values):
        return {"missing": len(values) - len(units)}
    whole, fraction = divmod(abs(sum(units)), 10**places)
    return {"sum": f"{'-' * (sum(units) < 0)}{whole}" + (f".{fraction:0{places}}" if places else "")}


class Replay:
    """Replays the trails, and collects the authors and the files that their shown bodies name."""

    def __init__(self, file: ZipFile, scope: Json) -> None:
        self.file, self.scope = file, scope
        self.authors: set[str] = set()
        self.shown_files: set[tuple[str, int]] = set()
        self.listed_files: set[tuple[str, int]] = set()  # Those of the rows and of the changes.
        self.wallets = {label["key"]: typed(body, dict, "value") for label, body, _ in read_entries(file, "wallets")}

    def was_key_held(self, body: Json) -> bool:
        record = self.wallets.get(body["wallet"], {})
        return record.get("held") is True or bool(body["height"] <= record.get("held_until", -1))

    def is_other(self, owner: str, description: Json) -> bool:
        return description.get("owned") is True and owner not in ("", self.scope.get("owner", owner))

    def read_shown(self, name: str, description: Json) -> Iterator[tuple[Json, Json, Json]]:
        for label, body, disclosed in read_entries(self.file, name):
            is_foreign = all(self.is_other(label[side], description) for side in ("before", "after") if side in label)
            if is_foreign and "erasure" in label:
                continue
            check(bool(body) == (not is_foreign and (label["iat"] <= self.scope["at"] or "erasure" in label)),
                  f"the trail {name} withholds a body that it must show, or the reverse")
            self.authors.update(texts([body.get("wallet"), body.get("proposer"), *body.get("approvals", [])]))
            if body:
                yield label, body, disclosed

    def report(self, name: str, description: Json) -> Json:
        rows: dict[str, tuple[Any, Json, Json]] = {}  # The record, its disclosed values and its sign-offs.
        no_row: tuple[Any, Json, Json] = None, {}, {}
        changes = held_changes = undisclosed = 0
        for label, body, disclosed in self.read_shown(name, description):
            old, known, signed = no_row if "erasure" in label else rows.pop(body["key"], no_row)
            value = reveal(body.get("value"), known | disclosed)
            self.shown_files |= list_files(value)
            if "value" in body and not self.is_other(label["after"], description):
                kept = {one.digest: one.value for one in list_private(value) if one.is_disclosed}
                rows[body["key"]] = body["value"], kept, advance_sign_offs(signed, old, body, description)
            if "transaction" in body and self.scope["from"] <= label["iat"] <= self.scope["at"]:
                changes += 1
                held_changes += self.was_key_held(body)
                undisclosed += count_undisclosed([value, reveal(body["actions"], disclosed)])
                self.listed_files |= list_files([value, reveal(old, known | disclosed)])
        records = {key: reveal(current_form(rows[key][0], description), rows[key][1]) for key in sorted(rows)}
        self.listed_files |= list_files(list(records.values()))
        totals = {member: total for member, schema in typed(description, dict, "schema", "properties").items()
                  if member not in ["revision", *texts(description, "key")]
                  and (total := add_up(member, schema, list(records.values())))}
        held = {"changes": held_changes,
                "sign_offs": sum(self.was_key_held(body) for _, _, signed in rows.values() for body in signed.values())}
        marks = {"held": held} if any(held.values()) else {}
        return {"rows": records, "changes": changes, "totals": totals, "undisclosed_changes": undisclosed,
                "signed": {key: sorted(signed) for key, (_, _, signed) in rows.items() if signed},
                "undisclosed": count_undisclosed(list(records.values()))} | marks

    def check_wallets(self) -> None:
        is_shown = dict.fromkeys(self.authors, True)
        for label, body, _ in read_entries(self.file, "wallets"):
            check(is_shown.setdefault(label["key"], bool(body)) == bool(body), "an entry of a wallet is withheld")


def check_heads(file: ZipFile, scope: Json, trusted: str, earlier_path: str | None) -> Json:
    proof, trails = read_proof(file, "proof.jwt", trusted), ["epochs", "wallets", *scope["collections"]]
    check(proof["records"]["trails"]["iat"] <= scope["at"], "the statement is about a time before trails began")
    check(sum(name.startswith("trails/") for name in file.namelist()) == len(trails), "the parts in trails/")
    check(sum(proof["heads"][name]["count"] for name in trails) <= 10_000_000, "more than 10,000,000 entries")
    others = [(read_proof(file, part, trusted), "receipt_heads", trails)
              for part in file.namelist() if part.startswith("heads/")]
    if earlier_path:
        earlier, _ = open_statement(earlier_path)
        others.append((read_proof(earlier, "proof.jwt", trusted), "heads", scope["collections"]))
    for other, member, names in others:
        check(other["network"] == proof["network"] and bool(other[member].keys() & names),
              "an older head is of another network or trail")
    for name in trails:
        older = [one[member][name] for one, member, _ in others if name in one[member]]
        check_trail(file, name, proof["heads"][name], older)
    return proof


def verify_statement(path: str, trusted: str, earlier_path: str | None = None) -> str:
    """Returns the report."""
    (file, scope), trusted = open_statement(path), trusted.lower()
    proof = check_heads(file, scope, trusted, earlier_path)
    replay, collections = Replay(file, scope), {}
    contracts = sorted([body["value"] for _, body, _ in replay.read_shown("epochs", {})], key=itemgetter("height"))
    for name in scope["collections"]:
        descriptions = [one["collections"][name] for one in contracts if name in one["collections"]]
        collections[name] = replay.report(name, descriptions[-1] if descriptions else {})
    replay.check_wallets()
    files = {part.filename[6:]: part.file_size for part in file.infolist() if part.filename.startswith("files/")}
    check(files.items() <= replay.shown_files, "no record names one of the files")
    hashes = {f"files/{name}": name for name in files}
    if "workbook" in scope or "statement.xlsx" in file.namelist():
        hashes["statement.xlsx"] = scope["workbook"]
    for part, stated in hashes.items():
        digest, stream = hashlib.sha256(), file.open(part)
        while piece := stream.read(MIB):
            digest.update(piece)
        check(digest.hexdigest() == stated, f"the hash of {part}")
    block = proof["block"]
    report = {name: scope[name] for name in ("at", "from", "owner") if name in scope} | {
        "block": {name: block[name] for name in ("height", "iat", "id")},
        "begins": proof["records"]["trails"]["iat"], "complete": min(scope["at"], block["iat"] - 1),
        "files": len(files), "missing_files": len(dict(replay.listed_files).keys() - files),
        "collections": collections}
    if "." not in trusted:  # A pin does not prove the id of the network.
        report["network"] = trusted
    if "workbook" in scope:
        report["workbook"] = "unchecked"
    return json.dumps(report, indent=1,
                      default=lambda one: [{"disclosed": one.value} if one.is_disclosed else {"...": one.digest}])


def main() -> None:
    if len(sys.argv) not in (3, 4):
        sys.exit(__doc__)
    try:
        print(verify_statement(*sys.argv[1:]))
    except Exception as error:
        sys.exit(f"refused: {type(error).__name__}: {error}")


if __name__ == "__main__":
    main()
