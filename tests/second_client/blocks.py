"""SPEC section 3: the form of blocks."""
import re

from encoding import NUMBER_MAX, canonical, is_hex, is_integer, require, parse_json, sha256_hex
from tokens import BLOCK_TOKEN_MAX, TOKEN_MAX, split_token

READ_BYTES_MAX, READ_ENTRIES_MAX = 16 << 20, 16_384
ZEROS = "0" * 64
NONCE = re.compile(r"[A-Za-z0-9_-]{12,64}\Z")
ROOTS = ("receipts_root", "state_root", "ledger_root", "history_root")


class Block:
    """A block token and the texts of the entries."""

    def __init__(self, token, entries):
        self.token, self.entries = token, entries
        self.id, payload = token.id, token.payload
        self.height, self.prev_hash = payload["height"], payload["prev_hash"]
        self.iat, self.difficulty = payload["iat"], payload["difficulty"]

    @property
    def named_segment(self):
        return self.token.payload.get("segment")

    @property
    def size(self):
        return len(self.token.text) + 1 + sum(len(entry) + 1 for entry in self.entries)

    @property
    def text(self):
        return "".join(line + "\n" for line in (self.token.text, *self.entries)).encode()


def write_payload(payload):
    """The payload of a block as text, without its form being checked."""
    hashes = "".join(f'"{name}":"{payload[name]}",' for name in ROOTS)
    count, root = payload["entries"]["count"], payload["entries"]["root"]
    segment = f'"segment":"{payload["segment"]}",' if "segment" in payload else ""
    network = f'"network":{canonical(payload["network"])},' if "network" in payload else ""
    return (f'{{"height":{payload["height"]},"prev_hash":"{payload["prev_hash"]}",'
            f'"iat":{payload["iat"]},"difficulty":{payload["difficulty"]},'
            f'"work":"{payload["work"]}",'
            f'"entries":{{"count":{count},"root":"{root}"}},{hashes}{segment}{network}'
            f'"nonce":"{payload["nonce"]}"}}').encode()


REQUIRED = {"height", "prev_hash", "iat", "difficulty", "work", "entries", "nonce", *ROOTS}


def check_payload(payload, octets):
    """Rule 3.02."""
    require(isinstance(payload, dict) and REQUIRED <= set(payload) <= REQUIRED | {
        "segment", "network"}, "3.02")
    require(is_integer(payload["height"]) and is_integer(payload["iat"]), "3.02")
    require(is_integer(payload["difficulty"], 1, NUMBER_MAX), "3.02")
    require(is_hex(payload["work"], 16), "3.02")
    entries = payload["entries"]
    require(isinstance(entries, dict) and set(entries) == {"count", "root"}, "3.02")
    require(is_integer(entries["count"]) and is_hex(entries["root"]), "3.02")
    require(all(is_hex(payload[name]) for name in ("prev_hash", *ROOTS)), "3.02")
    require("segment" not in payload or is_hex(payload["segment"]), "3.02")
    require(isinstance(payload["nonce"], str) and NONCE.match(payload["nonce"]), "3.02")
    require("network" not in payload or payload["height"] == 0, "3.02")
    require(write_payload(payload) == octets, "3.02")


def open_block_token(text):
    """Checks the syntax of a block token, and rule 3.02."""
    token = split_token(text, ("block+jwt",), BLOCK_TOKEN_MAX)
    header = '{"alg":"RS256","kid":"%s","typ":"block+jwt"}' % token.kid
    require(token.header == header, "3.02")
    token.payload = parse_json(token.octets)
    check_payload(token.payload, token.octets)
    return token


def write_work(work):
    """The member `work` of a block."""
    return f"{work:032x}"


def work_hash(token):
    return int(sha256_hex(token.signing_input), 16)


def check_work(token):
    require(work_hash(token) * token.payload["difficulty"] < 2**256, "3.08")


class Lines:
    """The lines of a file. Each must end with a newline."""

    def __init__(self, text):
        self.text, self.at = text, 0

    def more(self):
        return self.at < len(self.text)

    def next(self):
        end = self.text.find("\n", self.at)
        require(end > self.at, "3.02")
        line, self.at = self.text[self.at:end], end + 1
        return line


def read_block(lines):
    """Reads a block, and checks its form and the limits for blocks of unknown networks."""
    token = open_block_token(lines.next())
    count = token.payload["entries"]["count"]
    require(count <= READ_ENTRIES_MAX, "3.01")
    entries, octets = [], len(token.text) + 1
    for _ in range(count):
        entries.append(lines.next())
        require(len(entries[-1]) <= TOKEN_MAX, "2.01")
        octets += len(entries[-1]) + 1
        require(octets <= READ_BYTES_MAX, "3.01")
    return Block(token, entries)
