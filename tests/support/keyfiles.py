"""Reads key files as SPEC describes them, without jotchain, and prepares tests of them."""
import base64
import hashlib
import json
import re

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.keywrap import InvalidUnwrap, aes_key_unwrap

from harness import FOLDER


def decode(text):
    return base64.urlsafe_b64decode(text + "==")


def decrypt(path, passphrase):
    """Returns the JSON in a key file, or None if the passphrase is wrong."""
    parts = path.read_text().split(".")
    header, wrapped, iv, ciphertext, tag = map(decode, parts)
    header = json.loads(header)
    salt = header["alg"].encode() + b"\0" + decode(header["p2s"])
    try:
        key = aes_key_unwrap(hashlib.pbkdf2_hmac("sha512", passphrase.encode(), salt, header["p2c"], 32), wrapped)
    except InvalidUnwrap:
        return None
    return json.loads(AESGCM(key).decrypt(iv, ciphertext + tag, parts[0].encode()))


def find_recovery_code(sheet):
    code, = re.findall(r"\b(?:[0-9A-Z]{4}-){7}[0-9A-Z]{4}\b", sheet)
    return code


def recover_passphrase(path, code):
    """Returns the passphrase in a recovery file, or None if the file is for another code."""
    header, _, iv, ciphertext, tag = path.read_text().split(".")
    cipher = AESGCM(hashlib.sha256(code.encode()).digest())
    try:
        return cipher.decrypt(decode(iv), decode(ciphertext) + decode(tag), header.encode()).decode()
    except InvalidTag:
        return None


def write_line(name, text):
    """Writes a file for a passphrase or a PIN, and returns its path."""
    (FOLDER / name).write_text(text + "\n")
    return FOLDER / name
