"""The checker of scripts/bad-days accepts what docs/API.md allows, and names the promise that a false read breaks."""
import dataclasses
import sys

import pytest

from harness import TESTS

sys.path.append(str(TESTS.parent / "scripts"))
from bad_days.history import Answer, Block, Change, ChangePage, History, Kind, Ledger, Note, Read, Status  # noqa: E402
from bad_days.promises import PROMISES, find_broken_promises  # noqa: E402
from bad_days.read_report import ReadReport  # noqa: E402

ONE_BLOCK, FINAL_DATA, SAME_NODE, OTHER_NODE, PRIVATE_VALUES = PROMISES
WRITTEN, ERASED = Note(1, has_text=True), Note(1, has_text=False)
BLOCKS = [Block(height, f"block {height}") for height in range(7)]
REPLACED = Block(2, "a block of another branch")
# Block 2 writes the note a.  Block 4 writes b, and erases the text of a in the same transaction.
CHANGES = [Change(2, "a", WRITTEN, "first"), Change(4, "a", ERASED, "second"), Change(4, "b", WRITTEN, "second")]
FIRST_IS_FINAL = Status("first", BLOCKS[2], is_final=True, is_applied=True)


def read(kind: Kind, answer: Answer, **circumstances: object) -> Read:
    """By default, the node has promised nothing, and its chain grows during the request."""
    usual = Read("reader", 0, kind, answer, final=BLOCKS[0], tip=BLOCKS[6], is_steady=False, known_final=2)
    return dataclasses.replace(usual, **circumstances)


def make_history(reads: list[Read]) -> History:
    return History(reads, Ledger(frozenset(BLOCKS), CHANGES), {"reader": {"a": "secret"}, "other": {}}, {"a": "b"})


FINAL_RECORD = read(Kind.RECORD, Answer({"a": WRITTEN}), final=BLOCKS[2], tip=BLOCKS[3], is_steady=True)
FINAL_TRANSACTION = read(Kind.TRANSACTION, Answer(status=FIRST_IS_FINAL))
ERASED_AHEAD = Answer({"a": ERASED, "b": None})
EACH_KIND = [
    FINAL_RECORD, FINAL_TRANSACTION,
    read(Kind.PRIVATE_RECORD, Answer({"a": WRITTEN}, {"a": "secret"})),
    read(Kind.LIST, Answer({"a": ERASED, "b": WRITTEN}, height=6), final=BLOCKS[4], is_steady=True),
    read(Kind.LIST_AT, Answer({"a": WRITTEN, "b": None}, height=2, is_final=True)),
    read(Kind.PLAIN_LIST, Answer({"a": ERASED, "b": WRITTEN})),
    read(Kind.CHANGES, Answer(page=ChangePage(2, 4, CHANGES[1:]))),
    read(Kind.PROOF, Answer({"b": None}, height=3, is_final=True)),
]
ALLOWED = {
    "true answers": EACH_KIND,
    "another node is stale": [FINAL_RECORD, read(Kind.RECORD, Answer({"a": None}), node="other")],
    "a node goes back with its disk": [FINAL_RECORD, read(Kind.RECORD, Answer({"a": None}), disk=1)],
    "a pending record is taken back": [read(Kind.RECORD, Answer({"c": WRITTEN}), tip=REPLACED, is_steady=True),
                                       read(Kind.RECORD, Answer({"c": None}))],
    "a transaction moves": [read(Kind.TRANSACTION, Answer(status=Status("first", REPLACED))), FINAL_TRANSACTION],
    "a private value is missing": [FINAL_RECORD, read(Kind.PRIVATE_RECORD, Answer({"a": WRITTEN}))],
    "a value is erased during a plain list": [read(Kind.PLAIN_LIST, ERASED_AHEAD)],
    "a plain list of the final block": [read(Kind.PLAIN_LIST, ERASED_AHEAD, final=BLOCKS[3], is_steady=True)],
}
# The last read of each history is the false one.
FALSIFIED = {
    ONE_BLOCK: {
        "a write without its erasure": [read(Kind.PLAIN_LIST, Answer({"a": WRITTEN, "b": WRITTEN}))],
        "an erasure without its write": [read(Kind.LIST, ERASED_AHEAD)],
        "an erasure before its block": [read(Kind.PLAIN_LIST, ERASED_AHEAD, tip=BLOCKS[3])],
        "an erasure that nobody sent": [read(Kind.RECORD, Answer({"b": ERASED}))],
        "a write applies twice": [read(Kind.RECORD, Answer({"a": Note(2, has_text=True)}))],
        "a write before its block": [read(Kind.RECORD, Answer({"a": WRITTEN}), tip=BLOCKS[1], is_steady=True)],
        "a list older than its height": [read(Kind.LIST, Answer({"b": None}, height=6), is_steady=True)],
    },
    FINAL_DATA: {
        "another final block": [read(Kind.RECORD, Answer({"a": WRITTEN}), final=REPLACED)],
        "a list of another branch": [read(Kind.LIST_AT, Answer({"c": WRITTEN}, height=2, is_final=True))],
        "a proof of a lost block": [read(Kind.PROOF, Answer({"b": WRITTEN}, height=7, is_final=True))],
        "a moved transaction": [read(Kind.TRANSACTION, Answer(status=FIRST_IS_FINAL._replace(block=REPLACED)))],
        "another receipt": [read(Kind.TRANSACTION, Answer(status=FIRST_IS_FINAL._replace(is_applied=False)))],
        "a skipped change": [read(Kind.CHANGES, Answer(page=ChangePage(0, 4, CHANGES[1:])))],
        "changes out of order": [read(Kind.CHANGES, Answer(page=ChangePage(0, 4, CHANGES[::-1])))],
    },
    SAME_NODE: {
        "a write is not read back": [FINAL_TRANSACTION, read(Kind.PLAIN_LIST, Answer({"a": None}))],
        "a record disappears": [FINAL_RECORD, read(Kind.RECORD, Answer({"a": None}))],
        "an erased text returns": [read(Kind.PRIVATE_RECORD, Answer({"a": WRITTEN}), final=BLOCKS[4])],
        "a list lags": [FINAL_RECORD, read(Kind.LIST, Answer({"b": None}, height=1))],
        "a transaction is forgotten": [FINAL_TRANSACTION, read(Kind.TRANSACTION, Answer(status=Status("first")))],
        "the chain loses a block": [FINAL_RECORD, read(Kind.RECORD, Answer({"b": None}), tip=BLOCKS[1])],
    },
    OTHER_NODE: {
        "an older block": [read(Kind.LIST_AT, Answer({"a": None}, height=1, is_final=True), node="other")],
    },
    PRIVATE_VALUES: {
        "another text": [read(Kind.PLAIN_LIST, Answer({"a": WRITTEN}, {"a": "guess"}))],
        "a node without the right": [read(Kind.LIST, Answer({"a": WRITTEN}, {"a": "secret"}), node="other")],
    },
}


