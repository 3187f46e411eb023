"""Compares the records of the nodes with what they have acknowledged."""
import dataclasses
from collections.abc import Iterable
from typing import Any

from jotchain.disclosures import reveal_answer

from .members import Member
from .writers import private_text


@dataclasses.dataclass
class Audit:
    lost: set[str] = dataclasses.field(default_factory=set)  # a node lacks the record, or a reader its value
    twice: set[str] = dataclasses.field(default_factory=set)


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


def audit(members: Iterable[Member], acknowledged: list[str]) -> Audit:
    result = Audit()
    for member in members:
        notes = read_notes(member)
        result.lost |= {key for key in acknowledged
                        if key not in notes or member.is_reader and notes[key]["text"] != private_text(key)}
        result.twice |= {key for key, note in notes.items() if note["count"] != 1}
    return result
