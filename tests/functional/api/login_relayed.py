"""A malicious node cannot pass a login on to another node, and gets neither api.key nor an access token.
A login is valid once.  PyJWT and the second client verify the access token."""
# Threat: relayed-login, api-key, stolen-access-token
import json
import time

import jwt
from cryptography.hazmat.primitives import serialization

from harness import claims_of, fetch
from logins import scopes_of
from signin import Relay, Wallet, call, create_network_with
from tokens import key_of_modulus

alice, stranger = Wallet("alice"), Wallet("bob")
node = create_network_with(alice).start(mine=False)
assert not (node.home / "sessions.key").exists(), "a start must not generate an RSA key"

# The relay fails, whether it sends its own address as Host or that of the node.
relay = Relay(node)
for relay.host in (None, node.api.removeprefix("http://")):
    assert "relayed" in node.cli("login", "--node", relay.api, code=1)
    assert claims_of(relay.requests[-1][2])["aud"] == relay.api
assert node.get("/v1/sessions", signed_in=True) == {"sessions": []}
for origin in (node.api.replace("127.0.0.1", "localhost"), node.api.replace("http", "https"), "http://127.0.0.1"):
    assert call(node, "/v1/login", body=alice.login_token(node, origin))[0] == 401, origin

# Only a registered key can log in, and only once for each challenge of this node.
assert call(node, "/v1/login", body=stranger.login_token(node))[1]["rule"] == "4.01"
assert call(node, "/v1/login", body=stranger.login_token(node, kid=alice.id))[1]["rule"] == "2.09"
login = alice.login_token(node)
assert call(node, "/v1/login", body=alice.sign("login+jwt", {**claims_of(login), "nonce": "O" * 64}))[0] == 401
token = call(node, "/v1/login", body=login)[1]["access_token"]
assert call(node, "/v1/login", body=login)[0] == 401

jwk, = node.get("/v1/login/jwks.json")["keys"]
claims = jwt.decode(token, jwt.PyJWK(jwk).key, ["RS256"], audience=node.api, issuer=node.api, leeway=5)
assert claims["sub"] == alice.id and claims["exp"] - claims["iat"] == 600, claims
assert scopes_of(token, "at+jwt", [node.api], time.time(), key_of_modulus(jwk["n"])) == ["private"]

# A token counts only in the header.  Even the signing key of the node cannot give it more rights.
assert call(node, "/v1/sessions", token)[0] == 200
assert call(node, f"/v1/sessions?access_token={token}")[0] == 401
assert fetch(node.api + "/v1/sessions", headers={"Cookie": f"access_token={token}"})[0] == 401
stolen = serialization.load_der_private_key((node.home / "sessions.key").read_bytes(), None)
for forged in (login, alice.sign("at+jwt", claims), alice.sign("at+jwt", claims, jwk["kid"]), "0" * 64,
               jwt.encode({**claims, "scope": "sessions"}, stolen, "RS256", {"kid": jwk["kid"], "typ": "at+jwt"})):
    assert call(node, "/v1/sessions", forged)[0] == 401, forged
assert call(node, "/v1/browser/open", token, {})[0] == 403
assert [call(node, "/v1/exports", bearer, {"from": 0, "to": 2})[0]
        for bearer in (None, token, node.api_key())] == [401, 403, 201]

# Commands send no credential to another address, and sign no text that a node has chosen.
assert "Logged in" in node.cli("login", "--node", node.api.replace("127.0.0.1", "localhost"))
for name in ("api.key", "sessions.key", "sessions.json", "*.login"):
    assert next(node.home.glob(name)).stat().st_mode & 0o777 == 0o600, name
assert "https://" in node.cli("login", "--node", "http://192.0.2.1:8001", code=2)
relay.answers = {"/v1/login/challenge": (200, json.dumps({"nonce": "I owe you 100 euros."}).encode()),
                 "/v1/status": fetch(node.api + "/v1/status")}
assert "has not signed" in node.cli("sessions", "--node", relay.api, code=1)
assert "Only the operator" in node.cli("block", "export", "0", "2", "--node", relay.api, code=1)

# After a crash, another user listens at the address in api.url.
node.kill()
old_key = node.api_key()
(node.home / "api.url").write_text(relay.api + "\n")
assert "Only the operator" in node.cli("block", "export", "0", "2", code=1)
assert "Authorization" not in str(relay.requests) and old_key not in str(relay.requests)

# The same relay works as a reverse proxy if the operator names it.  No other origin counts then.
node.start("--api-origin", relay.api + "/", mine=False)
relay.answers = {}
assert call(node, "/v1/sessions", old_key)[0] == 401
assert "another address" in call(node, "/v1/sessions", token)[1]["detail"]
assert call(node, "/v1/login", body=alice.login_token(node))[0] == 401
assert call(relay, "/v1/sessions", node.cli("login", "--node", relay.api, "--print-token"))[0] == 200
assert call(relay, "/v1/sessions")[0] == 401
