"""Signs transactions in advance, and reads them again.

Transactions are numbered from 0, and the wallets take turns.  So the beginning of a file can be used for a shorter run.
All tokens have the same length, and each is one line of the file.
"""
import functools
import multiprocessing
import os
import random
import signal
import string

from jotchain.encoding import encode_json, to_base64url

from . import show_progress
from .keys import FastWallet

SIGNATURE_CHARACTERS = 342
TOKENS_PER_JOB = 2_000
JOBS_PER_PROGRESS_LINE = 25
TEXT_STARTS = 50_000
PAYLOAD = ('{"actions":[{"action":"add_note","note":{"id":"%(number)d","text":"%(text)s"}}],'
           '"aud":"%(aud)s","exp":%(exp)d,"iat":%(iat)d,"seq":%(seq)d}')


def number_of(payload):
    """Returns the number of the transaction with this payload, or None for another entry of a block."""
    action = payload.get("actions", [{}])[0]
    return int(action["note"]["id"]) if action.get("action") == "add_note" else None


@functools.cache
def sample_text():
    """The text consists of words, so that the search index of the read model has realistic work."""
    generator = random.Random(0)
    words = ["".join(generator.choices(string.ascii_lowercase, k=generator.randint(3, 10))) for _ in range(2_000)]
    return " ".join(generator.choices(words, k=20_000))


@functools.cache
def open_wallet(primes):
    """Returns the wallet and the header of its tokens."""
    wallet = FastWallet(primes)
    return wallet, encode_json({"alg": "RS256", "kid": wallet.key_id, "typ": "transaction+jwt"})


def sign_lines(keys, claims, size, numbers):
    lines = []
    for number in numbers:
        wallet, header = open_wallet(keys[number % len(keys)])
        fields = claims | {"number": number, "seq": number // len(keys) + 1, "text": ""}
        payload_bytes = (size - len(header) - len("..") - SIGNATURE_CHARACTERS) * 3 // 4
        start = number * 251 % TEXT_STARTS
        fields["text"] = sample_text()[start:start + payload_bytes - len(PAYLOAD % fields)]
        text = f"{header}.{to_base64url((PAYLOAD % fields).encode())}"
        lines.append(f"{text}.{wallet.sign_text(text)}\n")
    return "".join(lines).encode()


def start_worker():
    """Only the main process handles Ctrl-C.  It ends the workers with SIGTERM."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)


def write_tokens(path, keys, claims, size, count):
    """Signs on all cores.  `claims` has `aud`, `iat` and `exp`.  Base64url can make tokens a byte shorter than `size`."""
    jobs = [range(first, min(first + TOKENS_PER_JOB, count)) for first in range(0, count, TOKENS_PER_JOB)]
    with multiprocessing.Pool(initializer=start_worker) as pool, open(path, "wb") as file:
        for done, lines in enumerate(pool.imap(functools.partial(sign_lines, keys, claims, size), jobs)):
            if done % JOBS_PER_PROGRESS_LINE == 0:
                show_progress(f"Signing {count:,} transactions: {100 * done // len(jobs)} %")
            file.write(lines)


class TokenFile:
    def __init__(self, file):
        self._descriptor = file.fileno()
        self.token_bytes = len(file.readline()) - 1

    def read(self, number):
        return os.pread(self._descriptor, self.token_bytes, number * (self.token_bytes + 1))
