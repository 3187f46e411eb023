"""`GET /v1/peer` leads to libtorrent, in a closed network only with the pass of a member.  The requests arrive as from
a proxy on the node's machine."""
# Threat: tunnel-stranger, tunnel-abuse
import base64
import contextlib
import hashlib
import http.client
import os
import re
import resource
import socket
import struct
import time

import pytest

from harness import Node, fetch, wait_for
from hostile import IDENTITY
from wallets import Key

ORIGIN = "https://ledger.example.org"
OPTIONS = "--api-origin", ORIGIN, "--api-proxy", "--api-rate", 0
BINARY, PING = 0x82, 0x89
ALICE, BOB, STRANGER = map(Key, ["alice", "bob", "carol"])


def write_frame(kind, payload=b"", size=None):
    size = len(payload) if size is None else size
    length = bytes([0x80 | size]) if size < 126 else struct.pack(">BH" if size < 65_536 else ">BQ",
                                                                 254 + (size >= 65_536), size)
    return bytes([kind]) + length + bytes(4) + payload


def sign_pass(node, wallet, origin=ORIGIN, **changes):
    link = base64.urlsafe_b64encode(hashlib.sha256(f"jotchain tunnel to {origin}".encode()).digest()).rstrip(b"=")
    return "Pass " + IDENTITY.sign_link(wallet.file.read_text(), wallet.signer.kid, node.network,
                                        **{"link": link.decode(), **changes})


class Tunnel:
    def __init__(self, node, authorization=None, address="198.51.100.1", query=""):
        self.node, self.socket = node, socket.create_connection(("127.0.0.1", int(node.api.rpartition(":")[2])), 100)
        headers = {"Host": "ledger.example.org", "X-Forwarded-For": address, "Authorization": authorization,
                   "Upgrade": "websocket", "Connection": "Upgrade", "Sec-WebSocket-Version": 13,
                   "Sec-WebSocket-Key": "dGhlIHNhbXBsZSBub25jZQ=="}
        lines = "".join(f"{name}: {value}\r\n" for name, value in headers.items() if value)
        self.socket.sendall(f"GET /v1/peer{query} HTTP/1.1\r\n{lines}\r\n".encode())
        self.input = self.socket.makefile("rb")
        self.status = int(self.input.readline().split()[1])
        self.headers = http.client.parse_headers(self.input)

    def exchange(self, frame):
        """Returns the payload of the next frame, or None if the tunnel has ended."""
        with contextlib.suppress(ConnectionError):
            self.socket.sendall(frame)
            if (header := self.input.read(2)) and header[0] != 0x88:
                return self.input.read(header[1] if header[1] < 126 else int.from_bytes(self.input.read(2)))
        return None

    def is_open(self):
        return self.status == 101 and self.exchange(write_frame(PING, b"?")) is not None

    def reaches_libtorrent(self):
        torrent = bytes.fromhex(re.search(r"btmh:1220(\w{40})", self.node.magnet)[1])
        greeting = b"\x13BitTorrent protocol"
        answer = self.exchange(write_frame(BINARY, greeting + b"\0\0\0\0\0\x10\0\x10" + torrent + os.urandom(20)))
        return answer is not None and answer.startswith(greeting)


@pytest.fixture
def closed():
    node = Node("closed").create_network("club", *ALICE.registration("miner"), *BOB.registration(""), key="founder",
                                         closed=True)
    return node.start("--alone", *OPTIONS)


def test_only_the_pass_of_a_member_opens_a_closed_network(closed):
    tunnel = Tunnel(closed, sign_pass(closed, BOB))
    assert tunnel.headers["Sec-WebSocket-Accept"] == "s3pPLMBiTxaQ9kYGzzhZRbK+xOo=" and tunnel.reaches_libtorrent()
    now = int(time.time())
    valid, foreign = sign_pass(closed, BOB), sign_pass(closed, STRANGER)
    for wrong in (None, "Pass", "Pass a.b.c", foreign, f"{valid.rpartition('.')[0]}.{foreign.rpartition('.')[2]}",
                  f"Bearer {closed.api_key()}", sign_pass(closed, BOB, "https://other.example.org"),
                  sign_pass(closed, BOB, link=IDENTITY.link), sign_pass(closed, BOB, aud="0" * 64),
                  sign_pass(closed, BOB, iat=now - 900, exp=now - 10), sign_pass(closed, BOB, iat=now + 900),
                  sign_pass(closed, BOB, exp=now + 90_000)):
        assert Tunnel(closed, wrong).status == 401, wrong


def test_a_pass_opens_nothing_else(closed):
    token = sign_pass(closed, BOB)
    for authorization in token, token.replace("Pass", "Bearer"):
        assert fetch(closed.api + "/v1/blocks/0", headers={"Authorization": authorization})[0] == 401


def test_a_trial_ends_after_the_upgrade(closed):
    for authorization in None, sign_pass(closed, BOB):
        trial = Tunnel(closed, authorization, query="?trial=true")
        assert trial.status == 101 and not trial.reaches_libtorrent()


