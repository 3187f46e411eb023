"""A wallet that floods one endpoint or the login affects neither other endpoints nor other wallets."""
# Threat: wallet-requests
from concurrent.futures import ThreadPoolExecutor

from harness import wait_for
from signin import Wallet, call, create_network_with

ORIGIN = "https://registry.example"
alice, bob = Wallet("alice"), Wallet("bob")
node = create_network_with(alice, bob).start("--api-origin", ORIGIN, "--api-rate", 0, mine=False)


def flood(request):
    """Repeats a request until it gets 429, and returns the reason."""
    with ThreadPoolExecutor(4) as pool:
        return wait_for("429", lambda: [answer["detail"] for status, answer in pool.map(request, range(8))
                                        if status == 429])[0]


def log_in(_=None):
    return call(node, "/v1/login", body=alice.login_token(node, ORIGIN))


assert "This wallet has sent too many logins" in flood(log_in)
of_bob = bob.log_in(node, ORIGIN)
for _ in range(3):
    of_alice = wait_for("the next login", lambda: log_in()[1].get("access_token"))
assert len(node.get("/v1/sessions", signed_in=True)["sessions"]) == 32 + 1

node.kill()
node.start("--api-origin", ORIGIN, "--api-rate", 4, mine=False)
assert "requests to this endpoint" in flood(lambda i: call(node, f"/v1/blocks/{i}", of_alice))
assert call(node, "/v1/status", of_alice)[0] == 200
assert call(node, "/v1/blocks/0")[0] == 200

# Invalid tokens are charged to the address, which does not affect the wallets or the operator.
assert "This address" in flood(lambda _: call(node, "/v1/blocks/0", of_bob[:-4]))
assert [call(node, "/v1/blocks/0", of_bob)[0] for _ in range(5)] == [200] * 5
assert {call(node, "/v1/sessions", node.api_key())[0] for _ in range(30)} == {200}
