"""Private values: digests and disclosures in the form that RFC 9901 defines for array elements."""
import os

from encoding import RuleBroken, base64url, canonical, from_base64url, parse_json, require, sha256

DISCLOSURE_MAX, SALT_LENGTH_MIN = 16_384, 22


def digest_of(disclosure):
    return base64url(sha256(disclosure.encode()))


def objects_in(value):
    """All objects in a value, including the value itself."""
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    if isinstance(value, list):
        for inner in value:
            yield from objects_in(inner)


def is_digest(value):
    return isinstance(value, dict) and len(value) == 1 and isinstance(value.get("..."), str)


def is_sealed(value):
    return isinstance(value, list) and len(value) == 1 and is_digest(value[0])


def digests_in(value):
    return [inner["..."] for inner in objects_in(value) if is_digest(inner)]


def has_digest_twice(value):
    digests = digests_in(value)
    return len(set(digests)) < len(digests)


def open_disclosure(text):
    """Rule 2.14. Returns the value."""
    require(len(text) <= DISCLOSURE_MAX, "2.14")
    try:
        parts = parse_json(from_base64url(text))
    except RuleBroken:
        raise RuleBroken("2.14") from None
    require(isinstance(parts, list) and len(parts) == 2, "2.14")
    salt, value = parts
    require(isinstance(salt, str) and len(salt.encode()) >= SALT_LENGTH_MIN, "2.14")
    require(not any("..." in inner or "_sd" in inner for inner in objects_in(value)), "2.14")
    return value


def split_sd_jwt(text):
    """Reads `TOKEN~DISCLOSURE~…~` or a token alone. Returns the token, and the values by their
    digests."""
    token, *disclosures = text.split("~")
    require(not disclosures or disclosures.pop() == "", "2.14")
    require(len(set(disclosures)) == len(disclosures), "2.14")
    return token, {digest_of(one): open_disclosure(one) for one in disclosures}


def join_sd_jwt(token, disclosures):
    return "~".join([token, *disclosures, ""]) if disclosures else token


def reveal(value, values):
    """Replaces each private value whose digest is in `values` by its plain value."""
    if is_sealed(value):
        return values.get(value[0]["..."], value)
    if isinstance(value, list):
        return [reveal(inner, values) for inner in value]
    if isinstance(value, dict):
        return {name: reveal(inner, values) for name, inner in value.items()}
    return value


def seal_value(value, disclosures):
    """Returns the value as it is on the ledger, and appends its disclosure."""
    disclosures.append(base64url(canonical([base64url(os.urandom(16)), value]).encode()))
    return [{"...": digest_of(disclosures[-1])}]


def seal(schema, value, disclosures):
    """Seals the private values of an action, whose function has `schema` as its `params`. Does not
    check them, so tests can also make invalid ones."""
    items, properties = schema.get("items", {}), schema.get("properties", {})
    if "..." in items.get("properties", {}):
        return value if value == [] or is_sealed(value) else seal_value(value, disclosures)
    if isinstance(value, list):
        return [seal(items, inner, disclosures) for inner in value]
    if isinstance(value, dict):
        return {name: seal(properties.get(name, {}), inner, disclosures)
                for name, inner in value.items()}
    return value
