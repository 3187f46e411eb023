"""SPEC section 5, Contracts."""
from actions import (Action, Context, check_arguments, check_version, open_signed_token,
                     read_function, write_function)
from authority import Record, find_access
from encoding import is_hex, is_integer, require, sha256_hex
from ports import depth
from state import PROTOCOL_COLLECTIONS
from tokens import check_members, is_name

UPLOADS_MAX, UPLOAD_SECONDS = 160, 150 * 86_400
FUNCTIONS_MAX, COLLECTIONS_MAX, DEPTH_MAX, POWERFUL_ROLES_MAX = 64, 64, 24, 64


def list_uploads(context: Context, wallet_id: str) -> list[Record]:
    return (context.now.get("epochs", "uploads." + wallet_id) or {"uploads": []})["uploads"]


def has_expired(context: Context, item: Record) -> bool:
    return context.iat - item["iat"] > UPLOAD_SECONDS


def delete_upload(context: Context, wallet_id: str, upload_id: str) -> None:
    others = [item for item in list_uploads(context, wallet_id) if item["id"] != upload_id]
    context.now.delete("epochs", f"upload.{wallet_id}.{upload_id}")
    if others:
        context.now.set("epochs", "uploads." + wallet_id, {"uploads": others})
    else:
        context.now.delete("epochs", "uploads." + wallet_id)


def upload(context: Context, action: Record) -> None:
    if "source" in action:
        check_arguments(action, source=str)
        upload_id, record = sha256_hex(action["source"]), {"source": action["source"]}
    else:
        check_arguments(action, token=str)
        record = read_function(context, action["token"])
        upload_id = record["token"]
    sender = context.sender
    delete_upload(context, sender, upload_id)
    while (uploads := list_uploads(context, sender)) and (
            len(uploads) == UPLOADS_MAX or has_expired(context, uploads[0])):
        delete_upload(context, sender, uploads[0]["id"])
    context.now.set("epochs", f"upload.{sender}.{upload_id}", record)
    context.now.set("epochs", "uploads." + sender,
                    {"uploads": [*uploads, {"iat": context.iat, "id": upload_id}]})


def take_upload(context: Context, wallet_id: str, upload_id: str, member: str) -> Record:
    """Rule 5.25. `member` is one that only the wanted kind of upload has."""
    require(any(item["id"] == upload_id and not has_expired(context, item)
                for item in list_uploads(context, wallet_id)), "5.25")
    record = context.now.get("epochs", f"upload.{wallet_id}.{upload_id}")
    require(member in record, "5.25")
    delete_upload(context, wallet_id, upload_id)
    return record


def is_description(value: object) -> bool:
    return isinstance(value, dict) and all(value.get(flag, True) is True
                                           for flag in ("owned", "shared"))


def check_contract(payload: Record, version: int = 3) -> None:
    """Rules 2.05 and 2.06, and then 5.09."""
    check_members(payload, ("name", "iat", "version", "source", "functions", "collections"),
                  ("description", "powerful_roles") if version >= 3 else ("description",))
    require(is_name(payload["name"]), "2.06", "/name")
    require(is_integer(payload["iat"]), "2.06", "/iat")
    require(is_integer(payload["version"], 1), "2.06", "/version")
    require(is_hex(payload["source"]), "2.06", "/source")
    functions, collections = payload["functions"], payload["collections"]
    require(isinstance(functions, list) and 1 <= len(functions) <= FUNCTIONS_MAX
            and all(map(is_hex, functions)), "2.06", "/functions")
    require(isinstance(collections, dict) and len(collections) <= COLLECTIONS_MAX
            and depth(collections) <= DEPTH_MAX and all(map(is_name, collections))
            and all(map(is_description, collections.values())), "2.06", "/collections")
    description = payload.get("description", {})
    require(isinstance(description, dict) and depth(description) <= DEPTH_MAX, "2.06", "/description")
    roles = payload.get("powerful_roles", ["any"])
    require(isinstance(roles, list) and 1 <= len(roles) <= POWERFUL_ROLES_MAX and all(map(is_name, roles))
            and roles == sorted(set(roles)), "2.06", "/powerful_roles")
    require(not set(collections) & PROTOCOL_COLLECTIONS, "5.09", "/collections")


def check_not_taken(context: Context, record: Record | None, contract: str) -> None:
    """Rule 5.24 for the record of a function's name or of a collection."""
    owner = (record or {}).get("contract", contract)
    require(owner == contract or "retired" in context.now.get("epochs", "contract." + owner),
            "5.24")


def retire_functions(context: Context, names: list[str]) -> None:
    for name in names:
        context.now.set("functions", name,
                        {**context.now.get("functions", name), "retired": context.height})


def register(context: Context, action: Record) -> None:
    check_arguments(action, token=str)
    token, signer = open_signed_token(context, action["token"], "contract+jwt")
    payload, state = token.payload, context.now
    check_contract(payload, context.version)
    name, source = payload["name"], payload["source"]
    earlier = state.get("epochs", "contract." + name)
    check_version(earlier, payload)
    state.set("epochs", "source." + source, take_upload(context, signer, source, "source"))
    for collection, description in sorted(payload["collections"].items()):
        check_not_taken(context, state.get("epochs", "collection." + collection), name)
        state.set("epochs", "collection." + collection, {
            "contract": name, "owned": "owned" in description, "shared": "shared" in description})
    names = []
    for upload_id in payload["functions"]:
        function = {**take_upload(context, signer, upload_id, "token"),
                    "contract": {"id": source, "name": name}}
        require(function["version"] == payload["version"] and function["name"] not in names, "5.26")
        registered = state.get("functions", function["name"])
        check_not_taken(context, registered, name)
        check_version(registered, function)
        require(all(find_access(state, function).values()), "5.24")
        write_function(context, function, contract=name)
        names.append(function["name"])
    if earlier and "retired" not in earlier:
        retire_functions(context, [old for old in earlier["functions"] if old not in names])
    record = {member: value for member, value in payload.items() if member != "iat"}
    state.set("epochs", "contract." + name, {**record, "functions": sorted(names),
                                             "height": context.height, "token": token.id})
    for role in payload.get("powerful_roles", []):
        state.set("roles", "granted." + role, {})


def retire(context: Context, action: Record) -> None:
    check_arguments(action, name=str)
    require(is_name(action["name"]), "5.03", "/name")
    contract = context.now.get("epochs", "contract." + action["name"])
    require(contract is not None and "retired" not in contract, "5.26")
    retire_functions(context, contract["functions"])
    context.now.set("epochs", "contract." + action["name"], {**contract, "retired": context.height})


CONTRACT_ACTIONS = {
    "contract.register": Action(60_000, register),
    "contract.retire": Action(40_000, retire),
    "contract.upload": Action(40_000, upload)}
