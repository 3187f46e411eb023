"""Searches texts, files and packets for secrets, in plain form and in each encoding that jotchain uses."""
import base64
import collections
import contextlib
import gzip
import json
import socket
import struct
import threading
import urllib.parse

ETH_P_IP, SOL_PACKET, PACKET_STATISTICS, SO_RCVBUFFORCE = 0x0800, 263, 6, 33


def in_base64(text):
    """The characters that depend only on the text, at each of the three offsets and in both alphabets."""
    return {encode(text[skip:][:(len(text) - skip) // 3 * 3])
            for skip in range(3) for encode in (base64.b64encode, base64.urlsafe_b64encode)}


def encodings_of(secret):
    if isinstance(secret, str):
        escaped = json.dumps(secret)[1:-1]
        forms = {text.encode() for text in (secret, escaped, json.dumps(escaped)[1:-1], urllib.parse.quote(secret))}
    else:
        forms = {secret, secret[::-1]}  # in memory, a number begins with its lowest byte
    for _ in range(2):  # a token can contain a disclosure or a JWK
        forms |= {encoded for form in forms for encoded in in_base64(form)}
    return forms | {digits.encode() for form in forms for digits in (form.hex(), form.hex().upper())}


def find_leaks(secrets, sources):
    """Both arguments are dictionaries by name.  Returns the pairs of names of a secret and a source that contains it."""
    texts = {name: gzip.decompress(text) if text.startswith(b"\x1f\x8b") else text for name, text in sources.items()}
    return {(name, source) for name, secret in secrets.items() for form in encodings_of(secret)
            for source, text in texts.items() if form in text}


class Capture:
    """Records the TCP and UDP packets on the loopback device of this network namespace."""

    def __init__(self):
        self.socket = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM)
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 28)
        with contextlib.suppress(PermissionError):
            self.socket.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 1 << 28)
        self.socket.bind(("lo", ETH_P_IP))
        self.socket.settimeout(0.2)
        self.streams = collections.defaultdict(bytearray)
        self.is_stopped = False
        self.thread = threading.Thread(target=self._read, daemon=True)
        self.thread.start()

    def _read(self):
        while True:
            try:
                packet = self.socket.recv(1 << 17)
            except TimeoutError:
                if self.is_stopped:
                    return
                continue
            segment = packet[(packet[0] & 15) * 4:]
            header = (segment[12] >> 4) * 4 if packet[9] == socket.IPPROTO_TCP else 8
            self.streams[struct.unpack(">HH", segment[:4])] += segment[header:]

    def stop(self):
        """Returns the bytes that were sent, by source port and destination port."""
        self.is_stopped = True
        self.thread.join()
        packets, dropped = struct.unpack("II", self.socket.getsockopt(SOL_PACKET, PACKET_STATISTICS, 8))
        print(f"The capture has missed {dropped} of {packets} packets.")
        self.socket.close()
        return self.streams
