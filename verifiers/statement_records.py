# SPDX-License-Identifier: Apache-2.0
"""The rules by which verify_statement.py reads records.  "What a statement shows" in SPEC.md explains each one."""
import itertools
import json
import math
import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from verify_proof import Json

NAME = "[a-z][a-z0-9_]{0,63}"
WEEK, YEAR = 604_800, 31_557_600
MOVES_MAX, RENAMINGS_MAX = 1_000, 64


@dataclass
class Life:
    """A reason, or a value for as long as one record has it without a break."""
    since: int = 0
    gained_in: str = ""
    lost_in: str = ""
    member: str = ""
    expiry: float = math.inf
    is_erased: bool = False
    outlasts_move: bool = False

    def explain(self, now: int) -> str:
        return "erased" if self.is_erased else "expired" if self.expiry <= now else "withheld"


@dataclass
class Private:
    """Takes the place of a digest, so that no value of a record can imitate a disclosed one."""
    digest: str
    is_disclosed: bool = False
    value: Any = None
    life: Life | None = None
    was_shown: bool = False


@dataclass
class Row:
    value: Any
    is_foreign: bool
    signed: dict[str, tuple[Json, Json]] = field(default_factory=dict)  # The signer's body, and the record in it.
    erased: set[str] = field(default_factory=set)
    cleared: set[str] = field(default_factory=set)  # The columns that have lost a digest in the last write.
    is_outdated: bool = False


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


def reveal(value: Any, known: dict[str, Private] | None = None, disclosed: Json | None = None) -> Any:
    """Replaces each digest by its object in `known`, which it adds if needed."""
    known = {} if known is None else known
    if isinstance(value, dict):
        return {name: reveal(part, known, disclosed) for name, part in value.items()}
    if not isinstance(value, list):
        return value
    if len(value) != 1 or value != [{"...": (digest := typed(value[0], str, "..."))}]:
        return [reveal(item, known, disclosed) for item in value]
    one = known.setdefault(digest, Private(digest))
    if disclosed and digest in disclosed:
        one.is_disclosed, one.value = True, disclosed[digest]
    return one


def list_private(value: Any) -> list[Private]:
    return [part for part in walk(value) if isinstance(part, Private)]


def list_differences(before: Json, after: Json) -> set[str]:
    """Compares texts, because True == 1 in Python."""
    write = json.JSONEncoder(sort_keys=True, default=lambda one: [{"...": one.digest}]).encode
    return {name for name in before | after
            if name not in before or name not in after or write(before[name]) != write(after[name])}


def list_actions(body: Json) -> list[str]:
    return [action["name"] for action in body.get("actions", [])]


def is_private(schema: Any) -> bool:
    return "..." in typed(schema, dict, "items", "properties")


def count_decimals(schema: Any) -> int | None:
    if is_private(schema):
        try:
            schema = json.loads(typed(schema, str, "description").removeprefix("private "))
        except ValueError:
            return None
    decimal = re.fullmatch("decimal:([1-9])", typed(schema, str, "format"))
    return 0 if typed(schema, str, "type") == "integer" else int(decimal[1]) if decimal else None


def read_units(record: Any, addends: dict[str, int | None], decimals: int) -> int | None:
    """`addends` has the decimals of each member of a column.  Returns None if the cell is missing."""
    for member, places in addends.items():
        cell = typed(record, dict).get(member, [])
        value = cell.value if isinstance(cell, Private) else cell
        if cell == [] or (isinstance(cell, Private) and cell.is_disclosed and value is None):
            continue
        if places is None or places > decimals:
            return None
        spelling = rf"(?!-[0.]*$)-?(0|[1-9][0-9]{{0,{17 - places}}})\.[0-9]{{{places}}}"
        fits = re.fullmatch(spelling, typed(value, str)) if places else type(value) is int
        return int(str(value).replace(".", "") + "0" * (decimals - places)) if fits else None
    return 0


