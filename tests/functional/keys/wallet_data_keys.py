"""A node with a wallet creates private.jwe once.  The keys in it survive each change of the wallet."""
# Threat: key-loss
import shutil

from harness import ENV, FOLDER, Node, create_network
from keyfiles import decode, decrypt, find_recovery_code, recover_passphrase, write_line

FIRST, SECOND = ENV["JOTCHAIN_PASSPHRASE"], "the second passphrase"
node, = create_network("keys")
file = node.home / "private.jwe"
node.start("--alone")
keys = decrypt(file, FIRST)
store, agreement = keys["keys"]
assert store["kty"] == "oct" and len(decode(store["k"])) == 32
assert agreement["kty"] == "OKP" and agreement["crv"] == "X25519"
assert file.stat().st_mode & 0o777 == 0o600
assert "cannot be called private" in node.cli("wallet", "new", "--wallet", "private", code=2)

# With --install, the file gets the passphrase of the new key.
backup = file.read_text()
other, second = Node("other"), write_line("second", SECOND)
other.cli("wallet", "new", "--passphrase-file", second)
node.cli("wallet", "set-key", other.home / "wallet.jwe", "--install", "--new-passphrase-file", second,
         "--recovery-sheet", FOLDER / "sheet")
assert node.process.wait(60) == 0 and decrypt(file, SECOND) == keys
assert recover_passphrase(node.home / "wallet.recovery.jwe", find_recovery_code((FOLDER / "sheet").read_text())) == SECOND
assert not list(other.home.glob("*.jwe"))

# If the operator has moved the new key by hand, the node does the same at its next start.
file.write_text(backup)
OPTIONS = ("--member", "--passphrase-file", second)
assert "Pass it once with --previous-passphrase-file" in node.cli("node", *OPTIONS, code=1)
node.start(*OPTIONS, "--previous-passphrase-file", write_line("first", FIRST), mine=False).kill()
assert decrypt(file, SECOND) == keys

# New keys could not read the stored values.
file.write_text(backup[:-30])
assert "damaged" in node.cli("node", *OPTIONS, code=1)
shutil.move(file, node.home / "private.log")
assert "Restore it from a backup" in node.cli("node", *OPTIONS, code=1) and not file.exists()