def report_on(reads: list[Read], *invalid_answers: str) -> ReadReport:
    report = ReadReport()
    report.check(make_history(reads), invalid_answers)
    return report


@pytest.mark.parametrize("case", ALLOWED)
def test_an_allowed_history_breaks_no_promise(case: str) -> None:
    assert find_broken_promises(make_history(ALLOWED[case])) == []


@pytest.mark.parametrize(("promise", "case"), [(promise, case) for promise in PROMISES for case in FALSIFIED[promise]])
def test_a_false_read_breaks_only_its_promise(promise: str, case: str) -> None:
    reads = FALSIFIED[promise][case]
    assert find_broken_promises(make_history(reads)) == [(promise, reads[-1])]


def test_a_final_erasure_without_its_write_breaks_two_promises() -> None:
    false = read(Kind.PLAIN_LIST, ERASED_AHEAD, final=BLOCKS[4], is_steady=True)
    assert find_broken_promises(make_history([false])) == [(ONE_BLOCK, false), (SAME_NODE, false)]


def test_the_manual_states_the_promises_that_are_checked() -> None:
    section = (TESTS.parent / "docs/API.md").read_text().split("## What a read promises")[1].split("\n## ")[0]
    stated = [line.split("**")[1] for line in section.splitlines() if line[:1].isdigit()]
    assert stated == [f"{promise}." for promise in PROMISES]


def test_a_run_needs_reads_of_each_kind() -> None:
    assert report_on(EACH_KIND).has_passed()
    assert not report_on([]).has_passed()
    report = report_on(EACH_KIND[:-1])
    assert not report.has_passed() and "checked no reads of proofs" in report.describe()


def test_a_broken_promise_or_an_invalid_answer_fails_the_run() -> None:
    report = report_on([*EACH_KIND, read(Kind.RECORD, Answer({"a": None}))])
    assert not report.has_passed() and SAME_NODE in report.describe()
    assert report.describe().endswith("checked reads: 9, broken promises: 1")
    assert not report_on(EACH_KIND, "The proof is forged.").has_passed()
