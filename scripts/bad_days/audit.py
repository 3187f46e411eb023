"""Compares the records of the nodes with what they have acknowledged."""
import contextlib
import dataclasses
from collections.abc import Iterable
from typing import Any

from harness import FOLDER
from jotchain import JotchainError, files
from jotchain.disclosures import reveal_answer

from .members import Member
from .writers import Writers, private_text, scan_of


@dataclasses.dataclass
class Audit:
    lost: set[str] = dataclasses.field(default_factory=set)  # a node lacks the record, or a reader its value
    twice: set[str] = dataclasses.field(default_factory=set)
    exposed: set[str] = dataclasses.field(default_factory=set)  # to another organisation, or after its erasure


def read_notes(member: Member) -> dict[str, Any]:
    """Returns the records by key.  Those of a reader have the private values that it holds."""
    notes: dict[str, Any] = {}
    path, after = f"/v1/{'private' if member.is_reader else 'records'}/notes?limit=500", ""
    while True:
        page = reveal_answer(member.node.get(path + after, signed_in=True))
        notes |= {record["key"]: record["value"] for record in page["records"]}
        if "next" not in page:
            return notes
        after = f"&after={page['next']}"


def has_scan(member: Member, key: str, value: Any) -> bool:
    copy = FOLDER / "audit.scan"
    with contextlib.suppress(JotchainError):
        files.download(member.connect().transport, member.node.api_key(), value, copy, replace=True)
        return bool(copy.read_bytes() == scan_of(key))
    return False


def audit(members: Iterable[Member], writers: Writers, acknowledged: list[str], with_files: bool = False) -> Audit:
    result = Audit()
    for member in members:
        notes = read_notes(member)
        for key in acknowledged:
            if key not in notes:
                result.lost.add(key)
            elif member.may_read(key) and key not in writers.erasers:
                if notes[key]["text"] != private_text(key) or (
                        with_files and key in writers.saved_scans and not has_scan(member, key, notes[key]["scan"])):
                    result.lost.add(key)
        result.twice |= {key for key, note in notes.items() if note["count"] != 1}
        result.exposed |= {key for key, note in notes.items()
                           if note.get("text") == private_text(key) and not member.may_read(key)}
    return result


def find_unerased(members: Iterable[Member], writers: Writers) -> set[str]:
    """The history of a record shows each value that a node still has."""
    erased = [key for key, eraser in writers.erasers.items()
              if key in writers.acknowledged and eraser in writers.acknowledged]
    return {key for member in members for key in erased if private_text(key) in
            str(reveal_answer(member.node.get(f"/v1/private/notes/{key}/history", signed_in=True)))}
