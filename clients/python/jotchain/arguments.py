# SPDX-License-Identifier: Apache-2.0
"""Turns what a program passes into the arguments that a function takes."""
from collections.abc import Callable, Sequence
from typing import Any

from .decimals import pad_decimals
from .errors import ApiError
from .generated_update import Document, find_generated_update
from .transactions import PROTOCOL_ACTIONS


def _adapt_call(client: Any, function_of: Callable[[str], Document], call: Document) -> Document:
    if call["action"] in PROTOCOL_ACTIONS:
        return call
    try:
        function = function_of(call["action"])
    except ApiError as error:
        if not error.is_absent:
            raise
        return call  # A dry run explains an unknown function better.
    record = call.get("record")
    if isinstance(record, dict) and "revision" in record and (update := find_generated_update(client, function)):
        call = {"revision": record["revision"], **call, "record": update.strip_record(client, record)}
    return dict(pad_decimals(function["params"], call))


def adapt_arguments(client: Any, actions: Sequence[Document], function_of: Callable[[str], Document]) -> list[Document]:
    """Pads decimals, and lets a generated update take a record as it was read."""
    return [_adapt_call(client, function_of, dict(call)) for call in actions]
