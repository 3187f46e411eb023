"""Key files and passphrase files may come from any editor.  Release eab3a6f took a byte order mark as a part of the
passphrase, and the files that it encrypted so still open: in commands, in the node, and in both libraries."""
import base64
import hashlib
import json
import os
import signal
import subprocess

from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.keywrap import aes_key_wrap
from harness import CLIENTS, FOLDER, Node, cache_passphrase_keys
from jotchain import Wallet
from keyfiles import decrypt, find_recovery_code, recover_passphrase, write_line
from saved_files import save_in_editors, send_in_mails

cache_passphrase_keys()

PASSPHRASE = "zwölf Boxkämpfer"
MARKED = "\ufeff" + PASSPHRASE
OPEN_IN_NODE = """const [, library, file, passphrase] = process.argv;
import(library).then(async ({openWallet}) =>
  console.log((await openWallet(require("fs").readFileSync(file), passphrase)).keyId));"""
node = Node("node")
WALLET, DATA_KEYS, SAVED = node.home / "wallet.jwe", node.home / "private.jwe", FOLDER / "saved"


def encode(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def encrypt(path, content, passphrase, content_type="jwk+json"):
    """Writes a key file with exactly these bytes as its passphrase."""
    algorithm, salt, key, iv = "PBES2-HS512+A256KW", os.urandom(16), os.urandom(32), os.urandom(12)
    header = encode(json.dumps({"alg": algorithm, "cty": content_type, "enc": "A256GCM", "p2c": 600_000,
                                "p2s": encode(salt)}).encode())
    wrapping_key = hashlib.pbkdf2_hmac("sha512", passphrase, algorithm.encode() + b"\0" + salt, 600_000, 32)
    sealed = AESGCM(key).encrypt(iv, json.dumps(content).encode(), header.encode())
    path.write_text(".".join([header, *map(encode, (aes_key_wrap(wrapping_key, key), iv, sealed[:-16], sealed[-16:]))]))


def show_id(passphrase_file, *options):
    return json.loads(node.cli("wallet", "show", "--json", "--passphrase-file", passphrase_file, *options))["id"]


# The mark is no part of a new passphrase.
clean, marked = write_line("clean", PASSPHRASE), write_line("marked", MARKED + "\r")
node.cli("wallet", "new", "--passphrase-file", marked)
jwk = decrypt(WALLET, PASSPHRASE)
assert jwk
wallet_id = show_id(write_line("spaced", f"\n{PASSPHRASE} ".replace(" ", "\u00a0")))
node.create_network("x", "--passphrase-file", clean)
node.start("--member", "--passphrase-file", clean, mine=False).kill(signal.SIGTERM)
data_keys = decrypt(DATA_KEYS, PASSPHRASE)

# An older wallet opens with the file from which it was made, even if that is UTF-16.
SAVED.write_bytes(save_in_editors(PASSPHRASE + "\n")["utf-16"])
encrypt(WALLET, jwk, SAVED.read_bytes().partition(b"\n")[0])
assert show_id(SAVED) == wallet_id

# With a mark, it also opens with the passphrase that its owner knows.
encrypt(WALLET, jwk, MARKED.encode())
encrypt(DATA_KEYS, data_keys, MARKED.encode(), "jwk-set+json")
encrypt(node.home / "previous.jwe", jwk, PASSPHRASE.encode())
WALLET.write_bytes(send_in_mails(WALLET.read_text())["utf-16"])
assert show_id(clean) == wallet_id
assert Wallet.open(WALLET, PASSPHRASE).key_id == wallet_id
opened = subprocess.run(["node", "-e", OPEN_IN_NODE, CLIENTS / "js/src/node.js", WALLET, PASSPHRASE],
                        capture_output=True, text=True, timeout=120, check=True)
assert opened.stdout.strip() == wallet_id
node.start("--member", "--passphrase-file", marked, mine=False).kill(signal.SIGTERM)

# A change of the passphrase reaches all files, and removes the mark.
node.cli("wallet", "passwd", "--passphrase-file", marked, "--new-passphrase-file", marked,
         "--recovery-sheet", FOLDER / "sheet")
assert decrypt(WALLET, PASSPHRASE) == decrypt(node.home / "previous.jwe", PASSPHRASE) == jwk
assert decrypt(DATA_KEYS, PASSPHRASE) == data_keys
code, recovery = find_recovery_code((FOLDER / "sheet").read_text()), node.home / "wallet.recovery.jwe"
assert recover_passphrase(recovery, code) == PASSPHRASE

# A recovery code from a word processor.
(node.home / "previous.jwe").unlink()
recovery.write_bytes(send_in_mails(recovery.read_text())["windows"])
SAVED.write_text(f"\u00a0{code.replace('-', chr(0x2011))}.\r\n", encoding="utf-16")
node.cli("wallet", "recover", "--code-file", SAVED, "--new-passphrase-file", clean)

# Keys to import.
node.cli("wallet", "export", FOLDER / "key.pem", "--unencrypted", "--passphrase-file", clean)
quoted_pem = "".join(f"> {line}\r\n>\r\n" for line in (FOLDER / "key.pem").read_text().splitlines())
for name, content in {"pem": quoted_pem.encode("utf-16"), "jwk": send_in_mails(json.dumps(jwk))["windows"]}.items():
    SAVED.write_bytes(content)
    assert json.loads(node.cli("wallet", "import", SAVED, "--wallet", name, "--json"))["id"] == wallet_id
