"""SPEC section 3: the rules for block tokens that need no state, and follow-up blocks."""

from typing import Any

from blocks import work_hash, write_work
from encoding import require
from params import next_difficulty
from tokens import Token

ATTEMPTS_MAX = 256
FIRST_HEIGHT, LEASE_BLOCKS = 4, 1_024
BLOCKS_PER_SECOND = 16


def work_of(token: Token) -> int:
    return int(token.payload["work"], 16)


def is_follow_up(payload: dict[str, Any], parent_work: int) -> bool:
    """Whether a block with this payload is a follow-up block, if its version has them."""
    return payload["difficulty"] > 1 and payload["work"] == write_work(parent_work + 1)


def attempts_of(payload: dict[str, Any], follows_up: bool) -> int:
    """The factor of rule 3.08."""
    return min(ATTEMPTS_MAX, payload["difficulty"]) if follows_up else payload["difficulty"]


def difficulty_after(parent: Token, grandparent: Token | None, params: dict[str, int]) -> int:
    difficulty = parent.payload["difficulty"]
    if grandparent is None:
        return difficulty
    if is_follow_up(parent.payload, work_of(grandparent)):
        return max(difficulty, params["difficulty_min"])
    gap = max(parent.payload["iat"] - grandparent.payload["iat"], 1)
    return next_difficulty(parent.payload["height"] + 1, difficulty, gap, params)


def check_position_and_work(
    token: Token, parent: Token, grandparent: Token | None, rules: dict[str, Any]
) -> bool:
    """Rules 3.05 to 3.07, 3.22 and 3.08. Returns whether the block is a follow-up block."""
    payload = token.payload
    require(payload["prev_hash"] == parent.id, "3.05")
    require(payload["height"] == parent.payload["height"] + 1, "3.06")
    require(payload["difficulty"] == difficulty_after(parent, grandparent, rules["params"]), "3.07")
    follows_up = rules["protocol_version"] >= 2 and is_follow_up(payload, work_of(parent))
    require(follows_up or work_of(token) == work_of(parent) + payload["difficulty"], "3.22")
    require(work_hash(token) * attempts_of(payload, follows_up) < 2**256, "3.08")
    return follows_up


def check_time(token: Token, parent: Token, rules: dict[str, Any], now: int | None) -> None:
    """Rules 3.12 and 3.13."""
    iat, height = token.payload["iat"], token.payload["height"]
    may_be_equal = rules["protocol_version"] >= 2 and height % BLOCKS_PER_SECOND != 0
    require(iat >= parent.payload["iat"] + (0 if may_be_equal else 1), "3.12")
    require(now is None or iat <= now + rules["params"]["future_seconds_max"], "3.13")


def check_leader_and_lease(token: Token, parent: Token) -> None:
    """Rule 3.23 for a follow-up block, without the window."""
    height = token.payload["height"]
    require(token.kid == parent.kid, "3.23")
    require(height >= FIRST_HEIGHT and height % LEASE_BLOCKS != 0, "3.23")


def validate_without_state(token: Token, parent: Token, grandparent: Token, rules: dict[str, Any]) -> None:
    """Section 3, Headers without state, with known rules and without a clock."""
    require(token.payload["entries"]["count"] <= rules["params"]["block_entries_max"], "3.01")
    follows_up = check_position_and_work(token, parent, grandparent, rules)
    check_time(token, parent, rules, None)
    if follows_up:
        check_leader_and_lease(token, parent)


def is_in_window(height: int, finality: dict[str, Any]) -> bool:
    """`finality` is the record `finality/now` in the state of the parent."""
    interval = finality["checkpoint_interval"]
    return (
        height - finality["final"] <= 4 * interval + 12
        or height - finality["justified"] <= 2 * interval
    )
