# SPDX-License-Identifier: Apache-2.0
"""Makes the action that changes some members of a record.  The generated update keeps private members and files that
it is not given, but needs the other ones again."""
from typing import Any

from .cleared_values import request_contracts_of, restore_cleared
from .errors import ArgumentError, InputError
from .generated_update import Document, GeneratedUpdate
from .schema import find_private_schema
from .transport import api_path, function_path


def _find_update(client: Any, collection: str) -> tuple[str, GeneratedUpdate]:
    """Also returns the name of the action."""
    for contract in request_contracts_of(client, collection):
        for name, action in contract.get("description", {}).get("actions", {}).items():
            if "retired" not in contract and (action.get("verb"), action.get("collection")) == ("update", collection):
                schema = client.request(function_path(name))["params"]["properties"]["record"]
                entry = contract["collections"][collection]
                return name, GeneratedUpdate(collection, entry, schema, contract["name"])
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
        record[name] = None
    elif schema["type"] == "array" and (is_optional or not find_private_schema(schema)):
        record[name] = []
    else:
        raise ArgumentError(("record", name), "cannot be empty")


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


def _empty_columns(client: Any, update: GeneratedUpdate, present: Document, record: Document, names: list[str]) -> None:
    """A public member that is to be emptied becomes None."""
    tables = client.request(api_path("registers", update.contract))["tables"] if names else []
    columns = {one["name"]: one for table in tables if table["name"] == update.collection for one in table["columns"]}
    for name in names:
        _empty_column(update, columns, present, record, name)


def _has_none(value: Any) -> bool:
    parts = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    return value is None or any(map(_has_none, parts))


def complete_record(client: Any, update: GeneratedUpdate, call: Document, earlier: Document | None) -> Document:
    """Returns the argument `record` of a call, with the public members that it does not name, and without those that
    it empties.  `earlier` is that of a call before it, which makes the revision that it names."""
    given: Document = call["record"]
    members = update.schema["properties"]
    unnamed = [name for name in members if name not in given and name != "remove_files" and not _is_kept(members[name])]
    if not given.keys() >= {*update.entry["key"]} or not (unnamed or _has_none(given)):
        return given
    present = update.rename(client.record(update.collection, update.make_key(given), raw=True) or {})
    if earlier is not None:
        present |= dict.fromkeys(members) | earlier
    record = {name: present[name] for name in unnamed if present.get(name) is not None}
    if record and earlier is None and call["revision"] > present["revision"]:
        raise ArgumentError(("record", min(record)), "is missing, and the node lacks this revision")
    given = restore_cleared(given, present)
    emptied = [name for name, value in given.items() if value is None and name in members]
    record |= {name: value for name, value in given.items() if name not in emptied}
    _empty_columns(client, update, present, record, emptied)
    return {name: value for name, value in record.items() if value is not None or name not in members}


def prepare_update(client: Any, collection: str, key: str, changes: Document) -> Document:
    action, update = _find_update(client, collection)
    stored = client.record(collection, key, raw=True)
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
    for name, value in restore_cleared(changes, present).items():
        if name not in members or (name in update.entry["key"] and value != present[name]):
            raise ArgumentError(("record", name), f"is not a member that {action} can change")
        if _is_emptying(members[name], value, present.get(name)):
            emptied.append(name)
        else:
            record[name] = value
    _empty_columns(client, update, present, record, emptied)
    return {"action": action, "record": record, "revision": revision}
