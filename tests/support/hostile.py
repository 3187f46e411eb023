"""A client that speaks the gossip extension (SPEC.md, section 9) over a raw BitTorrent connection.

It needs only the magnet link and can send anything, so tests use it as a malicious peer:

    peer = HostilePeer(node)                 # connects, exchanges handshakes, sends `hello`
    peer.send("get", ids=[entry_id])         # any message, also a malformed one
    message = peer.receive("entries")        # waits for the next message of that type
    peer.wait_closed()                       # waits until the node closes the connection"""
import base64
import contextlib
import datetime
import hashlib
import os
import queue
import re
import socket
import ssl
import struct
import tempfile
import threading
import time

import jwt
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

EXTENDED = 20    # BEP 10: the id of all extension messages
GOSSIP = 20      # the number under which a jotchain node receives gossip
HEARTBEAT = 3    # seconds
WINDOW = 1 << 20
UPDATE = 1 << 31  # marks the prefix of a window update


def bencode(value):
    if isinstance(value, int):
        return b"i%de" % value
    if isinstance(value, str):
        value = value.encode()
    if isinstance(value, bytes):
        return b"%d:%s" % (len(value), value)
    if isinstance(value, dict):
        keys = sorted(value, key=str.encode)
        return b"d" + b"".join(bencode(key) + bencode(value[key]) for key in keys) + b"e"
    return b"l" + b"".join(map(bencode, value)) + b"e"


def bdecode(text, at=0):
    """Returns the value that begins at `at`, and the position after it. Keys of dictionaries become strings."""
    kind = text[at:at + 1]
    if kind == b"i":
        end = text.index(b"e", at)
        return int(text[at + 1:end]), end + 1
    if kind in (b"l", b"d"):
        items, at = [], at + 1
        while text[at:at + 1] != b"e":
            item, at = bdecode(text, at)
            items.append(item)
        if kind == b"l":
            return items, at + 1
        return {key.decode(): value for key, value in zip(items[::2], items[1::2])}, at + 1
    colon = text.index(b":", at)
    end = colon + 1 + int(text[at:colon])
    return text[colon + 1:end], end


def base64url(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def entry_ids(tokens):
    return [hashlib.sha256(token.encode()).digest() for token in tokens]


def hash_key(public_key):
    """The value of `link` in a link token."""
    der = public_key.public_bytes(serialization.Encoding.DER, serialization.PublicFormat.SubjectPublicKeyInfo)
    return base64url(hashlib.sha256(der).digest())


class TlsIdentity:
    """A new key with a self-signed certificate."""

    def __init__(self, key=None, has_certificate=True):
        key = key or ec.generate_private_key(ec.SECP256R1())
        name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "anyone")])
        day = datetime.datetime(2000, 1, 1)
        certificate = x509.CertificateBuilder(name, name, key.public_key(), 1, day, day).sign(key, hashes.SHA256())
        self.link = hash_key(key.public_key())
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.context.check_hostname = False
        self.context.verify_mode = ssl.CERT_NONE
        pem = serialization.Encoding.PEM
        self.pem = (key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()) +
                    certificate.public_bytes(pem))
        if has_certificate:
            self.load_into(self.context)

    def load_into(self, context):
        with tempfile.NamedTemporaryFile(buffering=0) as file:
            file.write(self.pem)
            context.load_cert_chain(file.name)

    def sign_link(self, pem, kid, network, **changes):
        """Returns a link token of the wallet with this private key."""
        now = int(time.time())
        claims = {"aud": network, "iat": now - 60, "exp": now + 3600, "link": self.link, **changes}
        return jwt.encode(claims, pem, "RS256", {"kid": kid, "typ": "link+jwt"})


IDENTITY = TlsIdentity()


