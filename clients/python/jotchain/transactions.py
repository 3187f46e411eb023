# SPDX-License-Identifier: Apache-2.0
"""Seals, sends and follows transactions."""
import functools
import time
from collections.abc import Callable
from typing import Any

from .disclosures import join_sd_jwt
from .encoding import sha256
from .errors import (ApiError, ArgumentError, InputError, JotchainError, LostError, NetworkError, RefusedError,
                     SignedOutError, UnconfirmedError, VerificationError)
from .outcome import decide_outcome
from .schema import Sealer
from .transport import api_path, function_path

ACTIONS_MAX = 64
POLL_SECONDS = 0.2
WAIT_SECONDS = 2
PROTOCOL_ACTIONS = {"approve_change", "evidence", "propose_change", "register_function", "register_wallet",
                    "restore_wallet", "retire_function", "revoke_wallet", "set_key", "set_params", "set_roles",
                    "withdraw_change", "contract.register", "contract.retire", "contract.upload",
                    "organisation.appoint", "organisation.confirm", "organisation.create", "organisation.grant",
                    "organisation.leave", "organisation.resume", "organisation.suspend", "staff.add", "staff.restore",
                    "staff.revoke", "staff.set_manager", "staff.set_roles", "organisation.accept",
                    "organisation.cancel", "contract.discard"}


def _check_proposal(proposal):
    """Nothing would seal the action of a contract inside a change."""
    for inner in proposal.get("actions", ()):
        if inner["action"] not in PROTOCOL_ACTIONS:
            raise InputError(f"Admins can only approve actions of the protocol. Submit {inner['action']} in another "
                             "transaction.")
        _check_proposal(inner)
    return proposal


def cache_functions(client: Any) -> Callable[[str], dict[str, Any]]:
    """Use the result for one transaction only, because a new version can make an argument private."""
    return functools.cache(lambda name: client.request(function_path(name)))


def seal_actions(client, actions, function_of=None):
    """Returns the actions and their disclosures."""
    if not 1 <= len(actions) <= ACTIONS_MAX:
        raise InputError(f"A transaction has 1 to {ACTIONS_MAX} actions, not {len(actions)}.")
    function_of = function_of or cache_functions(client)
    sealer, sealed = Sealer(), []
    try:
        for arguments in map(dict, actions):
            name = arguments.pop("action")
            is_protocol = name in PROTOCOL_ACTIONS
            checked = _check_proposal(arguments) if is_protocol else sealer.seal(function_of(name)["params"], arguments)
            sealed.append({"action": name} | checked)
    except ArgumentError as error:
        error.action = len(sealed)
        raise
    return sealed, sealer.disclosures


def send_transaction(client, token, disclosures, force=False):
    """Never signs again after a failure: a node could pretend one, and then have the actions executed twice."""
    transaction_id = sha256(token).hex()
    codes = "true" if force is True else force if isinstance(force, str) else ",".join(force or ())
    try:
        return client.request("/v1/tokens", {"force": codes or None},
                              join_sd_jwt(token, disclosures)) | {"id": transaction_id}
    except (ApiError, NetworkError, VerificationError) as error:
        if isinstance(error, ApiError) and "failure" in error.problem:
            raise RefusedError(error.problem["failure"]) from None
        is_uncertain = error.status != 503 and (error.status not in range(400, 500) or error.status == 408)
        # The first copy of a repeated request may have used the number, and a node that stops answers 503 at any point.
        if is_uncertain or error.code == "seq_used" or (error.status == 503 and "rule" not in error.problem):
            try:
                found = client.request_shared(api_path("transactions", transaction_id))
                if found["status"] not in ("dropped", "lost"):
                    return found
            except JotchainError as cause:
                is_uncertain = is_uncertain or not cause.is_absent
        if is_uncertain:
            raise UnconfirmedError(transaction_id) from error
        raise


def _is_complete(transaction, until):
    outcome = decide_outcome(transaction)
    if outcome == "lost":
        raise LostError(f"Transaction {transaction['id']} is no longer valid: {transaction['reason']}. "
                        "Submit it again.")
    if outcome == "refused":
        raise RefusedError(transaction["failure"])
    return outcome == "final" or (outcome == "saved" and until == "block")


def follow_transaction(client, transaction_id, until, timeout_seconds):
    """The node delays its answer until the transaction has the state.  An older one answers at once."""
    deadline, cause = time.monotonic() + timeout_seconds, None
    while True:
        begun = time.monotonic()
        query = {"wait": "block" if until == "block" else "final",
                 "timeout": int(max(0, min(WAIT_SECONDS, deadline - begun)))}
        try:
            transaction = client.request_shared(api_path("transactions", transaction_id), query, retry=False)
            if _is_complete(transaction, until):
                return transaction
        except JotchainError as error:
            if isinstance(error, SignedOutError) or (isinstance(error, ApiError) and error.code == "not_indexed"):
                raise UnconfirmedError(transaction_id) from error
            if not error.is_temporary:
                raise
            cause = error
        if time.monotonic() >= deadline:
            raise UnconfirmedError(transaction_id) from cause
        time.sleep(max(0, begun + POLL_SECONDS - time.monotonic()))
