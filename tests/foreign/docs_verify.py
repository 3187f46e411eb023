"""The programs in docs/VERIFY.md download and verify the files of a node.  They refuse a file with a changed byte, and
invalid blocks that a dishonest miner has signed."""
import base64
import hashlib
import json
import pathlib
import re
import subprocess
import sys

import jwt
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.asymmetric.padding import PKCS1v15
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import load_pem_private_key

TESTS = pathlib.Path(__file__).parents[1]
sys.path.insert(0, str(TESTS / "functional"))
from harness import FOLDER, Node, student
from inprocess import run_python

page = (TESTS.parent / "docs/VERIFY.md").read_text()
programs = re.findall(r"```(bash|python)\n(.*?)```", page, re.S)
assert [kind for kind, _ in programs] == ["python", "bash", "bash", "python"]
_, fetch_sh, verify_sh, verify_py = (text for _, text in programs)  # the first one verifies proofs
assert (fetch_sh + verify_sh).count("\n") <= 60 and verify_py.count("\n") <= 30
(FOLDER / "fetch.sh").write_text(fetch_sh)
(FOLDER / "verify.sh").write_text(verify_sh)
(FOLDER / "verify.py").write_text(verify_py)
SHELL, PYTHON = ["bash", FOLDER / "verify.sh"], ["/usr/bin/python3", FOLDER / "verify.py"]


def run(program, file, cwd=FOLDER):
    return subprocess.run([*program, file], cwd=cwd, timeout=600, capture_output=True, text=True)


def payload_of(token):
    return jwt.decode(token, options={"verify_signature": False})


# The network uses a known key, so that the test can sign invalid blocks with it.
pem = TESTS / "keys/founder.pem"
node, member = Node("founder"), Node("member")
node.cli("wallet", "import", pem)
node.cli("network", "create", "--name", "verify", "--difficulty", "256", "--single-admin")
node.start("--alone")
member.cli("wallet", "new")
token = FOLDER / "member.token"
token.write_text(member.cli("wallet", "token", "--name", "Zoë", "--network", node.network))
node.cli("submit", student(1))
node.cli("admit", token, "--role", "registrar")
member.cli("submit", student(2), "--node", node.api)
node.cli("submit", json.dumps([json.loads(student(number)) for number in (3, 4)]))
for last_number in range(5, 30):  # until the chain contains votes, but its last block does not
    height = json.loads(node.cli("submit", student(last_number), "--json"))["height"]
    voted = node.get("/v1/state/finality/now")["justified"] > 0
    if voted and len(node.get(f"/v1/blocks/{height}")["entries"]) == 1:
        break
node.cli("block", "export", "0", str(height))

for name, last in (("registration_blocks", 2), ("blocks", height)):
    folder = FOLDER / f"fetched_{name}"
    folder.mkdir()
    result = run(["bash", FOLDER / "fetch.sh"], f"{node.api}/v1/torrents/{name}.v1.torrent", folder)
    assert result.returncode == 0, result.stdout + result.stderr
    assert (folder / f"{name}.txt").read_bytes() == (node.home / f"{name}.txt").read_bytes()
    head = node.get(f"/v1/blocks/{last}")["id"]
    for program in (SHELL, PYTHON):
        result = run(program, f"{name}.txt", folder)
        assert result.returncode == 0, result.stdout + result.stderr
        for fact in (f"network {node.network}", f"blocks 0 to {last},", f"head {head}"):
            assert fact in result.stdout, (fact, result.stdout)
    tokens = (folder / f"{name}.txt").read_text().split()
    actions = [action for line in tokens for action in payload_of(line).get("actions", [])]
    count = len(tokens) + sum("token" in action for action in actions)
    assert f", {count} signatures," in run(SHELL, f"{name}.txt", folder).stdout

original = (node.home / "blocks.txt").read_bytes()
changed_file = FOLDER / "changed.txt"


def check_refused(program, content, reason=""):
    assert content != original
    changed_file.write_bytes(content)
    result = run_python(PYTHON[1], changed_file) if program is PYTHON else run(program, changed_file)
    assert result.returncode != 0 and "head" not in result.stdout, (reason, result.stdout)
    assert reason in result.stderr, (reason, result.stderr)


