# SPDX-License-Identifier: Apache-2.0
"""Private values, as section 12 of docs/SPEC.md defines them."""
from .encoding import decode_json, matches, sha256, to_base64url
from .errors import VerificationError, verify

DISCLOSURE_CHARACTERS_MAX = 16_384
SALT_BYTES_MIN = 22
DIGEST = {"...": ".*"}


def digest_of(disclosure):
    return to_base64url(sha256(disclosure))


def is_sealed(value):
    """Returns whether a private value is not revealed.  No revealed value can have this form."""
    return matches([DIGEST], value) and len(value) == 1


def _find_objects(value):
    if isinstance(value, dict):
        return [value, *_find_objects(list(value.values()))]
    return [found for item in value for found in _find_objects(item)] if isinstance(value, list) else []


def find_digests(value):
    return [found["..."] for found in _find_objects(value) if matches(DIGEST, found)]


def _open_disclosure(text):
    """Returns the digest and the value."""
    match len(text) <= DISCLOSURE_CHARACTERS_MAX and decode_json(text):
        case [str(salt), value] if len(salt.encode()) >= SALT_BYTES_MIN:
            if not any(found.keys() & {"...", "_sd"} for found in _find_objects(value)):
                return digest_of(text), value
    raise VerificationError("A disclosure is not valid.")


def join_sd_jwt(token, disclosures):
    return "~".join([token, *disclosures, ""]) if disclosures else token


def split_sd_jwt(text):
    """Returns the token, and the disclosed values by their digests."""
    token, *rest = text.split("~")
    verify(not any(rest[-1:]), "The last ~ is missing after the disclosures.")
    values = dict(map(_open_disclosure, rest[:-1]))
    verify(len(values) == len(rest[:-1]), "A disclosure occurs twice.")
    return token, values


def reveal(document, values):
    if isinstance(document, dict):
        return {name: reveal(member, values) for name, member in document.items()}
    if is_sealed(document):
        return values.get(document[0]["..."], document)
    return [reveal(item, values) for item in document] if isinstance(document, list) else document


def reveal_answer(answer):
    """Takes each value from its disclosure, because the digest does not cover the node's copy of it.  `private` keeps
    the reasons for the values that are missing.  `readers` has the organisations of restricted values."""
    if "private" not in answer:
        return answer
    values, missing = {}, {}
    for digest, item in answer["private"].items():
        if "disclosure" in item:
            computed, values[digest] = _open_disclosure(item["disclosure"])
            verify(computed == digest,
                   "The node has sent a private value that does not match its digest. Use another node.")
        else:
            missing[digest] = item
    readers = {digest: item["organisations"] for digest, item in answer["private"].items() if "organisations" in item}
    return reveal(answer | {"private": missing} | ({"readers": readers} if readers else {}), values)
