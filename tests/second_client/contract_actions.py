# SPDX-License-Identifier: Apache-2.0
"""SPEC section 5: the actions for contracts, which choose between a whole contract and one in parts."""
from actions import Action, Context, check_arguments, check_version, open_signed_token
from authority import Record
from contracts import check_whole_contract, register_whole, retire_functions, upload_whole
from encoding import require
from part_uploads import discard, upload_part
from parts import EarlierVersion, check_contract_in_parts, register_parts
from tokens import is_name


def check_contract(payload: object, version: int) -> None:
    """Checks the payload of a contract token in either form."""
    if version >= 4 and isinstance(payload, dict) and "parts" in payload:
        check_contract_in_parts(payload)
    else:
        check_whole_contract(payload, version)


def upload(context: Context, action: Record) -> None:
    if context.version >= 4 and "part" in action:
        upload_part(context, action)
    else:
        upload_whole(context, action)


def register(context: Context, action: Record) -> None:
    check_arguments(action, token=str)
    token, signer = open_signed_token(context, action["token"], "contract+jwt")
    payload = token.payload
    check_contract(payload, context.version)
    record = context.now.get("epochs", "contract." + payload["name"])
    check_version(record, payload)
    if record is not None and ("parts" in record or "parts" in payload):
        require(record["height"] != context.height, "5.26")
    earlier = EarlierVersion(context, record)
    if "parts" in payload:
        register_parts(context, token, signer, earlier)
    else:
        earlier.release_parts([])
        register_whole(context, token, signer, earlier.functions)


def retire(context: Context, action: Record) -> None:
    check_arguments(action, name=str)
    require(is_name(action["name"]), "5.03", "/name")
    record = context.now.get("epochs", "contract." + action["name"])
    require(record is not None and "retired" not in record, "5.26")
    retire_functions(context, EarlierVersion(context, record).functions)
    context.now.set("epochs", "contract." + action["name"], {**record, "retired": context.height})


CONTRACT_ACTIONS = {
    "contract.discard": Action(40_000, discard, version=4),
    "contract.register": Action(60_000, register),
    "contract.retire": Action(40_000, retire),
    "contract.upload": Action(40_000, upload)}
