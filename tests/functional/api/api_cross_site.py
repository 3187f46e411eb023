"""The API refuses requests that a browser sends for a page of another site, and says why. It accepts
requests of programs, and of browsers that open the node by IP address, localhost or a name from
--api-name."""
# Threat: cross-site
import json

from harness import create_network, fetch

node = create_network()[0].start("--alone", "--api-name", "registry.example")
port = node.api.rsplit(":", 1)[1]


def ask(path="/v1/status", body=None, **headers):
    """Returns the status, and for an error also the reason."""
    status, text = fetch(node.api + path, body,
                         {name.replace("_", "-"): value for name, value in headers.items()})
    return (status, json.loads(text)["detail"]) if status >= 400 else status


assert ask() == 200
for host in (f"192.0.2.7:{port}", f"localhost:{port}", f"[::1]:{port}", f"registry.example:{port}"):
    assert ask(Host=host) == 200, host
status, why = ask(Host=f"evil.example:{port}")
assert status == 403 and "evil.example" in why and "--api-name" in why, why
status, why = ask(Origin="http://evil.example")
assert status == 403 and "http://evil.example" in why, why
assert ask(Origin=node.api) == 200
assert ask(Sec_Fetch_Site="cross-site", Sec_Fetch_Mode="no-cors")[0] == 403
assert ask(Sec_Fetch_Site="cross-site", Sec_Fetch_Mode="navigate")[0] == 403
assert ask("/", Sec_Fetch_Site="cross-site", Sec_Fetch_Mode="navigate") == 200

# A POST must have the right content type, which pages of other sites cannot send.
operator = f"Bearer {node.api_key()}"
for path, body, kind in (("/v1/tokens", b"a.b.c", "application/jwt"),
                         ("/v1/exports", b'{"from":0,"to":2}', "application/json")):
    status, why = ask(path, body, Content_Type="text/plain", Authorization=operator)
    assert status == 415 and kind in why, (path, why)
assert not (node.home / "blocks.txt").exists()
assert ask("/v1/exports", b'{"from":0,"to":2}', Content_Type="application/json", Authorization=operator) == 201

# BitTorrent clients send Host, but none of the other headers.
assert fetch(f"{node.api}/v1/torrents/registration_blocks.v1.torrent")[0] == 200
assert b"failure reason" in fetch(node.api + "/announce?info_hash=x")[1]