class Fates:
    """Finds out why a private value is missing.  `periods` has the height and the seconds of each description."""

    def __init__(self, periods: list[tuple[int, float]]) -> None:
        self.periods = periods
        # These are by the key of the record.
        self.held: dict[str, dict[str, Life]] = defaultdict(dict)
        self.kept: dict[tuple[str, str | None], list[Life]] = defaultdict(list)  # And by member; None for reasons.
        self.last_transactions: dict[str, str] = {}
        # These are by a transaction and a digest.
        self.gained: dict[tuple[str, str], Life] = {}
        self.lost: dict[tuple[str, str], Life] = {}
        self.reasons: dict[tuple[str, str], Life] = defaultdict(Life)

    def find_period(self, first: int, last: int) -> float:
        spans = itertools.pairwise([*self.periods, (last, 0)])
        return max((seconds for (height, seconds), (end, _) in spans if height <= last and end >= first), default=0)

    def add_reasons(self, label: Json, body: Json, reasons: list[Private]) -> None:
        for one in reasons:
            one.life = self.reasons[body["transaction"], one.digest]
            one.life.expiry = label["iat"] + max(WEEK, self.find_period(body["height"], body["height"]))
            self.kept[body["key"], None].append(one.life)

    def add_write(self, label: Json, body: Json, value: Any, follows_gap: bool) -> None:
        key, height = body["key"], body["height"]
        self.last_transactions[key] = transaction = body.get("transaction", "")
        lost, held = self.held.pop(key, {}), self.held[key]
        for member, part in value.items() if isinstance(value, dict) else [("", value)]:
            for one in (one for one in list_private(part) if one.digest not in held):
                if not (life := lost.pop(one.digest, None)):
                    life = Life(0 if follows_gap else height, transaction)
                    if transaction:
                        self.gained.setdefault((transaction, one.digest), life)
                held[one.digest], life.member, one.life = life, member[:64], one.life or life
        for digest, life in lost.items():
            period = self.find_period(life.since, height)
            life.lost_in, life.expiry = transaction, label["iat"] + period
            life.outlasts_move = period > self.find_period(height, height)
            self.lost.setdefault((transaction, digest), life)
            self.kept[key, life.member].append(life)

    def add_erasure(self, body: Json, follows_gap: bool) -> None:
        key, held = body["key"], self.held[body["key"]]
        for member in body["erased"]:
            lives = self.kept.pop((key, member), []) + self.kept.pop((key, None), [])
            if follows_gap and body["transaction"] != self.last_transactions.get(key):
                lives += [held.pop(digest) for digest in list(held) if held[digest].member == member]
            for life in lives:
                life.is_erased = True

    def explain(self, one: Private, now: int) -> str:
        life = source = one.life or Life()
        passed: list[Life] = []
        while len(passed) < MOVES_MAX and (earlier := self.lost.get((source.gained_in, one.digest))):
            passed.append(source := earlier)
        for _ in range(MOVES_MAX):
            if not (target := self.gained.get((life.lost_in, one.digest))):
                is_kept = any(other.outlasts_move and other.explain(now) == "withheld" for other in passed)
                return "withheld" if is_kept else life.explain(now)
            passed.append(life)
            life = target
        return "withheld"


