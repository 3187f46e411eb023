"""A client in Python opens TLS connections inside the gossip extension.  It is a member only with a link token that
a registered wallet has signed for the client's own TLS key."""
# Threat: tls-downgrade, copied-identity, inserted-message, junk-packets
import contextlib
import hmac
import json
import re
import ssl
import struct

import jwt
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from harness import FOLDER, TESTS, Node, create_network, wait_for
from hostile import IDENTITY, HostilePeer, TlsIdentity, bencode, hash_key

key_file = TESTS / "keys" / "alice.pem"
office = Node("office")
office.cli("wallet", "import", key_file)
kid = json.loads(office.cli("wallet", "show", "--json"))["id"]
(FOLDER / "office.token").write_text(office.cli("wallet", "token", "--name", "office-2"))
node = create_network("tls", 1, "--wallet", f"{FOLDER / 'office.token'}=registrar")[0].start("--alone")


def sign_link(file=key_file, **changes):
    return IDENTITY.sign_link(file.read_text(), kid, node.network, **changes)


def name_of(peer):
    """The name under which the node shows the peer, or None while it does not show it."""
    shown = [one for one in node.status()["peers"] if one["node"] == peer.node_id.hex()]
    return shown[0].get("name", "stranger") if shown else None


def check_closed(misbehave=lambda peer: None, **options):
    with contextlib.suppress(ConnectionError, ssl.SSLError):
        peer = HostilePeer(node, **options)
        misbehave(peer)
        peer.wait_closed()


# The node proves its own wallet, and any JOSE library can check that.
stranger = HostilePeer(node)
assert stranger.tls.version() == "TLSv1.3"
of_node = stranger.receive("identity")["token"].decode()
claims = jwt.decode(of_node, json.loads(node.cli("wallet", "show", "--json"))["pem"], ["RS256"], audience=node.network)
assert claims["link"] == hash_key(x509.load_der_x509_certificate(stranger.tls.getpeercert(True)).public_key())

expired = HostilePeer(node, token=sign_link(iat=1000, exp=2000))
member = HostilePeer(node, token=sign_link())
wait_for("the node to name the member", lambda: name_of(member) == "office-2" and node.status()["ready_peers"] == 3)
assert name_of(stranger) == name_of(expired) == "stranger"
status = node.cli("status")
assert f"office-2 ({kid[:8]}…)" in status and "2 strangers" in status, status
assert "is the member founder" in status and "only for this machine" in status, status

# Tokens that were copied, forged, or made for something else.
check_closed(token=of_node)
check_closed(token=sign_link(), identity=TlsIdentity())
check_closed(token=sign_link(TESTS / "keys" / "bob.pem"))
check_closed(token=sign_link(aud="0" * 64))
check_closed(token=sign_link(exp=2**40))

# Other kinds of TLS, no TLS, and a record that someone has inserted.
outdated = TlsIdentity()
outdated.context.maximum_version = ssl.TLSVersion.TLSv1_2
check_closed(identity=outdated)
check_closed(identity=TlsIdentity(has_certificate=False))
check_closed(identity=TlsIdentity(rsa.generate_private_key(65537, 2048)))
check_closed(lambda peer: peer.send_frame(bencode({"t": "inv", "ids": b""})))
check_closed(lambda peer: peer.send_frame(b"\x17\x03\x03\x00\x20" + bytes(32)))


def send_incomplete_key_update(peer):
    """OpenSSL cannot send until the rest arrives.  Python cannot make such a record, so this follows RFC 8446, 5.2."""
    assert peer.tls.cipher()[0] == "TLS_AES_256_GCM_SHA384"
    peer.receive("hello")
    secret = bytes.fromhex(re.search(r"CLIENT_TRAFFIC_SECRET_0 \w+ (\w+)", (FOLDER / "secrets").read_text())[1])
    key, iv = (hmac.digest(secret, bytes([0, size, len(label)]) + label + b"\0\1", "sha384")[:size]
               for label, size in ((b"tls13 key", 32), (b"tls13 iv", 12)))
    header = b"\x17\x03\x03\x00\x15"
    with peer.sending:  # no heartbeat may follow
        nonce = (int.from_bytes(iv) ^ peer.records_sent).to_bytes(12)
        peer.send_frame(header + AESGCM(key).encrypt(nonce, b"\x18\0\0\1\x16", header))
        peer.wait_closed()


logged = TlsIdentity()
logged.context.keylog_filename = FOLDER / "secrets"
check_closed(send_incomplete_key_update, identity=logged)
HostilePeer(node).receive("hello")

# Floods that contain no message: heartbeats, and keep-alives of BitTorrent.
check_closed(lambda peer: peer.send_plain(struct.pack(">I", 1 << 31) * 500_000), source="127.0.0.2")
check_closed(lambda peer: peer.socket.sendall(bytes(2_000_000)), source="127.0.0.3")

node.cli("revoke", "office-2")
wait_for("the revoked wallet to be a stranger", lambda: name_of(member) == "stranger")
assert member.is_open() and stranger.is_open() and expired.is_open()
