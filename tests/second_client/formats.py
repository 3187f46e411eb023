"""SPEC section 5, Formats. Functions return None for a value that has no such form."""
import datetime
import hashlib
import re

from encoding import canonical
from tokens import is_name

KEY_MAX, DIGITS_MAX = 128, 18
DAY_SECONDS = 86_400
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


def read_instant(text: str) -> int | None:
    found = re.fullmatch("(.*)T([01][0-9]|2[0-3]):([0-5][0-9]):([0-5][0-9])Z", text)
    if not found or (days := read_date(found[1])) is None:
        return None
    return days * DAY_SECONDS + int(found[2]) * 3_600 + int(found[3]) * 60 + int(found[4])


def write_instant(seconds: int) -> str | None:
    days, rest = divmod(seconds, DAY_SECONDS)
    date = write_date(days)
    return date and f"{date}T{rest // 3_600:02}:{rest // 60 % 60:02}:{rest % 60:02}Z"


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


def is_format(name: object, version: int) -> bool:
    if name in ("instant", "organisation", "wallet"):
        return version >= 3
    return version >= 2 and isinstance(name, str) and bool(
        re.fullmatch("date|decimal:[1-9]|key|text", name) or (name.startswith("ref:") and is_name(name[4:])))


def has_format(text: str, name: str) -> bool:
    kind, _, argument = name.partition(":")
    if kind == "date":
        return read_date(text) is not None
    if kind == "instant":
        return read_instant(text) is not None
    if kind == "organisation":
        return bool(is_name(text))
    if kind == "wallet":  # the last character has two bits that must be 0
        return bool(re.fullmatch("[A-Za-z0-9_-]{42}[AEIMQUYcgkosw048]", text))
    if kind == "decimal":
        return read_decimal(text, int(argument)) is not None
    return kind == "text" or is_key(text)
