# SPDX-License-Identifier: Apache-2.0
"""python3 verify_blocks.py FILE: verifies a file of blocks that begins with block 0, without jotchain.

It checks each block's height, link, proof of work and root of entries, and each signature.  It does not execute
transactions: verify_blocks.sh lists what both programs leave out.  Compare the two ids that it prints with ids that
you trust.  The program needs python3-jwt and python3-cryptography."""
import hashlib
import sys
from collections.abc import Iterator
from typing import Any

import jwt
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPublicNumbers
from jwt.utils import base64url_decode, base64url_encode

Json = dict[str, Any]
Keys = dict[str, Any]  # public keys by their thumbprints

FOLLOW_UP_DIFFICULTY = 256


def check(holds: bool, what: str) -> None:
    if not holds:
        raise ValueError(what)


def sha256(octets: bytes) -> bytes:
    return hashlib.sha256(octets).digest()


def merkle_root(leaves: list[str]) -> bytes:
    """Returns the root of RFC 6962."""
    if len(leaves) < 2:
        return sha256(b"\0" + leaves[0].encode() if leaves else b"")
    half = 1 << ((len(leaves) - 1).bit_length() - 1)
    return sha256(b"\1" + merkle_root(leaves[:half]) + merkle_root(leaves[half:]))


def verify_token(token: str, types: str, keys: Keys) -> Json:
    """Returns the payload, if the token has one of these types and one of these keys has signed it."""
    header, signature = jwt.get_unverified_header(token), token.split(".", 2)[2].encode()
    check(header["typ"] in types.split(), f"type of a {types}")
    check(base64url_encode(base64url_decode(signature)) == signature, f"spelling of the signature of a {types}")
    unchecked = {"verify_aud": False, "verify_exp": False, "verify_iat": False}
    return jwt.decode(token, keys[header["kid"]], ["RS256"], unchecked)


def verify_own_key(token: str, typ: str) -> Keys:
    """Block 0 and wallet tokens contain the key that has signed them.  Returns this key."""
    payload = jwt.decode(token, options={"verify_signature": False})
    modulus = (payload["network"]["founder"] if typ == "block+jwt" else payload)["jwk"]["n"]
    thumbprint = base64url_encode(sha256(f'{{"e":"AQAB","kty":"RSA","n":"{modulus}"}}'.encode())).decode()
    key = {thumbprint: RSAPublicNumbers(65537, int.from_bytes(base64url_decode(modulus), "big")).public_key()}
    verify_token(token, typ, key)
    return key


def verify_actions(actions: list[Json], keys: Keys, earlier_keys: Keys) -> None:
    """Checks the tokens inside actions, and adds new keys to `keys`.  `earlier_keys` are those before this block."""
    for action in actions:
        match action["action"]:
            case "register_wallet" | "set_key":
                keys.update(verify_own_key(action["token"], "wallet+jwt"))
            case "register_function":
                verify_token(action["token"], "function+jwt", earlier_keys)
            case "evidence":
                for vote in action["votes"]:
                    verify_token(vote, "vote+jwt", keys)
            case "propose_change":
                verify_actions(action["actions"], keys, earlier_keys)


def read_lines(path: str) -> Iterator[str]:
    with open(path, newline="\n") as file:
        for line in file:
            check(line.endswith("\n"), "newline at the end of the file")
            yield line[:-1]


def verify_blocks(lines: Iterator[str]) -> list[str]:
    """Returns the ids of the blocks.  Each block is a line with its token, and a line for each of its entries."""
    ids: list[str] = []
    keys: Keys = {}
    follow_up = None  # A follow-up block has the miner of its parent, and adds 1 to `work`.
    for token in lines:
        keys = keys or verify_own_key(token, "block+jwt")
        earlier_keys = dict(keys)
        block = verify_token(token, "block+jwt", earlier_keys)
        where = f"block {len(ids)}"
        height, difficulty, count = numbers = block["height"], block["difficulty"], block["entries"]["count"]
        check(all(type(number) is int and 0 <= number < 2**53 for number in numbers), f"form of the block, {where}")
        check((height, block["prev_hash"]) == (len(ids), ids[-1] if ids else "0" * 64),
              f"height or link to the previous block, {where}")

        miner = jwt.get_unverified_header(token)["kid"]
        if (miner, block["work"]) == follow_up:
            difficulty = min(difficulty, FOLLOW_UP_DIFFICULTY)
        work_hash = int.from_bytes(sha256(token.rpartition(".")[0].encode()), "big")
        check(0 < difficulty * work_hash < 2**256, f"proof of work, {where}")

        entries = [next(lines) for _ in range(count)]
        check(merkle_root(entries).hex() == block["entries"]["root"], f"root of entries, {where}")
        for entry in entries:
            payload = verify_token(entry, "transaction+jwt vote+jwt", earlier_keys)
            verify_actions(payload.get("actions", []), keys, earlier_keys)
        ids.append(sha256(token.encode()).hex())
        follow_up = miner, f"{int(block['work'], 16) + 1:032x}"
    return ids


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    try:
        ids = verify_blocks(read_lines(sys.argv[1]))
        print(f"network {ids[0]}, blocks 0 to {len(ids) - 1}, head {ids[-1]}")
    except Exception as error:
        sys.exit(f"refused: {type(error).__name__}: {error}")


if __name__ == "__main__":
    main()
