"""SPEC section 5, Formats. Functions return None for a value that has no such form."""
import datetime
import hashlib
import re

from encoding import canonical
from tokens import is_name

KEY_MAX, DIGITS_MAX = 128, 18
EPOCH = datetime.date(1970, 1, 1)


def is_key(text: str) -> bool:
    """Returns whether the text can be the key of a record."""
    return (1 <= len(text.encode()) <= KEY_MAX
            and not any(ord(c) < 0x20 or 0x7F <= ord(c) < 0xA0 for c in text))


def make_key(parts: list[object]) -> str:
    text: str = canonical(parts)
    return text if is_key(text) else hashlib.sha256(text.encode()).hexdigest()


def read_date(text: str) -> int | None:
    try:
        date = datetime.date.fromisoformat(text)
    except ValueError:
        return None
    return (date - EPOCH).days if date.isoformat() == text else None


def write_date(days: int) -> str | None:
    try:
        return (EPOCH + datetime.timedelta(days)).isoformat()
    except OverflowError:
        return None


def read_decimal(text: str, decimals: int) -> int | None:
    if not re.fullmatch(r"-?[0-9]{1,18}\.[0-9]{1,18}", text):
        return None
    units = int(text.replace(".", ""))
    return units if write_decimal(units, decimals) == text else None


def write_decimal(units: int, decimals: int) -> str | None:
    if not 1 <= decimals < DIGITS_MAX or abs(units) >= 10**DIGITS_MAX:
        return None
    whole, fraction = divmod(abs(units), 10**decimals)
    return f"{'-' if units < 0 else ''}{whole}.{fraction:0{decimals}}"


def is_format(name: object) -> bool:
    return isinstance(name, str) and bool(
        re.fullmatch("date|decimal:[1-9]|key|text", name) or (name.startswith("ref:") and is_name(name[4:])))


def has_format(text: str, name: str) -> bool:
    kind, _, argument = name.partition(":")
    if kind == "date":
        return read_date(text) is not None
    if kind == "decimal":
        return read_decimal(text, int(argument)) is not None
    return kind == "text" or is_key(text)
