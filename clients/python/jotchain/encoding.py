# SPDX-License-Identifier: Apache-2.0
"""Bytes, hashes and JSON, as section 1 of docs/SPEC.md defines them."""
import base64
import hashlib
import json
import re

from .errors import InputError, VerificationError, verify

DEPTH_MAX = 32


def sha256(*parts):
    return hashlib.sha256(b"".join(part.encode() if isinstance(part, str) else part for part in parts)).digest()


def to_base64url(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def from_base64url(text):
    """Accepts only what `to_base64url` writes."""
    message = "The data is damaged: a text is not base64url."
    verify(matches("[A-Za-z0-9_-]*", text) and len(text) % 4 != 1, message)
    data = base64.urlsafe_b64decode(text + "==")
    verify(to_base64url(data) == text, message)
    return data


def matches(form, value):
    """`form` is a function that accepts a value, a pattern for a text, a list with the form of all items, or a
    dictionary in which optional members end with a question mark."""
    if callable(form):
        return form(value)
    if type(form) is not type(value):
        return False
    if isinstance(form, str):
        return re.fullmatch(form, value, re.DOTALL) is not None
    if isinstance(form, list):
        return all(matches(form[0], item) for item in value)
    members = {name.rstrip("?"): inner for name, inner in form.items()}
    return (members.keys() & form.keys() <= value.keys() <= members.keys()
            and all(matches(members[name], member) for name, member in value.items()))


def _is_storable(value, depth=0):
    if depth > DEPTH_MAX:
        return False
    if isinstance(value, dict):
        return matches(["[\x01-\x7f]*"], list(value)) and _is_storable(list(value.values()), depth)
    if isinstance(value, list):
        return all(_is_storable(item, depth + 1) for item in value)
    if isinstance(value, int):
        return abs(value) < 2 ** 53
    return value is None or matches("[^\0\ud800-\udfff]*", value)


def canonical_json(value):
    """Returns bytes.  Refuses what nodes would refuse."""
    if not _is_storable(value):
        raise InputError("The ledger stores only JSON with whole numbers, valid Unicode text, ASCII member names and "
                         f"at most {DEPTH_MAX} levels.")
    return json.dumps(value, ensure_ascii=False, separators=(",", ":"), sort_keys=True).encode()


def parse_json(data):
    """Unlike json.loads, refuses duplicate members and fractions."""
    message = "The data is damaged: it is not JSON that the protocol allows."

    def read_object(members):
        verify(len(dict(members)) == len(members), message)
        return dict(members)

    def read_integer(digits):
        verify(digits != "-0", message)
        return int(digits)

    try:
        value = json.loads(data.decode(), object_pairs_hook=read_object, parse_int=read_integer)
    except (ValueError, RecursionError):
        raise VerificationError(message) from None
    verify(_is_storable(value), message)
    return value


def encode_json(value):
    return to_base64url(canonical_json(value))


def decode_json(text):
    return parse_json(from_base64url(text))
