# SPDX-License-Identifier: Apache-2.0
"""The one place that decides what has become of a transaction."""
from typing import Any, Literal

Outcome = Literal["waiting", "saved", "final", "refused", "dropped", "lost"]


def decide_outcome(transaction: dict[str, Any]) -> Outcome:
    """While a transaction is "waiting", its actions must not be signed again.  Only a final block refuses it, because
    another chain can replace any other block, and apply it."""
    if transaction["status"] != "in_block":
        return transaction["status"] if transaction["status"] in ("dropped", "lost") else "waiting"
    is_applied = transaction["receipt"]["status"] == 0
    if transaction["final"]:
        return "final" if is_applied else "refused"
    return "saved" if is_applied and transaction["shared"] else "waiting"


def list_created_keys(transaction: dict[str, Any]) -> list[str]:
    """Returns the keys of the records that generated actions have created, such as running numbers.  They can still
    change until the transaction is final."""
    return [str(event["data"]["key"]) for event in transaction.get("receipt", {}).get("events", ())
            if event["text"].startswith("Created ") and isinstance(event["data"], dict) and "key" in event["data"]]
