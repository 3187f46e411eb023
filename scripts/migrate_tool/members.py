# SPDX-License-Identifier: Apache-2.0
"""Which id and roles each old wallet gets, and the actions that admit it.

The id of a wallet is the thumbprint of its first key, and only that key can sign its registration.  So a wallet that
has replaced its key keeps its id only if its owner still has the first key."""
import base64
import dataclasses
import json
from pathlib import Path
from typing import Any

from . import MigrationError, Records

TOKEN_BYTES_MAX = 65_536


@dataclasses.dataclass
class Member:
    id: str  # in the new network
    old_id: str
    key: str  # the thumbprint of its last key in the old network
    name: str
    roles: list[str]


def list_members(protocol: Records, same_id: list[str], new_id: list[str]) -> list[Member]:
    """Returns the wallets that are not revoked.  The lists contain ids or names of wallets with replaced keys."""
    keys = {record["wallet"]: key for key, record in protocol["keys"].items() if "jwk" not in record}
    members = [Member(wallet, wallet, keys[wallet], record["name"], record["roles"])
               for wallet, record in protocol["wallets"].items() if "revoked" not in record]
    undecided = [member for member in members if member.key != member.id]
    for given in *same_id, *new_id:
        found = [member for member in undecided if given in (member.old_id, member.name)]
        if len(found) != 1:
            raise MigrationError(f"{given} must name exactly one wallet that has replaced its key, and only once.")
        undecided.remove(found[0])
        if given in new_id:
            found[0].id = found[0].key
    if undecided:
        raise MigrationError(
            "These wallets have replaced their keys: " + ", ".join(f"{one.name} ({one.id})" for one in undecided) +
            ". Pass --same-id=WALLET for each one whose owner still has the file of the first key, and --new-id=WALLET "
            "for the others.")
    return sorted(members, key=lambda member: member.name)


def _read_token(path: Path) -> tuple[tuple[str, str | None], str]:
    """Returns `kid` and `sub`, and the token.  The node verifies it."""
    with open(path, encoding="ascii", errors="replace") as file:
        token = file.read(TOKEN_BYTES_MAX).strip()
    try:
        header, payload = (json.loads(base64.urlsafe_b64decode(part + "==")) for part in token.split(".")[:2])
        if header["typ"] == "wallet+jwt":
            return (str(header["kid"]), str(payload["sub"]) if "sub" in payload else None), token
    except (KeyError, TypeError, ValueError):
        pass
    raise MigrationError(f"{path} does not contain a wallet token. `jotchain wallet token` prints one.")


def plan_admissions(members: list[Member], files: list[Path]) -> list[tuple[Member, list[dict[str, Any]]]]:
    """Returns the actions for each member that has sent its tokens.  Admins come last, because a second admin makes
    approvals necessary."""
    read = {path: _read_token(path) for path in files}
    tokens, admissions = dict(read.values()), []
    used: set[tuple[str, str | None]] = set()
    for member in sorted(members, key=lambda member: "admin" in member.roles):
        first, last = (member.id, None), (member.key, member.id)
        needed: set[tuple[str, str | None]] = {first} if member.key == member.id else {first, last}
        if not needed & tokens.keys():
            continue
        # A thief may have the first key, so the same change replaces it.
        if not needed <= tokens.keys():
            raise MigrationError(f"{member.name} has replaced its key, so it needs two tokens: one of the first key, "
                                 f"and one of the present key with --new-key-of {member.id}.")
        actions = [{"action": "register_wallet", "token": tokens[first], "roles": member.roles}]
        if last in needed:
            actions.append({"action": "set_key", "token": tokens[last], "wallet": member.id})
        used |= needed
        admissions.append((member, actions))
    for path, (signer, _) in read.items():
        if signer not in used:
            raise MigrationError(f"{path} is not the token of a member of the old network, or that member was revoked. "
                                 "Nobody was admitted. `jotchain admit` admits new members.")
    return admissions
