"""restic spends half a second on its password in each call.  A test can give its own repository a cheaper key."""
import base64
import hashlib
import json
import os
import pathlib
import subprocess

from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes
from cryptography.hazmat.primitives.poly1305 import Poly1305


def run_restic(place: pathlib.Path, password: str, *arguments: str, stdin: bytes = b"") -> bytes:
    return subprocess.check_output(["restic", "--no-cache", "--quiet", "-r", place, *arguments], input=stdin,
                                   env={"PATH": os.environ["PATH"], "RESTIC_PASSWORD": password})


def make_key_cheap(place: pathlib.Path, password: str) -> None:
    """Encrypts the master key again, with the same password and the least work for scrypt."""
    file, = (place / "keys").iterdir()
    key, nonce = json.loads(file.read_text()), os.urandom(16)
    secret = hashlib.scrypt(password.encode(), salt=base64.b64decode(key["salt"]), n=2, r=1, p=1)
    master = run_restic(place, password, "cat", "masterkey")
    sealed = Cipher(algorithms.AES(secret[:32]), modes.CTR(nonce)).encryptor().update(master)
    pad = Cipher(algorithms.AES(secret[32:48]), modes.ECB()).encryptor().update(nonce)
    data = nonce + sealed + Poly1305.generate_tag(secret[48:] + pad, sealed)
    text = json.dumps(key | {"N": 2, "r": 1, "p": 1, "data": base64.b64encode(data).decode()}).encode()
    file.with_name(hashlib.sha256(text).hexdigest()).write_bytes(text)
    file.unlink()