class Description:
    """What all versions of its contract say about a collection.  `contracts` has the shown bodies of `epochs`."""

    def __init__(self, name: str, contracts: list[Json], scope: Json) -> None:
        self.entry: Json = {}
        self.periods: list[tuple[int, float]] = []
        self.successors: dict[str, str] = {}
        self.formulas: dict[tuple[str, str], int] = {}  # The height since which each member has had its formula.
        self.patterns: list[str] = []
        newest = 0
        for body in contracts:
            if not isinstance(entry := typed(body, dict, "value", "collections").get(name), dict):
                continue
            years = typed(entry, int, "history", "years")
            period = years * YEAR if 1 <= years <= 100 else math.inf if isinstance(entry.get("history"), dict) else 0
            self.periods.append((body["height"], period))
            if body["value"]["height"] >= newest:
                self.add_version(newest := body["value"]["height"], entry)
        self.owner = scope.get("owner") if self.entry.get("owned") is True else None
        self.shows_named = scope["statement"] > 1
        self.schemas = typed(self.entry, dict, "schema", "properties")
        self.defaults = reveal(typed(self.entry, dict, "defaults"))
        self.signs = {sign["name"]: sign for sign in typed(self.entry, list, "signs")
                      if isinstance(typed(sign, dict).get("name"), str)}

    def add_version(self, height: int, entry: Json) -> None:
        self.entry = entry
        for kind in "predecessors", "was":
            self.successors |= {name: member for member in typed(entry, dict, kind)
                                for name in texts(entry, kind, member)}
        for member in typed(entry, dict, "schema", "properties"):
            self.successors.pop(member, None)
        self.successors |= {old: new for old, new in typed(entry, dict, "replaced").items() if isinstance(new, str)}
        self.formulas = {formula: self.formulas.get(formula, height)
                         for formula in typed(entry, dict, "computed").items() if isinstance(formula[1], str)}
        if isinstance(entry.get("number"), dict):
            pattern = re.escape(typed(entry, str, "number", "pattern") or "{0}")
            pattern = pattern.replace(r"\{year\}", "(?P<year>[0-9]{4})", 1)
            pattern, count = re.subn(r"\\{0+\\}", "(?P<number>[0-9]{1,15})", pattern, count=1)
            self.patterns[:0] = [pattern] * count

    def is_other(self, owner: str) -> bool:
        return self.owner is not None and owner not in ("", self.owner)

    def is_foreign(self, label: Json) -> bool:
        return all(self.is_other(label[side]) for side in ("before", "after") if side in label)

    def names_owner(self, row: Row) -> bool:
        return self.shows_named and any(
            value == self.owner and typed(self.schemas, str, member, "format") == "organisation"
            for member, value in self.current_form(row.value).items())

    def rename(self, record: Any) -> Json:
        members = dict(typed(record, dict))
        for member, former in typed(self.entry, dict, "was").items():
            if values := [members.pop(name) for name in [*texts(former), member] if name in members]:
                members[member] = values[0]
        return members

    def drop_removed(self, record: Any) -> Json:
        return {name: value for name, value in self.rename(record).items() if name not in texts(self.entry, "removed")}

    def current_form(self, record: Any) -> Any:
        return self.defaults | self.drop_removed(record) if isinstance(record, dict) else record

    def find_column(self, name: str) -> str:
        column = name
        for _ in range(RENAMINGS_MAX):
            if column not in self.successors:
                return column
            column = self.successors[column]
        return name

    def join_columns(self, record: Any) -> Json:
        members = self.rename(record) if isinstance(record, dict) else {"value": record}
        for name in sorted(members):
            if (column := self.find_column(name)) != name and members.get(column, []) == []:
                members[column] = members.pop(name)
            elif column != name and members[name] == []:
                del members[name]
        return members

    def list_content(self, members: set[str]) -> set[str]:
        return members - {"revision", "owner", *self.signs}

    def advance_sign_offs(self, last: Row | None, value: Any, body: Json, follows_gap: bool) -> Json:
        if not self.signs:
            return {}
        before, after = self.drop_removed(last and last.value), self.drop_removed(value)
        changed = list_differences(self.defaults | before, self.defaults | after) - (self.defaults.keys() - before)
        is_unchanged = (last and isinstance(last.value, dict) and
                        self.list_content(changed) <= set(texts(self.entry, "initial")))
        new, signed = list_differences(before, after), {}
        for name in self.signs:
            has_action = any(action.startswith("sign_") and action.endswith(f"_{name}")
                             for action in list_actions(body)[0 if follows_gap else 1:])
            is_given = has_action or (name in new and is_unchanged and not follows_gap)
            if is_given and typed(after, str, name, "by") == body.get("wallet"):
                signed[name] = body, after
            elif last and is_unchanged and name in last.signed and name not in new:
                signed[name] = last.signed[name]
        return signed

    def list_uncovered(self, row: Row) -> Json:
        return {name: sorted(members) for name, (_, seen) in row.signed.items()
                if (members := self.list_content(list_differences(seen, self.current_form(row.value))))}

    def is_outdated(self, last: Row | None, value: Any, body: Json) -> bool:
        since = max(self.formulas.values(), default=-1)
        if "transaction" not in body:
            return bool(body["height"] < since)
        is_locked = any(sign.get("locks") is True and name in self.rename(value) for name, sign in self.signs.items())
        if any(action.startswith(("sign_", "recompute_")) if is_locked else not action.startswith(("erase_", "unsign_"))
               for action in list_actions(body)):
            return bool(body["height"] <= since)
        return last.is_outdated if last else since >= 0

    def note_erased(self, old: Row | None, row: Row, body: Json) -> None:
        if not isinstance(row.value, dict):
            return
        after = self.join_columns(row.value)
        if not old:
            row.erased = {name for name in after if after[name] == [] and is_private(self.schemas.get(name))}
            return
        row.erased = {name for name in old.erased if after.get(name, []) == []}
        row.cleared = {name for name, cell in self.join_columns(typed(old.value, dict)).items()
                       if after.get(name, []) == [] and list_private(cell) and self.find_column(name) == name}
        if any(action.startswith("erase_") for action in list_actions(body)):
            # Every write drops the former member of a column whose type has changed.
            row.erased |= row.cleared & (after.keys() | self.rename(old.value).keys())

    def list_erased(self, row: Row) -> list[str]:
        return sorted(row.erased - set(texts(self.entry, "removed")))

    def add_up(self, rows: dict[str, Row], records: Json) -> Json:
        totals: Json = {}
        skipped = ["revision", *texts(self.entry, "key")]
        for member, schema in self.schemas.items():
            places = count_decimals(schema)
            if places is None or member in skipped or self.find_column(member) != member:
                continue
            addends = {name: count_decimals(self.schemas[name])
                       for name in [member, *self.schemas] if self.find_column(name) == member}
            is_computed = any(name == member for name, _ in self.formulas)
            cells = [None if member in self.list_erased(row) or (is_computed and row.is_outdated)
                     else read_units(records[key], addends, places) for key, row in rows.items()]
            units = sum(cell or 0 for cell in cells)
            whole, fraction = divmod(abs(units), 10**places)
            text = f"{'-' * (units < 0)}{whole}" + (f".{fraction:0{places}}" if places else "")
            totals[member] = {"missing": cells.count(None)} if None in cells else {"sum": text}
        return totals

    def list_gaps(self, keys: set[str]) -> list[Json]:
        prefix = f"(?P<owner>{self.owner or NAME})-" if self.entry.get("owned") is True else ""
        ranges: dict[str, set[int]] = defaultdict(lambda: {0})
        for key in keys:
            if match := next(filter(None, (re.fullmatch(prefix + pattern, key) for pattern in self.patterns)), None):
                parts = match.groupdict()
                ranges[" ".join(texts([parts.get("owner"), parts.get("year")]))].add(int(parts["number"]))
        return [{"range": name, "first": low + 1, "last": high - 1} for name, numbers in sorted(ranges.items())
                for low, high in itertools.pairwise(sorted(numbers)) if high > low + 1]
