# SPDX-License-Identifier: Apache-2.0
"""Writes Python's decimals, dates and times as the texts that the ledger has for them."""
import datetime
from decimal import Decimal
from typing import Any

from .errors import InputError

EXPONENT_MAX = 40  # No column takes such a number, and it could have millions of digits.


def _write_instant(instant: datetime.datetime) -> str:
    if instant.utcoffset() is None:
        raise InputError("A datetime has no time zone. Give it a `tzinfo`, or use a date for a day.")
    return instant.astimezone(datetime.UTC).isoformat(timespec="seconds").replace("+00:00", "Z")


def write_native_values(value: Any) -> Any:
    """Returns a copy with a text for each Decimal, date and datetime."""
    if isinstance(value, Decimal):
        return format(value, "f") if abs(value.adjusted()) <= EXPONENT_MAX else str(value)
    if isinstance(value, datetime.datetime):
        return _write_instant(value)
    if isinstance(value, datetime.date):
        return value.isoformat()
    if isinstance(value, dict):
        return {name: write_native_values(member) for name, member in value.items()}
    return [write_native_values(item) for item in value] if isinstance(value, (list, tuple)) else value
