"""SPEC section 11, Login: login tokens and access tokens."""
import re

from encoding import is_integer, require
from tokens import check_members, is_thumbprint, open_token

TOKEN_MAX, LIFETIME_MAX, LEEWAY = 4_096, 600, 300
MEMBERS = {"login+jwt": ("nonce",), "at+jwt": ("iss", "jti", "sub", "client_id")}
SCOPES = {"login+jwt": {"browser", "private", "sessions"},
          "at+jwt": {"browser", "page", "private", "sessions", "sign"}}


def scopes_of(text, typ, origins, now, key):
    """Checks a token, except for what the node must remember, and returns its scopes."""
    token = open_token(text, (typ,), TOKEN_MAX)
    payload = token.payload
    strings = ("aud", "scope", *MEMBERS[typ])
    check_members(payload, ("iat", "exp", *strings))
    require(is_integer(payload["iat"]) and is_integer(payload["exp"]), "2.06")
    require(all(isinstance(payload[name], str) and payload[name] for name in strings), "2.06")
    scopes = payload["scope"].split(" ")
    require(set(scopes) <= SCOPES[typ] and len(set(scopes)) == len(scopes), "2.06", "/scope")
    if typ == "login+jwt":
        require(re.fullmatch(r"[A-Za-z0-9_-]{64}", payload["nonce"]), "2.06", "/nonce")
    else:
        require(payload["iss"] == payload["aud"], "2.06", "/iss")
        require(re.fullmatch(r"[0-9a-f]{32}", payload["jti"]), "2.06", "/jti")
        require(is_thumbprint(payload["sub"]) and is_thumbprint(payload["client_id"]), "2.06")
    require(payload["aud"] in origins, "4.02")
    require(payload["iat"] <= payload["exp"] <= payload["iat"] + LIFETIME_MAX, "4.03")
    require(payload["iat"] <= now + LEEWAY, "4.04")
    require(now < payload["exp"], "4.05")
    require(token.kid == key.kid and key.signed(token), "2.09")
    return scopes
