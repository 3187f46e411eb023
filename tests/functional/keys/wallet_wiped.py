"""When a command ends, its heap contains no private key and no passphrase, not even in blocks that it has freed."""
# Threat: key-file
import json
import pathlib
import signal
import sys

from harness import ENV, FOLDER, JOTCHAIN, UNIVERSITY, Node, is_running, jotchain, preloading, wait_for
from keyfiles import decode, decrypt, find_recovery_code, write_line

if any(name in pathlib.Path(JOTCHAIN).read_bytes() for name in (b"__asan_init", b"__tsan_init")):
    sys.exit(77)  # a sanitizer has its own `free`

PASSPHRASE = "x7Kq-p2Zw-m9T"
PLANTED = "a text that is freed without wiping"
FILE, DUMP = write_line("passphrase", PASSPHRASE), FOLDER / "memory"
node = Node(PLANTED)
node.env = {**ENV, **preloading("dump_memory"), "DUMP_MEMORY": str(DUMP)}
del node.env["USED_RSA_KEYS"]  # the program must make its keys itself, and the shim wipes nothing


def check_memory(command, *codes):
    jwk = decrypt(node.home / "wallet.jwe", PASSPHRASE)
    numbers = {name: jwk[name] for name in ("d", "p", "q", "dp", "dq", "qi")}
    if (node.home / "private.jwe").exists():
        store, agreement = decrypt(node.home / "private.jwe", PASSPHRASE)["keys"]
        numbers |= {"store": store["k"], "agreement": agreement["d"]}
    secrets = {"passphrase": PASSPHRASE.encode(), "planted": PLANTED.encode()}
    secrets |= {code: code.encode() for code in codes}
    for name, text in numbers.items():
        secrets |= {f"{name} as text": text.encode(), name: decode(text), f"{name} reversed": decode(text)[::-1]}
    memory = DUMP.read_bytes()
    DUMP.unlink()
    found = [name for name, secret in secrets.items() if secret in memory]
    assert found == ["planted"], (command, found)


for command in (("wallet", "new"),
                ("wallet", "export", FOLDER / "key.pem", "--new-passphrase-file", FILE),
                ("wallet", "import", FOLDER / "key.pem", "--key-passphrase-file", FILE, "--wallet", "copy"),
                ("network", "create", *UNIVERSITY, "--name", "wiped", "--single-admin", "--difficulty", "256")):
    node.cli(*command, "--passphrase-file", FILE)
    check_memory(command)

agent = json.loads(node.cli("wallet", "unlock", "--json", "--passphrase-file", FILE))["pid"]
jotchain("wallet", "token", "--name", "signed", "--home", node.home)
jotchain("wallet", "lock", "--home", node.home)
wait_for("the agent to end", lambda: not is_running(agent))
check_memory("the agent")

# Decoding leaves no copy either.
WIDE = FOLDER / "wide"
WIDE.write_text(f"\r\n{PASSPHRASE}\r\n", encoding="utf-16")
node.cli("wallet", "export", FOLDER / "plain.pem", "--unencrypted", "--passphrase-file", WIDE)
check_memory("a passphrase in UTF-16", PASSPHRASE.encode("utf-16-le").decode())
pem = (FOLDER / "plain.pem").read_text()
(FOLDER / "plain.pem").write_text(pem, encoding="utf-16")
node.cli("wallet", "import", FOLDER / "plain.pem", "--wallet", "wide", "--passphrase-file", WIDE)
check_memory("a key in UTF-16", pem.split("\n")[-4], pem.split("\n")[-4].encode("utf-16-le").decode())

node.start("--member", "--passphrase-file", FILE, mine=False, environment=preloading()).kill(signal.SIGTERM)
node.cli("wallet", "passwd", "--passphrase-file", FILE, "--new-passphrase-file", FILE, "--recovery-sheet", FOLDER / "sheet")
code = find_recovery_code((FOLDER / "sheet").read_text())
check_memory("wallet passwd", code)
