"""Builds chains for tests, also with invalid blocks."""
import json

from cryptography.hazmat.primitives.asymmetric.padding import PKCS1v15
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from blocks import ROOTS, ZEROS, Lines, read_block, write_payload, write_work
from chain import Chain, due_segment_hash, execute, expected_difficulty, state_before_entries
from encoding import EMPTY_LIST, RuleBroken, base64url, list_root, peaks_root, sha256_hex
from finality import vote_payload
from genesis import genesis_state
from headers import attempts_of
from params import rules_after
from tokens import key_of_modulus

DEFAULTS = {
    "block_bytes_max": 4_194_304, "block_entries_max": 4_096, "block_gas_max": 70_000_000,
    "cells_max": 65_536, "checkpoint_interval": 4, "difficulty_min": 1,
    "finality_timeout_blocks": 43_200, "future_seconds_max": 60, "gap_max": 12,
    "half_life_seconds": 300, "interval_seconds": 2, "key_bits_max": 2_048, "miner_spacing": 1,
    "private_keep_seconds": 604_800, "record_bytes_max": 16_384, "segment_blocks_max": 8_192,
    "segment_bytes_max": 67_108_864, "tx_gas_max": 1_000_000}


class Signer:
    def __init__(self, key):
        self.private = key
        modulus = key.public_key().public_numbers().n
        text = base64url(modulus.to_bytes((modulus.bit_length() + 7) // 8, "big"))
        self.key = key_of_modulus(text)
        self.kid, self.jwk = self.key.kid, self.key.jwk

    @classmethod
    def read(cls, path):
        return cls(load_pem_private_key(path.read_bytes(), None))

    def sign_text(self, text):
        return text + "." + base64url(self.private.sign(text.encode(), PKCS1v15(), SHA256()))

    def sign(self, typ, payload, header=None):
        """`payload` is a JSON value, or the exact bytes."""
        header = header or f'{{"alg":"RS256","kid":"{self.kid}","typ":"{typ}"}}'
        octets = payload if isinstance(payload, bytes) else json.dumps(
            payload, ensure_ascii=False, separators=(",", ":")).encode()
        return self.sign_text(base64url(header.encode()) + "." + base64url(octets))


class ChainBuilder:
    """A chain and its lines. `seqs` contains the last `seq` of each wallet, and `receipts` the
    lines of the receipts in the last block."""

    def __init__(self, founder, difficulty=1, iat=1_700_000_000, protocol_version=1, **params):
        self.founder, self.seqs, self.chain = founder, {}, Chain()
        self.lines, self.receipts = [], []
        network = {"founder": {"jwk": founder.jwk, "name": "founder"}, "name": "test",
                   "params": {**DEFAULTS, **params}, "protocol_version": protocol_version,
                   "witnesses": [founder.kid]}
        state_root, ledger_root = genesis_state(network, founder.key).roots()
        payload = {"height": 0, "prev_hash": ZEROS, "iat": iat, "difficulty": difficulty,
                   "work": write_work(difficulty), "entries": {"count": 0, "root": EMPTY_LIST},
                   "receipts_root": EMPTY_LIST,
                   "state_root": state_root, "ledger_root": ledger_root,
                   "history_root": EMPTY_LIST, "network": network}
        self.add_lines(self.mine_token(payload, founder))

    @property
    def tip(self):
        return self.chain.last

    def mine_token(self, payload, miner, follows_up=False):
        """Finds a nonce and signs the block token."""
        header = f'{{"alg":"RS256","kid":"{miner.kid}","typ":"block+jwt"}}'
        for number in range(2**40):
            payload_text = write_payload({**payload, "nonce": f"{number:012}"})
            text = base64url(header.encode()) + "." + base64url(payload_text)
            if int(sha256_hex(text), 16) * attempts_of(payload, follows_up) < 2**256:
                return miner.sign_text(text)
        raise AssertionError("no nonce")

    def add_lines(self, *lines):
        self.lines.append(lines)
        self.chain.add(read_block(Lines("".join(line + "\n" for line in lines))))

    def transaction(self, signer, *actions, **change):
        """The next transaction of a wallet. `wallet` is its id, if it is not the thumbprint of the
        signer's key. Other keyword arguments replace members of the payload."""
        wallet = change.pop("wallet", signer.kid)
        seq = change.setdefault("seq", self.seqs.get(wallet, 0) + 1)
        self.seqs[wallet] = max(seq, self.seqs.get(wallet, 0))
        return signer.sign("transaction+jwt", {
            "aud": self.tip.network, "seq": seq, "iat": self.tip.iat, "exp": self.tip.iat + 86_400,
            "actions": list(actions), **change})

    def wallet_token(self, signer, **change):
        return signer.sign("wallet+jwt", {
            "name": "member", "jwk": signer.jwk, "iat": self.tip.iat, "exp": self.tip.iat + 86_400,
            "aud": self.tip.network, **change})

    def vote(self, signer, height, **change):
        """A vote for the checkpoint at this height."""
        return signer.sign("vote+jwt", vote_payload(self.tip.ancestor(height)) | change)

    def block(self, entries=(), miner=None, gap=5, follows_up=False, **change):
        """The lines of the next block. If an entry is invalid, the roots are wrong, too."""
        parent, iat = self.tip, self.tip.iat + gap
        state = state_before_entries(parent, iat)
        try:
            self.receipts = execute(entries, parent, state, iat)
        except RuleBroken:
            self.receipts = []
        difficulty = expected_difficulty(parent, rules_after(parent)[0]["params"])
        payload = {"height": parent.height + 1, "prev_hash": parent.id, "iat": iat,
                   "difficulty": difficulty,
                   "work": write_work(parent.work + (1 if follows_up else difficulty)),
                   "entries": {"count": len(entries),
                               "root": list_root(entry.encode() for entry in entries).hex()}}
        payload |= dict(zip(ROOTS, (list_root(self.receipts).hex(), *state.roots(),
                                    peaks_root(parent.peaks).hex())))
        segment = due_segment_hash(parent)
        if segment:
            payload["segment"] = segment
        return (self.mine_token(payload | change, miner or self.founder, follows_up), *entries)

    def add(self, *entries, **options):
        self.add_lines(*self.block(entries, **options))

    def text(self, *more):
        return "".join(line + "\n" for block in (*self.lines, *more) for line in block)
