# SPDX-License-Identifier: Apache-2.0
"""A node sees the private values that it receives (docs/SPEC.md, "Values of organisations")."""
import json
from collections.abc import Iterable, Sequence
from typing import Any

from .errors import ApiError, NewReadersError, WrongOrganisationError
from .schema import READERS, Sealer
from .transactions import PROTOCOL_ACTIONS
from .transport import api_path, function_path


def _has_restricted_values(client: Any, call: dict[str, Any]) -> bool:
    if call["action"] in PROTOCOL_ACTIONS:
        return False
    schema, sealer = client.request(function_path(call["action"]))["params"], Sealer()
    if READERS in schema.get("properties", {}):
        sealer.seal(schema, {name: value for name, value in call.items() if name != "action"})
    return bool(sealer.disclosures)


def _list_reader_sources(schema: dict[str, Any]) -> list[dict[str, str]]:
    """Any admin can write this list, so its parts can be missing."""
    text = schema.get("properties", {}).get(READERS, {}).get("description", "")
    try:
        sources = json.loads(text.removeprefix("readers ")) if text.startswith("readers [") else []
    except ValueError:
        return []
    return [{name: part for name, part in source.items() if isinstance(part, str)}
            for source in sources if isinstance(source, dict)]


def _find_argument(values: Any, path: str | None) -> Any:
    if path is None:
        return None
    for name in path.split("."):
        values = values.get(name) if isinstance(values, dict) else None
    return values


def has_private_values(schema: dict[str, Any], value: Any) -> bool:
    """A digest counts too, because a contract cannot tell it from a new value."""
    if "..." in schema.get("items", {}).get("properties", {}):
        return bool(value != [])
    if isinstance(value, list):
        return any(has_private_values(schema.get("items", {}), item) for item in value)
    return isinstance(value, dict) and any(
        has_private_values(part, value[name]) for name, part in schema.get("properties", {}).items() if name in value)


def changes_readers(schema: dict[str, Any], call: dict[str, Any], stored: dict[str, Any]) -> bool:
    """Returns whether a generated update changes a member that names a reader of the stored record."""
    for source in _list_reader_sources(schema):
        named, before = (_find_argument(values, source.get("argument")) for values in (call, {"record": stored}))
        if named != before and (named is not None or "member" not in source):
            return True
    return False


def _complete_call(client: Any, schema: dict[str, Any], call: dict[str, Any]) -> dict[str, Any]:
    sources, given = _list_reader_sources(schema), call.get(READERS, [])
    if not sources or not isinstance(given, list) or not has_private_values(schema, call):
        return call
    readers = [*given]
    for source in sources:
        found, key = _find_argument(call, source.get("argument")), _find_argument(call, source.get("key"))
        if found is None and "collection" in source and isinstance(key, (str, int)):
            found = _find_argument(client.record(source["collection"], str(key), current=True), source.get("member"))
        if found and isinstance(found, str) and found not in readers:
            readers.append(found)
    return call | {READERS: readers}


def _find_or_empty(client: Any, *path: str) -> dict[str, Any]:
    """Returns an empty dictionary if the node has no such thing."""
    try:
        return dict(client.request(api_path(*path)))
    except ApiError as error:
        if not error.is_absent:
            raise
        return {}


def add_declared_readers(client: Any, sender: str, actions: Sequence[dict[str, Any]]) -> Sequence[dict[str, Any]]:
    """Returns the actions with the readers that their functions take from arguments and stored records
    (docs/SPEC.md, "Readers that follow from a member").  `sender` is the id of a wallet or of its key."""
    if not _find_or_empty(client, "wallets", sender).get("organisation"):
        return actions
    names = {call["action"] for call in actions}.difference(PROTOCOL_ACTIONS)
    schemas = {name: _find_or_empty(client, "functions", name).get("params", {}) for name in names}
    return [_complete_call(client, schemas.get(call["action"], {}), call) for call in actions]


def check_readers(client: Any, actions: Iterable[dict[str, Any]]) -> None:
    """Raises NewReadersError if staff may rely on an earlier version, which kept arguments within an organisation."""
    for name in sorted({call["action"] for call in actions}.difference(PROTOCOL_ACTIONS)):
        opened = client.request(function_path(name)).get("opened", {})
        if opened.get("restricted"):
            raise NewReadersError(f"In version {opened['version']} of {name}, only your organisation and those that "
                                  f"you named could read {', '.join(opened['arguments'])}. Now others can, so nothing "
                                  "was sent. If you agree, pass accept_new_readers=True.")


def check_receiver(client: Any, sender: str, actions: Iterable[dict[str, Any]]) -> None:
    """Raises WrongOrganisationError if the actions have private values that the organisation of the node may not read.
    `sender` is the id of a wallet or of its key."""
    own = _find_or_empty(client, "wallets", sender).get("organisation")
    if not own:
        return
    receiver = client.request("/v1/status").get("organisation")
    for call in actions:
        if receiver not in (own, *call.get(READERS, ())) and _has_restricted_values(client, call):
            raise WrongOrganisationError(f"This node may not read the private values of {call['action']}, so they were "
                                         f"not sent. Use a node of {own}.")