def test_a_proxy_that_drops_the_upgrade_is_named(closed):
    status, answer = fetch(closed.api + "/v1/peer")
    assert status == 400 and b"proxy" in answer


def test_a_node_without_an_https_origin_has_no_tunnels(node):
    assert fetch(node.api + "/v1/peer")[0] == 404 and "x.https" not in node.magnet


def test_a_revoked_member_loses_its_tunnels(closed):
    revoked = Tunnel(closed, sign_pass(closed, BOB))
    assert revoked.is_open()
    closed.cli("revoke", "bob")
    wait_for("the refusal", lambda: Tunnel(closed, sign_pass(closed, BOB)).status == 401)
    # libtorrent would end an idle connection too, so only the log shows the cause.
    assert BOB.id[:8] in wait_for("the end", lambda: closed.event("tunnel_closed"))["text"]
    wait_for("the end", lambda: not revoked.is_open())
    assert Tunnel(closed, sign_pass(closed, ALICE)).reaches_libtorrent()


@pytest.mark.parametrize("frame", [write_frame(BINARY, b"x", 65_537), write_frame(BINARY, b"x", 1 << 62),
                                   write_frame(0x81, b"text"), b"\x82\x01x", b"GET / HTTP/1.1\r\n\r\n"])
def test_a_bad_frame_ends_only_its_tunnel(closed, frame):
    bad, other = (Tunnel(closed, sign_pass(closed, BOB)) for _ in range(2))
    assert bad.exchange(frame) is None and other.reaches_libtorrent()


def test_a_caller_that_never_reads_ends_only_its_tunnel(closed):
    deaf = Tunnel(closed, sign_pass(closed, BOB))
    with pytest.raises(ConnectionError):
        for _ in range(500):
            deaf.socket.sendall(write_frame(PING, bytes(125)) * 1_000)
    assert Tunnel(closed, sign_pass(closed, BOB)).reaches_libtorrent()


def fill(limit, open_next):
    """Returns the tunnels.  libtorrent ends idle ones after some time, so a slow test may get more than the limit."""
    tunnels = []
    while (tunnel := open_next(len(tunnels))).is_open():
        tunnels.append(tunnel)
        assert len(tunnels) < 5 * limit
    assert tunnel.status == 503 and tunnel.headers["Retry-After"]
    assert sum(one.is_open() for one in tunnels) <= limit <= len(tunnels)
    return tunnels


def test_strangers_cannot_take_the_tunnels_of_members():
    node = Node("open").create_network("club", *ALICE.registration(""), *BOB.registration(""))
    node.start("--alone", *OPTIONS)
    assert Tunnel(node, address="198.51.100.2").reaches_libtorrent()
    kept = fill(16, lambda number: Tunnel(node, address=f"2001:db8::{number + 1:x}"))
    kept.clear()
    wait_for("a free slot", lambda: Tunnel(node, address="2001:db8::1").is_open())
    node.kill()
    node.start("--alone", *OPTIONS)
    kept += fill(100, lambda number: Tunnel(node, address=f"198.51.{number // 200}.{number % 200}"))
    alice = sign_pass(node, ALICE)
    kept += fill(64, lambda _: Tunnel(node, alice))
    assert Tunnel(node, sign_pass(node, BOB), "198.51.100.3").reaches_libtorrent()


def test_a_flood_of_empty_frames_ends_only_its_tunnel(closed):
    flooder = Tunnel(closed, sign_pass(closed, BOB))
    with pytest.raises(ConnectionError):
        for _ in range(500):
            flooder.socket.sendall(write_frame(BINARY) * 10_000)
    assert Tunnel(closed, sign_pass(closed, BOB)).reaches_libtorrent()


def test_libtorrent_takes_all_tunnels_that_members_may_open():
    members = [Key(name) for name in ("alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi", "founder")]
    roles = [option for member in members[:-1] for option in member.registration("")]
    node = Node("large").create_network("club", *roles, key="founder", closed=True).start("--alone", *OPTIONS)
    passes = [sign_pass(node, member) for member in members]
    resource.setrlimit(resource.RLIMIT_NOFILE, (4_096, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
    tunnels = [Tunnel(node, passes[number // 64], f"198.51.{number // 200}.{number % 200}") for number in range(560)]
    assert tunnels[-1].reaches_libtorrent()


def test_a_restored_node_lets_in_members_that_it_does_not_know(closed, tmp_path):
    closed.cli("backup", tmp_path / "backup")
    closed.kill()
    restored = Node("restored")
    restored.cli("restore", tmp_path / "backup", "--old-node-is-gone")
    restored.start(*OPTIONS)
    assert Tunnel(restored).reaches_libtorrent()
    assert "anyone can connect to it through HTTPS" in str(restored.status()["warnings"])
    restored.kill()
    restored.start("--only-member", *OPTIONS)
    wait_for("the pass to be needed again", lambda: Tunnel(restored).status == 401)
    assert "HTTPS" not in str(restored.status().get("warnings"))
