"""restic spends half a second on its password in each call.  A test can give its own repository a cheaper key."""
import base64
import hashlib
import json
import os
import pathlib
import subprocess

from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes
from cryptography.hazmat.primitives.poly1305 import Poly1305

from harness import Node


def run_restic(place: pathlib.Path, password: str, *arguments: str, stdin: bytes = b"") -> bytes:
    return subprocess.check_output(["restic", "--no-cache", "--quiet", "-r", place, *arguments], input=stdin,
                                   env={"PATH": os.environ["PATH"], "RESTIC_PASSWORD": password})


def seal(secret: bytes, text: bytes) -> bytes:
    """Encrypts as restic does.  The secret has the key of AES, and the two keys of Poly1305-AES."""
    nonce = os.urandom(16)
    sealed = Cipher(algorithms.AES(secret[:32]), modes.CTR(nonce)).encryptor().update(text)
    pad = Cipher(algorithms.AES(secret[32:48]), modes.ECB()).encryptor().update(nonce)
    return nonce + sealed + Poly1305.generate_tag(secret[48:] + pad, sealed)


def make_key_cheap(place: pathlib.Path, password: str) -> None:
    """Encrypts the master key again, with the same password and the least work for scrypt."""
    file, = (place / "keys").iterdir()
    key = json.loads(file.read_text())
    secret = hashlib.scrypt(password.encode(), salt=base64.b64decode(key["salt"]), n=2, r=1, p=1)
    data = seal(secret, run_restic(place, password, "cat", "masterkey"))
    text = json.dumps(key | {"N": 2, "r": 1, "p": 1, "data": base64.b64encode(data).decode()}).encode()
    file.with_name(hashlib.sha256(text).hexdigest()).write_bytes(text)
    file.unlink()


def read_password(node: Node) -> str:
    return str(json.loads((node.home / "backup.key").read_text())["password"])


def set_quick_place(node: Node, place: pathlib.Path, code_file: str) -> None:
    node.cli("backups", "set", place, "--code-file", code_file)
    make_key_cheap(place, read_password(node))
