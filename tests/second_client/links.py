"""SPEC section 9, Members and strangers: link tokens."""
from encoding import base64url, is_integer, require, sha256
from tokens import check_members, open_token

LINK_TOKEN_MAX, LIFETIME_MAX = 4_096, 86_400


def is_member(text, network, tls_key, now, keys):
    """Checks a link token, and returns whether its sender is a member.

    `tls_key` is the SubjectPublicKeyInfo of the sender's certificate. `keys` has the current keys
    of the wallets that are not revoked, by `kid`.
    """
    token = open_token(text, ("link+jwt",), LINK_TOKEN_MAX)
    payload = token.payload
    check_members(payload, ("aud", "iat", "exp", "link"))
    require(is_integer(payload["iat"]), "2.06", "/iat")
    require(is_integer(payload["exp"]), "2.06", "/exp")
    require(payload["link"] == base64url(sha256(tls_key)), "2.06", "/link")
    require(payload["aud"] == network, "4.02")
    require(payload["iat"] <= payload["exp"] <= payload["iat"] + LIFETIME_MAX, "4.03")
    if not payload["iat"] <= now <= payload["exp"] or token.kid not in keys:
        return False
    require(keys[token.kid].signed(token), "2.09")
    return True
