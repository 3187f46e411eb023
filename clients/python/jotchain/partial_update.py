# SPDX-License-Identifier: Apache-2.0
"""Makes the action that changes some members of a record.  The generated update keeps private members and files that
it is not given, but needs the other ones again."""
from http import HTTPStatus
from typing import Any

from .errors import ApiError, ArgumentError, InputError
from .generated_update import Document, GeneratedUpdate, request_contracts_of
from .schema import find_private_schema
from .transport import api_path, function_path


def _find_update(client: Any, collection: str) -> tuple[str, str, GeneratedUpdate]:
    """Also returns the names of the contract and of the action."""
    for contract in request_contracts_of(client, collection):
        for name, action in contract.get("description", {}).get("actions", {}).items():
            if "retired" not in contract and (action.get("verb"), action.get("collection")) == ("update", collection):
                schema = client.request(function_path(name))["params"]["properties"]["record"]
                entry = contract["collections"][collection]
                return contract["name"], name, GeneratedUpdate(collection, entry, schema)
    raise InputError(f"No contract has a generated update for {collection}. Check the name, or use `submit`.")


def _has_private_part(schema: Document) -> bool:
    members = schema.get("properties", {})
    parts = [schema["items"]] if "items" in schema else members.values()
    return "..." in members or any(map(_has_private_part, parts))


def _is_kept(schema: Document) -> bool:
    return _has_private_part(schema) or "@file" in schema.get("items", schema).get("properties", {})


def _empty_member(update: GeneratedUpdate, record: Document, name: str) -> None:
    schema = update.schema["properties"][name]
    is_optional = name not in update.entry["schema"].get("required", ())
    if is_optional and "@file" in schema.get("properties", {}):
        record["remove_files"] = [*record.get("remove_files", ()), name]
    elif is_optional and not _is_kept(schema) and name not in update.entry.get("defaults", {}):
        record.pop(name, None)
    elif schema["type"] == "array" and (is_optional or not find_private_schema(schema)):
        record[name] = []
    else:
        raise ArgumentError(("record", name), "cannot be empty")


def _request_columns(client: Any, contract: str, collection: str) -> dict[str, Document]:
    """Returns no columns if the node is too old to describe them."""
    try:
        tables = client.request(api_path("registers", contract))["tables"]
    except ApiError as error:
        if error.status != HTTPStatus.NOT_FOUND:
            raise
        return {}
    return {column["name"]: column for table in tables if table["name"] == collection for column in table["columns"]}


def _is_emptying(schema: Document, value: Any, stored: Any) -> bool:
    """`[]` empties a private value too, unless it only repeats the stored one."""
    plain = find_private_schema(schema)
    return value is None or (value == [] != stored and plain is not None and plain["type"] != "array")


def _empty_column(update: GeneratedUpdate, columns: dict[str, Document], present: Document, record: Document,
                  name: str) -> None:
    """While the type of a column changes, its value can be in the column that it replaces.  So emptying includes that
    one, and a required column needs a value in one of the two."""
    def is_checked(one: str) -> bool:
        return one in columns and columns[one]["presence"] in ("required", "required_in_new_records")

    replaced, successor = (columns.get(name, {}).get(part, "") for part in ("replaces", "successor"))
    is_needed = is_checked(name) or (is_checked(successor) and (present | record).get(successor, []) == [])
    has_old = present.get(replaced, []) != []
    if is_needed and (has_old or present.get(name, []) != []):
        raise ArgumentError(("record", name), "cannot be empty")
    if has_old and replaced not in update.schema["properties"]:
        raise ArgumentError(("record", name), f"has a value in {replaced} that no update removes")
    if has_old:
        _empty_member(update, record, replaced)
    if name in present or name in update.entry.get("defaults", {}):
        _empty_member(update, record, name)


def prepare_update(client: Any, collection: str, key: str, changes: Document) -> Document:
    contract, action, update = _find_update(client, collection)
    stored = client.record(collection, key)
    if stored is None:
        raise InputError(f"The collection {collection} has no record {key}.")
    present, members = update.rename(stored), update.schema["properties"]
    revision = changes.get("revision", present["revision"])
    record = {name: value for name, value in present.items() if name in members and not _is_kept(members[name])}
    if "revision" in changes:
        changes = update.strip_record(client, {name: present[name] for name in update.entry["key"]} | changes)
    elif len(renamed := update.rename(changes)) == len(changes):  # otherwise a name is refused below
        changes = renamed
    emptied = []
    for name, value in changes.items():
        if name not in members or (name in update.entry["key"] and value != present[name]):
            raise ArgumentError(("record", name), f"is not a member that {action} can change")
        if _is_emptying(members[name], value, present.get(name)):
            emptied.append(name)
        else:
            record[name] = value
    columns = _request_columns(client, contract, collection) if emptied else {}
    for name in emptied:
        _empty_column(update, columns, present, record, name)
    return {"action": action, "record": record, "revision": revision}
