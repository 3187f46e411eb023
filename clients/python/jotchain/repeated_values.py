# SPDX-License-Identifier: Apache-2.0
"""A private value that is submitted again would be stored twice, and would remove a sign-off.  docs/SPEC.md,
"Repeated values", says when a client leaves it out instead."""
import contextlib
from collections.abc import Iterable, Iterator, Sequence
from typing import Any, NamedTuple
from urllib.parse import quote

from .disclosures import find_digests, reveal_answer
from .encoding import canonical_json
from .errors import ApiError, ArgumentError, SignedOutError
from .generated_update import Document, find_generated_update
from .readers import changes_readers, has_private_values
from .schema import READERS, Sealer
from .transport import api_path, function_path

KEY_CHARACTERS_MAX = 3_000  # The node limits the size of a request.


class _Record(NamedTuple):
    key: str
    stored: Document
    shown: Document
    items: Document  # by digest


def _read_records(client: Any, collection: str, keys: Iterable[str]) -> Iterator[_Record]:
    batches: list[list[str]] = [[]]
    for key in keys:
        if len(quote(",".join(batches[-1]), safe="")) > KEY_CHARACTERS_MAX:
            batches.append([])
        batches[-1].append(key)
    for batch in batches:
        page = client.request(api_path("private", collection), {"key": batch, "limit": len(batch)})
        for row, shown in zip(page["records"], reveal_answer(page)["records"], strict=True):
            yield _Record(row["key"], row["value"], shown["value"], page["private"])


def _omit_in_call(params: Document, call: Document, record: _Record, named: list[str | None]) -> None:
    """`named` has the organisation of the sender, and those that the record names."""
    # The contract refuses the action if the record has another revision by then.
    if call["revision"] != record.stored.get("revision") or changes_readers(params, call, record.stored):
        return
    readers = {one for one in [*named, *call.get(READERS, ())] if one and READERS in params["properties"]}
    given = call["record"]
    needed = {*params["properties"]["record"].get("required", ()), *given.get("remove_files", ())}

    def is_repeated(name: str) -> bool:
        items = [record.items.get(digest, {}) for digest in find_digests(record.stored.get(name))]
        return bool(items) and canonical_json(given[name]) == canonical_json(record.shown[name]) and all(
            "disclosure" in item and set(item.get("organisations", ())) == readers for item in items)
    call["record"] = {name: value for name, value in given.items() if name in needed or not is_repeated(name)}


def _omit_in_calls(client: Any, sender: str, name: str, calls: list[Document]) -> None:
    function = client.request(function_path(name))
    params = function["params"]
    calls = [call for call in calls if has_private_values(params, {"record": call["record"]})]
    if not calls or not (update := find_generated_update(client, function)):
        return
    first_calls: dict[str, Document] = {}  # by key; a later one has another revision
    for call in calls:
        Sealer().seal(params, {argument: value for argument, value in call.items() if argument != "action"})
        first_calls.setdefault(update.make_key(call["record"]), call)
    organisation = client.request(api_path("wallets", sender)).get("organisation")
    for record in _read_records(client, update.collection, first_calls):
        named = [organisation, *map(record.stored.get, update.entry.get("readers", ()))]
        _omit_in_call(params, first_calls[record.key], record, named)


def omit_repeated_values(client: Any, sender: str, actions: Sequence[Document]) -> Sequence[Document]:
    """Returns the actions without the private values that their generated updates only repeat.  `sender` is the id of
    a wallet or of its key."""
    copies = [dict(call) for call in actions]
    calls = [call for call in copies if "record" in call and "revision" in call]
    for name in {call["action"] for call in calls}:
        # A sender who cannot read the records can still write.  The caller reports wrong arguments with their place.
        with contextlib.suppress(ApiError, SignedOutError, ArgumentError):
            _omit_in_calls(client, sender, name, [call for call in calls if call["action"] == name])
    return copies
