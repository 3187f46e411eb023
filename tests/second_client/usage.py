"""SPEC section 3, Limits per second."""

from encoding import require
from state import State

COUNTS = ("bytes", "entries", "gas")


def count_transaction(state: State, iat: int, text: str, gas: int, params: dict[str, int]) -> None:
    """Adds a transaction to the record `finality/usage`, and checks rule 3.24. No entry can read
    the record, so it does not matter that it is written before the last one."""
    used = state.get("finality", "usage")
    if used is None or used["iat"] != iat:
        used = dict.fromkeys(COUNTS, 0)
    added = {"bytes": len(text) + 1, "entries": 1, "gas": gas}
    used = {name: used[name] + added[name] for name in COUNTS}
    require(all(used[name] <= params[f"block_{name}_max"] for name in COUNTS), "3.24")
    state.set("finality", "usage", {**used, "iat": iat})
