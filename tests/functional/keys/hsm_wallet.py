"""A wallet whose key is in SoftHSM2.  OpenSC's pkcs11-tool sees the same key and makes the same signatures."""
# Threat: key-theft, pin-lockout
import atexit
import json
import re
import shutil

from harness import ENV, FOLDER, Node, student
from keyfiles import decode, decrypt, write_line
from softhsm import MODULE, PIN, PIN_FILE, insert_token, pkcs11_tool, remove_token, uri

office, other = Node("office"), Node("other")
output = office.cli("wallet", "new", "--name", "Office", "--bits", 3072, "--hsm", uri("wallet"))
print(re.search(r"The HSM makes .*\d signatures per second", output)[0])
assert PIN not in (office.home / "wallet.jwe").read_text()
listed = pkcs11_tool("--list-objects", "--type", "privkey")
assert "always sensitive, never extractable, local" in listed and re.search(r"Usage: +sign(, signRecover)?\n", listed), listed
signed, _, signature = office.cli("wallet", "token").rpartition(".")
(FOLDER / "signed").write_text(signed)
pkcs11_tool("--sign", "--mechanism", "SHA256-RSA-PKCS", "-i", FOLDER / "signed", "-o", FOLDER / "signature")
assert (FOLDER / "signature").read_bytes() == decode(signature) and len(decode(signature)) == 3072 // 8
assert "cannot be exported" in office.cli("wallet", "export", FOLDER / "key.pem", code=1)
assert "has no passphrase" in office.cli("wallet", "passwd", code=2)

# Mistakes create no wallet.
NEW = ("wallet", "new", "--hsm")
assert "already has a key" in other.cli(*NEW, uri("wallet"), code=3)
assert "cannot be loaded" in other.cli(*NEW, uri("x", "/no/module.so"), code=3)
shutil.copy(MODULE, FOLDER / "writable.so")
(FOLDER / "writable.so").chmod(0o666)
assert "other users can change it" in other.cli(*NEW, uri("x", FOLDER / "writable.so"), code=3)
output = other.cli(*NEW, uri("x") + "&pin-value=" + PIN, code=2)
assert "pin-source" in output and PIN not in output, output
assert "has no private key" in other.cli("wallet", "import", uri("x"), code=3)
for label, kind in (("short", "rsa:1024"), ("curve", "EC:prime256v1")):
    pkcs11_tool("--keypairgen", "--key-type", kind, "--label", label)
    assert "needs an RSA key with 2048" in other.cli("wallet", "import", uri(label), code=3)

remove_token()
assert 'The token "office" is not present' in office.cli("wallet", "token", code=3)
insert_token()

# A script that runs again does not try a wrong PIN again.
write_line("pin", "wrong")
assert 'The PIN for the token "office" is wrong' in office.cli("wallet", "token", code=1)
assert "has refused the PIN before" in office.cli("wallet", "token", code=1)
write_line("pin", PIN)
(office.home / "pin_refused").unlink()

# A key that another tool has made can be used.  It does not pass for the key of the first wallet.
pkcs11_tool("--keypairgen", "--key-type", "rsa:2048", "--label", "second")
ENV["JOTCHAIN_PIN_FILE"] = str(PIN_FILE)
assert "signatures_per_second" in json.loads(other.cli("wallet", "import", uri("second", pin_file=None), "--json"))
(other.home / "mixed.jwe").write_text((office.home / "wallet.jwe").read_text().replace("object=wallet", "object=second"))
assert "not the key of this wallet" in other.cli("wallet", "show", "--wallet", "mixed", code=3)

# A node in the background mines with the HSM.  While it replaces its key, it votes with two keys of the token.
office.create_network("hsm", "--interval", 1).start("--alone")
office.cli("wallet", "set-key", other.home / "wallet.jwe", "--install", "--no-recovery-sheet")
assert (office.home / "previous.jwe").exists()
office.cli("node", "--mine", "--alone", "--detach", "--port", "-1")
atexit.register(office.cli, "stop")
assert "final after" in office.cli("submit", "--final", student(1))

# private.jwe has a passphrase of its own.
office.cli("wallet", "passwd", "--new-passphrase-file", write_line("new", "the new passphrase"))
assert decrypt(office.home / "private.jwe", "the new passphrase")
