"""Checks a history against "What a read promises" in docs/API.md.  It uses no node and no clock.

Each function in PROMISES yields the reads that break one promise."""
from collections.abc import Callable, Iterator

from .history import Answer, History, Kind, Ledger, Note, Read

READS_OF_NEWEST_BLOCK = Kind.RECORD, Kind.PRIVATE_RECORD, Kind.LIST, Kind.PLAIN_LIST, Kind.TRANSACTION
LIFE_OF_NOTE = None, Note(1, has_text=True), Note(1, has_text=False)  # The writers take it only forwards.


def shows_block(answer: Answer, ledger: Ledger, height: int) -> bool:
    return height <= ledger.height and all(note == ledger.find_note(key, height) for key, note in answer.notes.items())


def is_earlier(note: Note | None, other: Note | None) -> bool:
    return other in LIFE_OF_NOTE and note in LIFE_OF_NOTE[:LIFE_OF_NOTE.index(other)]


def lacks_block(read: Read, ledger: Ledger, height: int) -> bool:
    """Returns True if a read of the newest block is older than the final block at this height."""
    answer = read.answer
    if read.kind not in READS_OF_NEWEST_BLOCK:
        return False
    if status := answer.status:
        applied = ledger.transaction_heights.get(status.transaction)
        return applied is not None and applied <= height and status.block not in ledger.blocks
    if answer.height is not None and answer.height < height:
        return True
    return any(is_earlier(note, ledger.find_note(key, height)) for key, note in answer.notes.items())


def contradicts_ledger(answer: Answer, ledger: Ledger) -> bool:
    """Looks only at what the answer calls final."""
    if page := answer.page:
        expected = [change for change in ledger.changes if page.after < change.height <= page.until]
        return page.until > ledger.height or list(page.changes) != expected
    if (status := answer.status) and status.is_final:
        if status.block is None or status.block not in ledger.blocks:
            return True
        applied = ledger.transaction_heights.get(status.transaction)
        return applied != (status.block.height if status.is_applied else None)
    return answer.is_final and (answer.height is None or not shows_block(answer, ledger, answer.height))


def may_show_later_erasure(read: Read, eraser: str, ledger: Ledger) -> bool:
    """An erased value is missing at earlier heights too, and a plain list cannot tell that from a record without it.
    The list is older than the erasure if that has arrived during the request, or has not been final."""
    has_arrived = read.tip not in ledger.blocks or ledger.find_note(eraser, read.tip.height) is not None
    is_later = not read.is_steady or ledger.find_note(eraser, read.final.height) is None
    return read.kind is Kind.PLAIN_LIST and is_later and has_arrived


def has_whole_transactions(read: Read, history: History) -> bool:
    notes = read.answer.notes
    for key, note in notes.items():
        if note not in LIFE_OF_NOTE:
            return False
        eraser = history.erasers.get(key)
        if note and eraser is None and not note.has_text:
            return False
        if note and eraser and eraser in notes and note.has_text != (notes[eraser] is None):
            if note.has_text or not may_show_later_erasure(read, eraser, history.ledger):
                return False
    return True


def find_height_read(read: Read, ledger: Ledger) -> int | None:
    """Returns the height of the block that was read, if it is known and has become final.  The read model gets a block
    a moment before the node reports it, so a list counts only if it names its height."""
    if not read.is_steady or read.tip not in ledger.blocks:
        return None
    height = read.tip.height if read.kind in (Kind.RECORD, Kind.PRIVATE_RECORD) else read.answer.height
    return height if height is not None and height <= read.tip.height else None


def check_one_block(history: History) -> Iterator[Read]:
    """Replaced blocks are gone at the end, so their reads are only checked for whole transactions."""
    for read in history.reads:
        height = find_height_read(read, history.ledger)
        differs = height is not None and not shows_block(read.answer, history.ledger, height)
        if differs or not has_whole_transactions(read, history):
            yield read


def check_final_data(history: History) -> Iterator[Read]:
    for read in history.reads:
        if read.final not in history.ledger.blocks or contradicts_ledger(read.answer, history.ledger):
            yield read


def check_same_node(history: History) -> Iterator[Read]:
    reported: dict[tuple[str, int], int] = {}  # the greatest final height
    for read in history.reads:
        disk = read.node, read.disk
        reported[disk] = max(reported.get(disk, 0), read.final.height)
        if read.tip.height < reported[disk] or lacks_block(read, history.ledger, reported[disk]):
            yield read
        if (status := read.answer.status) and status.is_final and status.block:
            reported[disk] = max(reported[disk], status.block.height)


def check_other_node(history: History) -> Iterator[Read]:
    """The readers pass `known_final` as `at`.  `check_final_data` compares the notes."""
    return (read for read in history.reads if read.kind is Kind.LIST_AT and read.answer.height != read.known_final)


def check_private_values(history: History) -> Iterator[Read]:
    return (read for read in history.reads if not read.answer.texts.items() <= history.texts[read.node].items())


PROMISES: dict[str, Callable[[History], Iterator[Read]]] = {
    "An answer shows one block": check_one_block,
    "Final data never changes": check_final_data,
    "A node keeps what it has called final": check_same_node,
    "A height carries over to other nodes": check_other_node,
    "A private value is right or missing": check_private_values,
}


def find_broken_promises(history: History) -> list[tuple[str, Read]]:
    return [(promise, read) for promise, check in PROMISES.items() for read in check(history)]
