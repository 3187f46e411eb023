"""npm jose and OpenSSL read the keys that jotchain writes, and jotchain reads theirs."""
import json
import subprocess

from harness import ENV, FOLDER, create_network, jotchain
from keyfiles import find_recovery_code, write_line
from foreign.npm import node as run_js

PASSPHRASE = ENV["JOTCHAIN_PASSPHRASE"]
FILE = write_line("passphrase", PASSPHRASE)
node, = create_network("formats")
own_id = node.start("--alone").status()["wallet"]
node.kill()


def import_key(path, *options, code=0):
    """Returns the id of the new wallet, or the error."""
    output = jotchain("wallet", "import", path, "--json", "--home", f"{path}.home", *options, code=code)
    return output if code else json.loads(output)["id"]


def openssl(*arguments):
    return subprocess.run(["openssl", *arguments], check=True, capture_output=True, text=True).stdout


node.cli("wallet", "export", FOLDER / "key.jwe", "--format", "jwk", "--new-passphrase-file", FILE)
node.cli("wallet", "passwd", "--new-passphrase-file", FILE, "--recovery-sheet", FOLDER / "sheet")
theirs = run_js("key_files.cjs", code=find_recovery_code((FOLDER / "sheet").read_text()),
                recovery=(node.home / "wallet.recovery.jwe").read_text(), wallet=(node.home / "wallet.jwe").read_text(),
                exported=(FOLDER / "key.jwe").read_text(), dataKeys=(node.home / "private.jwe").read_text())
assert theirs["ids"] == [own_id, own_id] and theirs["passphrase"] == PASSPHRASE

(node.home / "wallet.jwe").write_text(theirs["wallet"])
(node.home / "private.jwe").write_text(theirs["dataKeys"])
assert node.start("--member", mine=False).status()["wallet"] == theirs["id"]
node.kill()
assert import_key(write_line("npm.jwe", theirs["wallet"]), "--key-passphrase-file", FILE) == theirs["id"]
jwk = theirs["jwk"] | {"alg": "RS256", "kid": "1", "key_ops": ["sign"], "ext": True}
assert import_key(write_line("npm.jwk", json.dumps(jwk, indent=2))) == theirs["id"]
for change in ({"alg": "RSA-OAEP"}, {"use": "enc"}, {"key_ops": ["decrypt"]}, {"dp": jwk["dq"]}, {"d": None}):
    assert "usable private RSA key" in import_key(write_line("bad.jwk", json.dumps(jwk | change)), code=1), change
assert "not encrypted" in node.cli("wallet", "export", FOLDER / "key.jwk", "--format", "jwk", "--unencrypted")
assert json.loads((FOLDER / "key.jwk").read_text()) == theirs["jwk"]
assert (FOLDER / "key.jwk").stat().st_mode & 0o777 == 0o600
assert "only to a new file" in node.cli("wallet", "export", FOLDER / "key.jwk", code=2)

encrypted, plain = FOLDER / "key.pem", FOLDER / "plain.pem"
node.cli("wallet", "export", encrypted, "--new-passphrase-file", FILE)
node.cli("wallet", "export", plain, "--unencrypted")
structure = openssl("asn1parse", "-in", encrypted)
assert f":{600_000:06X}" in structure and "hmacWithSHA512" in structure, structure
assert openssl("pkey", "-in", encrypted, "-passin", f"file:{FILE}") == plain.read_text()
for name, options in (("pkcs8.pem", []), ("pkcs1.pem", ["-traditional"])):
    openssl("rsa", "-in", plain, "-aes256", "-passout", "pass:short", "-out", FOLDER / name, *options)
    assert "passphrase does not open" in import_key(FOLDER / name, "--key-passphrase-file", FILE, code=1)
    assert import_key(FOLDER / name, "--key-passphrase-file", write_line("short", "short")) == theirs["id"]
