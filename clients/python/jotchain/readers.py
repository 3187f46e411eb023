# SPDX-License-Identifier: Apache-2.0
"""A node sees the private values that it receives (docs/SPEC.md, "Values of organisations")."""
from collections.abc import Iterable
from typing import Any

from .errors import ApiError, NewReadersError, WrongOrganisationError
from .schema import READERS, Sealer
from .transactions import PROTOCOL_ACTIONS
from .transport import api_path


def _has_restricted_values(client: Any, call: dict[str, Any]) -> bool:
    if call["action"] in PROTOCOL_ACTIONS:
        return False
    schema, sealer = client.request(api_path("functions", call["action"]))["params"], Sealer()
    if READERS in schema.get("properties", {}):
        sealer.seal(schema, {name: value for name, value in call.items() if name != "action"})
    return bool(sealer.disclosures)


def check_readers(client: Any, actions: Iterable[dict[str, Any]]) -> None:
    """Raises NewReadersError if staff may rely on an earlier version, which kept arguments within an organisation."""
    for name in sorted({call["action"] for call in actions}.difference(PROTOCOL_ACTIONS)):
        opened = client.request(api_path("functions", name)).get("opened", {})
        if opened.get("restricted"):
            raise NewReadersError(f"In version {opened['version']} of {name}, only your organisation and those that "
                                  f"you named could read {', '.join(opened['arguments'])}. Now others can, so nothing "
                                  "was sent. If you agree, pass accept_new_readers=True.")


def check_receiver(client: Any, sender: str, actions: Iterable[dict[str, Any]]) -> None:
    """Raises WrongOrganisationError if the actions have private values that the organisation of the node may not read.
    `sender` is the id of a wallet or of its key."""
    try:
        own = client.request(api_path("wallets", sender)).get("organisation")
    except ApiError as error:
        if not error.is_absent:
            raise
        return
    if not own:
        return
    receiver = client.request("/v1/status").get("organisation")
    for call in actions:
        if receiver not in (own, *call.get(READERS, ())) and _has_restricted_values(client, call):
            raise WrongOrganisationError(f"This node may not read the private values of {call['action']}, so they were "
                                         f"not sent. Use a node of {own}.")
