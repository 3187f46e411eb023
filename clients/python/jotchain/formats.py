# SPDX-License-Identifier: Apache-2.0
"""The keyword `format` of a schema (docs/SPEC.md, section 5)."""
import datetime
import re
from decimal import Decimal


def _is_date(text: str) -> bool:
    try:
        return datetime.date.fromisoformat(text).isoformat() == text
    except ValueError:
        return False


def _is_instant(text: str) -> bool:
    return _is_date(text[:10]) and bool(re.fullmatch("T([01][0-9]|2[0-3])(:[0-5][0-9]){2}Z", text[10:]))


def _is_decimal(text: str, decimals: int) -> bool:
    return bool(re.fullmatch(rf"(?!-[0.]*$)-?(0|[1-9][0-9]{{0,{17 - decimals}}})\.[0-9]{{{decimals}}}", text))


def _is_key(text: str) -> bool:
    return 1 <= len(text.encode(errors="replace")) <= 128 and not re.search("[\0-\x1f\x7f-\x9f]", text)


def find_format_mismatch(name: str, text: str) -> str | None:
    """Returns the reason if the text does not have the format.  The node checks unknown formats."""
    if name == "date" and not _is_date(text):
        return "must be a date such as 2027-03-01"
    if name == "instant" and not _is_instant(text):
        return "must be a time in UTC such as 2027-03-01T14:30:00Z"
    if name == "organisation" and not re.fullmatch("[a-z][a-z0-9_]{0,63}", text):
        return "must be the id of an organisation"
    if name == "wallet" and not re.fullmatch("[A-Za-z0-9_-]{42}[AEIMQUYcgkosw048]", text):
        return "must be the id of a wallet"
    if (decimal := re.fullmatch("decimal:([1-9])", name)) and not _is_decimal(text, int(decimal[1])):
        return (f"must be a number such as 12.{'5':0<{decimal[1]}}, with at most 18 digits, "
                f"and at most {decimal[1]} after the point")
    if (name == "key" or name.startswith("ref:")) and not _is_key(text):
        return "must have 1 to 128 bytes and no control characters"
    return None


def find_range_mismatch(name: str, description: str, text: str) -> str | None:
    """Returns the reason if a text of this format is outside the range that the description of a decimal states."""
    decimal, limits = re.fullmatch("decimal:([1-9])", name), re.fullmatch(r"from (\S+) to (\S+)", description)
    if not decimal or not limits or not all(_is_decimal(limit, int(decimal[1])) for limit in limits.groups()):
        return None
    lowest, highest = map(Decimal, limits.groups())
    return None if lowest > highest or lowest <= Decimal(text) <= highest else f"must be {description}"
