# SPDX-License-Identifier: Apache-2.0
"""Turns what a program passes into the arguments that a function takes."""
from collections.abc import Callable, Sequence
from typing import Any

from .decimals import pad_decimals
from .errors import ApiError
from .generated_update import Document, find_generated_update
from .partial_update import complete_record
from .transactions import PROTOCOL_ACTIONS


def _adapt_call(client: Any, function_of: Callable[[str], Document], call: Document,
                made: dict[tuple[str, str, int], Document]) -> Document:
    """`made` has the records of earlier updates, by their collection, their key and the revision that they make."""
    if call["action"] in PROTOCOL_ACTIONS:
        return call
    try:
        function = function_of(call["action"])
    except ApiError as error:
        if not error.is_absent:
            raise
        return call  # A dry run explains an unknown function better.
    record = call.get("record")
    revision = call.get("revision", record.get("revision")) if isinstance(record, dict) else None
    if isinstance(revision, int) and (update := find_generated_update(client, function)):
        if "revision" in call["record"]:
            call |= {"revision": revision, "record": update.strip_record(client, call["record"])}
        place = update.collection, update.make_key(call["record"])
        before = made.get((*place, revision))
        call["record"] = made[*place, revision + 1] = complete_record(client, update, call, before)
    return dict(pad_decimals(function["params"], call))


def adapt_arguments(client: Any, actions: Sequence[Document], function_of: Callable[[str], Document]) -> list[Document]:
    """Pads decimals.  A generated update can have a record as it was read, or only some of its members."""
    made: dict[tuple[str, str, int], Document] = {}
    return [_adapt_call(client, function_of, dict(call), made) for call in actions]
