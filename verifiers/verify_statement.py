# SPDX-License-Identifier: Apache-2.0
"""python3 verify_statement.py STATEMENT ID_OR_PIN [EARLIER_STATEMENT]: verifies a statement without jotchain.

It prints the report as JSON, or `refused:` and the reason.  It checks neither vouchers nor the cells of the workbook.
It needs verify_proof.py and statement_records.py in the same folder.  The section "Statements" of SPEC.md explains each
check."""
import hashlib
import json
import os
import re
import sys
from collections.abc import Iterator
from typing import Any
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile

from statement_records import (NAME, Description, Fates, Private, Row, list_differences, list_private, reveal, texts,
                               typed, walk)
from verify_proof import PROTOCOL_COLLECTIONS, Json, check, decode, encode, parse, read_token, sha256, verify

KIB, MIB, GIB = 2**10, 2**20, 2**30
PART_LIMITS = {r"statement\.json": 64 * KIB, r"(proof|heads/([1-9]|1[0-6]))\.jwt": MIB, r"statement\.xlsx": GIB,
               r"trails/\w+\.txt|files/[0-9a-f]{64}": 8 * GIB}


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
    scope = parse(file.open("statement.json").read(64 * KIB))
    names, numbers = scope["collections"], ["statement", "at", "from", "utc_offset"]
    check(scope.keys() <= {*numbers, "collections", "owner", "language", "workbook"} and
          all(type(scope[name]) is int for name in numbers) and scope["statement"] in (1, 2) and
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
        digests = {one.digest for one in list_private(reveal([body.get("value"), body.get("actions")]))}
        for disclosure in disclosures:
            digest = encode(sha256(disclosure)).decode()
            check(digest in digests and digest not in disclosed, "a disclosure has no digest, or occurs twice")
            salt, disclosed[digest] = pair = parse(decode(disclosure.decode()))
            check(len(disclosure) <= 16_384 and isinstance(pair, list) and len(salt.encode()) >= 22 and
                  not any({"...", "_sd"} & typed(part, dict).keys() for part in walk(pair)), "a disclosure")
        yield json.loads(label), body, disclosed


def report_rows(rows: dict[str, Row], description: Description) -> Json:
    records = {key: description.current_form(row.value) for key, row in rows.items()}
    marks: Json = {"signed": {key: sorted(row.signed) for key, row in rows.items()},
                   "uncovered": {key: description.list_uncovered(row) for key, row in rows.items()},
                   "erased": {key: description.list_erased(row) for key, row in rows.items()}}
    return {"rows": records, "undisclosed": count_undisclosed(records), "totals": description.add_up(rows, records),
            "outdated": [key for key, row in rows.items() if row.is_outdated],
            **{name: {key: mark for key, mark in by_key.items() if mark} for name, by_key in marks.items()}}


class Table:
    """The records of one collection, and the private values that its rows and changes show."""

    def __init__(self, description: Description) -> None:
        self.description, self.fates = description, Fates(description.periods)
        self.rows: dict[str, Row] = {}
        self.keys: set[str] = set()
        self.disclosed = 0
        self.lacking: list[tuple[str, Private]] = []

    def note_shown(self, key: str, value: Any) -> None:
        for one in list_private(value):
            if one.life and not one.was_shown:
                one.was_shown = True
                self.disclosed += one.is_disclosed
                self.lacking += [] if one.is_disclosed else [(key, one)]

    def apply(self, label: Json, body: Json, disclosed: Json, is_covered: bool) -> tuple[Any, Any, Any]:
        """Returns the old record, the new one, and the actions."""
        key, description = body["key"], self.description
        follows_gap = not is_covered or description.is_other(label.get("before", ""))
        actions = reveal(body.get("actions"), {}, disclosed)
        self.fates.add_reasons(label, body, list_private(actions))
        if "erasure" in label:
            self.fates.add_erasure(body, follows_gap)
            if is_covered and key in self.rows:
                self.rows[key].erased |= self.rows[key].cleared & set(map(description.find_column, body["erased"]))
            return None, None, actions
        self.keys.add(key)
        last = row if (row := self.rows.pop(key, None)) and "before" in label else None
        # Otherwise the maker could choose the old value of a change.
        old = last if last and (not last.is_foreign or description.is_foreign(label)) else None
        value = reveal(body.get("value"), {one.digest: one for one in list_private(old and old.value)}, disclosed)
        self.fates.add_write(label, body, value, follows_gap)
        if "value" in body:
            self.rows[key] = row = Row(value, description.is_other(label["after"]))
            row.signed = description.advance_sign_offs(last, value, body, follows_gap)
            row.is_outdated = description.is_outdated(last, value, body)
            if old or "before" in label or "transaction" not in body:
                description.note_erased(old, row, body)
        return old and old.value, value, actions

    def finish(self, now: int) -> Json:
        description, rows = self.description, sorted(self.rows.items())
        report = report_rows({key: row for key, row in rows if not row.is_foreign}, description)
        if named := {key: row for key, row in rows if row.is_foreign and description.names_owner(row)}:
            report["named"] = report_rows(named, description)
        for key, record in (report["rows"] | typed(report, dict, "named", "rows")).items():
            self.note_shown(key, record)
        counts = {"disclosed": self.disclosed, "erased": 0, "expired": 0, "withheld": 0}
        fates: Json = {}
        for key, one in self.lacking:
            fates.setdefault(key, {})[one.digest] = fate = self.fates.explain(one, now)
            counts[fate] += 1
        return report | {"fates": fates, "private_values": counts, "gaps": description.list_gaps(self.keys)}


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

    def read_shown(self, name: str, description: Description) -> Iterator[tuple[Json, Json, Json]]:
        for label, body, disclosed in read_entries(self.file, name):
            is_foreign, is_covered = description.is_foreign(label), label["iat"] <= self.scope["at"]
            is_optional = is_foreign and ("erasure" in label or (is_covered and self.scope["statement"] > 1))
            check(is_optional or bool(body) == (not is_foreign and (is_covered or "erasure" in label)),
                  f"the trail {name} withholds a body that it must show, or the reverse")
            if not is_foreign or "erasure" not in label:
                self.authors.update(texts([body.get("wallet"), body.get("proposer"), *body.get("approvals", [])]))
            if body:
                yield label, body, disclosed

    def report(self, name: str, description: Description, now: int) -> Json:
        table = Table(description)
        changes = held_changes = undisclosed = 0
        for label, body, disclosed in self.read_shown(name, description):
            is_covered, is_late = label["iat"] <= self.scope["at"], label["iat"] >= self.scope["from"]
            old, value, actions = table.apply(label, body, disclosed, is_covered)
            self.shown_files |= list_files(value)
            if "erasure" in label and is_late:
                table.note_shown(body["key"], actions)
            if "transaction" in body and is_covered and is_late and not description.is_foreign(label):
                changes += 1
                held_changes += self.was_key_held(body)
                undisclosed += count_undisclosed([value, actions])
                self.listed_files |= list_files([value, old])
                before, after = description.join_columns(old), description.join_columns(value)
                is_hand_over = description.is_other(label.get("after", ""))
                members = {*before, *after} if is_hand_over else list_differences(before, after)
                table.note_shown(body["key"], [[side.get(one) for side in (before, after) for one in members], actions])
        report = table.finish(now)
        self.listed_files |= list_files([report["rows"], typed(report, dict, "named", "rows")])
        signers = [body for key in report["rows"] for body, _ in table.rows[key].signed.values()]
        held = {"changes": held_changes, "sign_offs": sum(map(self.was_key_held, signers))}
        marks = {"held": held} if any(held.values()) else {}
        return report | {"changes": changes, "undisclosed_changes": undisclosed} | marks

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
        proof["earlier_heads"] = others[-1][0]["heads"]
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
    contracts = [body for _, body, _ in replay.read_shown("epochs", Description("epochs", [], scope))]
    for name in scope["collections"]:
        collections[name] = replay.report(name, Description(name, contracts, scope), proof["block"]["iat"])
        if earlier_path:
            collections[name]["continues"] = name in proof["earlier_heads"]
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
        "collections": collections, "format": scope["statement"]}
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