class HostilePeer:
    """One connection to a node of harness.py. A thread reads what the node sends and sends
    heartbeats, so the connection stays open while a test does other things.

    `node_id`  the 16 bytes that the client claims as its id; random by default
    `source`   the local address to connect from, such as 127.0.0.2
    `hello`    members of the first message; by default, the client has only block 0
    `identity` the key for TLS
    `token`    a link token, with which the client is a member
    `knows_new_block` whether the handshake announces this message

    Set `updates_window` to False for a client that does not let the node send more."""

    def __init__(self, node, node_id=None, source=None, hello=(), identity=IDENTITY, token=None, knows_new_block=False):
        self.features = {"new_block": 1} if knows_new_block else {}
        self.torrent = bytes.fromhex(re.search(r"btmh:1220([0-9a-f]{64})", node.magnet)[1])
        self.network = bytes.fromhex(node.network)
        self.node_id = node_id or os.urandom(16)
        self.messages = queue.Queue()
        self.closed = threading.Event()
        self.sending = threading.RLock()
        self.window, self.window_changed, self.updates_window = WINDOW, threading.Condition(), True
        self.tls_in, self.tls_out, self.tls_lock = ssl.MemoryBIO(), ssl.MemoryBIO(), threading.Lock()
        self.records_sent = 0  # after the TLS handshake
        self.tls = identity.context.wrap_bio(self.tls_in, self.tls_out)
        self.socket = socket.create_connection(
            ("127.0.0.1", node.port), 30, (source, 0) if source else None)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.remote_number = None  # the number under which the node receives gossip
        self._exchange_handshakes()
        self._begin_tls()
        threading.Thread(target=self._read, daemon=True).start()
        threading.Thread(target=self._keep_alive, daemon=True).start()
        if token:
            self.send("identity", token=token)
        self.send("hello", **{"network": self.network, "height": 0, "work": bytes(16),
                              "head": self.network, "justified": 0, "final": 0, "files": [],
                              **dict(hello)})

    def _exchange_handshakes(self):
        reserved = bytes([0, 0, 0, 0, 0, 0x10, 0, 0x10])  # extensions (BEP 10), v2 (BEP 52)
        self.socket.sendall(b"\x13BitTorrent protocol" + reserved + self.torrent[:20] +
                            b"-HO0001-" + os.urandom(6).hex().encode())
        self._receive_exactly(68)
        self._send_extended(0, bencode({
            "m": {"jc_gossip": GOSSIP},
            "jc": {"v": 2, "net": self.torrent, "node": self.node_id, **self.features}}))
        while self.remote_number is None:
            number, body = self._receive_frame()
            if number == 0:
                self.remote_number = bdecode(body)[0]["m"]["jc_gossip"]

    def _begin_tls(self):
        while True:
            try:
                self.tls.do_handshake()
                return self.send_frame(self.tls_out.read())
            except ssl.SSLWantReadError:
                self.send_frame(self.tls_out.read())
            number, body = self._receive_frame()
            if number == GOSSIP:
                self.tls_in.write(body)

    def send(self, kind, **members):
        """Sends one gossip message. A list of ids is joined into one string, as SPEC.md says."""
        for name in {"ids", "locator", "entries"} & members.keys():
            if isinstance(members[name], (list, tuple)):
                members[name] = b"".join(members[name])
        self.send_body(bencode({"t": kind, **members}))

    def send_body(self, body):
        """Sends any bytes as a gossip message, when the window allows it. Raises OSError when the connection is closed."""
        with self.window_changed:
            while self.window < len(body) + 1024 and self.is_open():
                self.window_changed.wait(1)
            self.window -= len(body) + 1024
        if not self.is_open():
            raise ConnectionError("the connection is closed")
        self.send_plain(struct.pack(">I", len(body)) + body)

    def send_plain(self, text):
        """Sends any bytes through TLS."""
        with self.sending:
            for at in range(0, len(text), 16384):
                with self.tls_lock:
                    self.tls.write(text[at:at + 16384])
                    records = self.tls_out.read()
                self.records_sent += 1
                self.send_frame(records)

    def send_frame(self, body):
        """Sends any bytes instead of TLS records."""
        self._send_extended(self.remote_number, body)

    def receive(self, kind=None, seconds=30):
        """Returns the next message as a dictionary. Skips messages of types other than `kind`."""
        until = time.monotonic() + seconds
        while True:
            try:
                message = self.messages.get(timeout=max(0, until - time.monotonic()))
            except queue.Empty:
                raise AssertionError(f"{kind or 'a message'} did not arrive within {seconds} s")
            assert message is not None, f"the node closed the connection before: {kind}"
            if kind in (None, message["t"].decode()):
                return message

    def deliver(self, message):
        """The reading thread calls this for each message."""
        self.messages.put(message)

    def is_open(self):
        return not self.closed.is_set()

    def wait_closed(self, seconds=30):
        assert self.closed.wait(seconds), f"the node kept the connection open for {seconds} s"

    def close(self):
        with contextlib.suppress(OSError):
            self.socket.shutdown(socket.SHUT_RDWR)
        self.socket.close()
        self.closed.set()

    def _send_extended(self, number, body):
        frame = struct.pack(">IBB", len(body) + 2, EXTENDED, number) + body
        with self.sending:
            self.socket.sendall(frame)

    def _receive_exactly(self, count):
        parts = []
        while count:
            part = self.socket.recv(min(count, 1 << 20))
            if not part:
                raise ConnectionError("the node closed the connection")
            parts.append(part)
            count -= len(part)
        return b"".join(parts)

    def _receive_frame(self):
        """Returns number and body of the next extension message. Skips other BitTorrent messages."""
        while True:
            frame = self._receive_exactly(struct.unpack(">I", self._receive_exactly(4))[0])
            if frame[:1] == bytes([EXTENDED]):
                return frame[1], frame[2:]

    def _receive_plain(self, count):
        text = bytearray()
        while len(text) < count:
            try:
                with self.tls_lock:
                    text += self.tls.read(count - len(text))
            except ssl.SSLWantReadError:
                number, body = self._receive_frame()
                if number == GOSSIP:
                    with self.tls_lock:
                        self.tls_in.write(body)
        return bytes(text)

    def _read(self):
        with contextlib.suppress(OSError):
            self.socket.settimeout(None)
            handled = 0
            while True:
                prefix, = struct.unpack(">I", self._receive_plain(4))
                if prefix >= UPDATE:
                    with self.window_changed:
                        self.window += prefix - UPDATE
                        self.window_changed.notify_all()
                    continue
                self.deliver(bdecode(self._receive_plain(prefix))[0])
                handled += prefix + 1024
                if handled >= WINDOW // 8 and self.updates_window:
                    self.send_plain(struct.pack(">I", UPDATE + handled))
                    handled = 0
        self.closed.set()
        self.messages.put(None)

    def _keep_alive(self):
        with contextlib.suppress(OSError):
            while not self.closed.wait(HEARTBEAT):
                self.send_plain(struct.pack(">I", UPDATE))
        self.closed.set()