def changed(at):
    return original[:at] + bytes([original[at] ^ 1]) + original[at + 1:]


# One byte in each part of each token, and the last bytes of the file.
end = len(original)
parts = [match.span() for match in re.finditer(rb"[^.\n]+", original)]
for at in [*((first + last) // 2 for first, last in parts), end - 2, end - 1]:
    check_refused(PYTHON, changed(at))
for at in [*range(60, end, end // 12), end - 2, end - 1]:
    check_refused(SHELL, changed(at))
changed_file.write_bytes(original)
assert f"head {head}" in run_python(PYTHON[1], changed_file).stdout

# Variants of the last block, signed with the key of its miner.  Each has one error.
key = load_pem_private_key(pem.read_bytes(), None)
other = rsa.generate_private_key(65537, 2048)
lines = original.decode().splitlines()
at = max(i for i, line in enumerate(lines) if line.startswith(lines[0].split(".")[0]))
before, (block, entry) = lines[:at], lines[at:]


def b64(octets):
    return base64.urlsafe_b64encode(octets).rstrip(b"=").decode()


def input_of(head, payload):
    return head + "." + b64(json.dumps(payload, separators=(",", ":")).encode())


def sign(text, by=key):
    return text + "." + b64(by.sign(text.encode(), PKCS1v15(), SHA256()))


def rewrite(entry=entry, has_work=True, **change):
    """Returns the file with a changed last block, which has the required proof of work, or not."""
    entries_root = hashlib.sha256(b"\0" + entry.encode()).hexdigest()
    payload = {**payload_of(block), "entries": {"count": 1, "root": entries_root}, **change}
    for number in range(100_000):
        text = input_of(block.split(".")[0], {**payload, "nonce": f"again{number:07}"})
        work = int(hashlib.sha256(text.encode()).hexdigest(), 16) * payload["difficulty"]
        if (work < 2**256) == has_work:
            return "".join(line + "\n" for line in [*before, sign(text), entry]).encode()
    raise AssertionError("no nonce")


def head_of(kid, typ):
    header = {"alg": "RS256", "kid": kid, "typ": typ}
    return b64(json.dumps(header, separators=(",", ":")).encode())


head, fields = entry.split(".")[0], payload_of(entry)
number = other.public_key().public_numbers().n.to_bytes(256, "big")
jwk = {"e": "AQAB", "kty": "RSA", "n": b64(number)}
kid = b64(hashlib.sha256(json.dumps(jwk, separators=(",", ":")).encode()).digest())
wallet = input_of(head_of(kid, "wallet+jwt"), {"name": "other", "jwk": jwk})


def admission(wallet):
    action = {"action": "register_wallet", "roles": [], "token": wallet}
    return sign(input_of(head, {**fields, "actions": [action]}))


for program in (SHELL, PYTHON):
    for valid in (rewrite(), rewrite(admission(sign(wallet, other)))):
        changed_file.write_bytes(valid)
        result = run(program, changed_file)
        assert result.returncode == 0 and f"blocks 0 to {height}," in result.stdout, result.stderr
by_another = sign(input_of(head_of(kid, "transaction+jwt"), fields), other)
for content, shell_error, python_error in [
        (rewrite(prev_hash="0" * 64), "link", "link"),
        (rewrite(height=height + 1), "link", "link"),
        (rewrite(has_work=False), "work", "work"),
        (rewrite(difficulty=0), "work", "work"),
        (rewrite(entries={"count": 1, "root": "0" * 64}), "root of entries", "entries"),
        (rewrite(sign(entry.rsplit(".", 1)[0], other)), "signature of transaction", "Signature"),
        (rewrite(by_another), "key of transaction", kid),
        (rewrite(admission(sign(wallet))), "signature of wallet", "Signature")]:
    check_refused(SHELL, content, shell_error)
    check_refused(PYTHON, content, python_error)
# After an error in arithmetic, bash leaves the loop and goes on with the next line.
check_refused(SHELL, rewrite(has_work=False, difficulty=1e100), "refused")
