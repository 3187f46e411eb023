"""SPEC section 5, Contracts: whole contracts, and the steps that contracts in parts share with them."""
from collections.abc import Iterable

from actions import Context, check_arguments, check_version, read_function, write_function
from authority import Record, find_access
from encoding import is_hex, is_integer, require, sha256_hex
from ports import depth
from state import PROTOCOL_COLLECTIONS
from tokens import Token, are_names, check_members, is_name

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


def upload_whole(context: Context, action: Record) -> None:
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


def are_ids(value: object, most: int) -> bool:
    """Returns whether the value is a list of 1 to `most` hex ids."""
    return isinstance(value, list) and 1 <= len(value) <= most and all(map(is_hex, value))


def check_common_members(payload: Record) -> None:
    """Rule 2.06 for the members that both forms of a contract token have."""
    require(is_name(payload["name"]), "2.06", "/name")
    require(is_integer(payload["iat"]), "2.06", "/iat")
    require(is_integer(payload["version"], 1), "2.06", "/version")
    require(is_hex(payload["source"]), "2.06", "/source")


def check_declarations(value: Record, collections_max: int, are_roles_valid: bool) -> None:
    """Rule 2.06 from `collections` on, and then 5.09, for a whole contract or a description part.
    Their limits for `powerful_roles` differ, so the caller passes the result of that check."""
    collections = value["collections"]
    require(isinstance(collections, dict) and len(collections) <= collections_max
            and depth(collections) <= DEPTH_MAX and all(map(is_name, collections))
            and all(map(is_description, collections.values())), "2.06", "/collections")
    description = value.get("description", {})
    require(isinstance(description, dict) and depth(description) <= DEPTH_MAX, "2.06", "/description")
    require(are_roles_valid and value.get("powerful_roles") != [], "2.06", "/powerful_roles")
    require(not set(collections) & PROTOCOL_COLLECTIONS, "5.09", "/collections")


def check_whole_contract(payload: Record, version: int) -> None:
    """Rules 2.05 and 2.06, and then 5.09."""
    check_members(payload, ("name", "iat", "version", "source", "functions", "collections"),
                  ("description", "powerful_roles") if version >= 3 else ("description",))
    check_common_members(payload)
    require(are_ids(payload["functions"], FUNCTIONS_MAX), "2.06", "/functions")
    check_declarations(payload, COLLECTIONS_MAX, are_names(payload.get("powerful_roles", []), POWERFUL_ROLES_MAX))


def check_not_taken(context: Context, record: Record | None, contract: str) -> None:
    """Rule 5.24 for the record of a function's name or of a collection."""
    name = (record or {}).get("contract", contract)
    if name != contract:
        owner = context.now.get("epochs", "contract." + name)
        require("retired" in owner and (context.version < 4 or owner["height"] != context.height), "5.24")


def claim_collections(context: Context, contract: str, collections: Record, **members: str) -> None:
    """Rule 5.24. Writes the record of each collection, with the further `members`."""
    for name, description in sorted(collections.items()):
        check_not_taken(context, context.now.get("epochs", "collection." + name), contract)
        context.now.set("epochs", "collection." + name, {
            "contract": contract, "owned": "owned" in description, "shared": "shared" in description, **members})


def mark_powerful_roles(context: Context, declarations: Record) -> None:
    for role in declarations.get("powerful_roles", []):
        context.now.set("roles", "granted." + role, {})


def add_function(context: Context, payload: Record, function: Record) -> None:
    """Rules 5.24 and 5.10. Writes both records of a function. `payload` is that of the contract token."""
    contract = payload["name"]
    function = {**function, "contract": {"id": payload["source"], "name": contract}}
    registered = context.now.get("functions", function["name"])
    check_not_taken(context, registered, contract)
    check_version(registered, function)
    require(all(find_access(context.now, function).values()), "5.24")
    write_function(context, function, contract=contract)


def retire_functions(context: Context, names: Iterable[str]) -> None:
    for name in names:
        context.now.set("functions", name,
                        {**context.now.get("functions", name), "retired": context.height})


def write_contract(context: Context, token: Token, **members: object) -> None:
    """Writes `epochs/contract.NAME`. `members` replace those of the payload."""
    record = {name: value for name, value in token.payload.items() if name not in ("iat", "source_parts")}
    context.now.set("epochs", "contract." + record["name"],
                    {**record, **members, "height": context.height, "token": token.id})


def register_whole(context: Context, token: Token, signer: str, earlier_functions: Iterable[str]) -> None:
    """Steps 3 to 7 of Registering."""
    payload = token.payload
    context.now.set("epochs", "source." + payload["source"], take_upload(context, signer, payload["source"], "source"))
    claim_collections(context, payload["name"], payload["collections"])
    names: list[str] = []
    for upload_id in payload["functions"]:
        function = take_upload(context, signer, upload_id, "token")
        require(function["version"] == payload["version"] and function["name"] not in names, "5.26")
        add_function(context, payload, function)
        names.append(function["name"])
    retire_functions(context, set(earlier_functions) - set(names))
    write_contract(context, token, functions=sorted(names))
    mark_powerful_roles(context, payload)
