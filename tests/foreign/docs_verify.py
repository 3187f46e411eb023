"""The command in docs/VERIFY.md downloads the files of a node, and the programs in verifiers/ verify them.  They refuse
a file with a changed byte, and invalid blocks that a dishonest miner has signed."""
import base64
import hashlib
import json
import re
import subprocess

import jwt
from cryptography.hazmat.primitives.asymmetric.padding import PKCS1v15
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from harness import FOLDER, TESTS, Node, student
from inprocess import run_python

page = (TESTS.parent / "docs/VERIFY.md").read_text()
(fetch_sh,) = re.findall(r"```bash\n(.*?)```", page, re.S)
verify_sh, verify_py = ((TESTS.parent / f"verifiers/verify_blocks.{kind}").read_text() for kind in ("sh", "py"))
assert len(verify_sh) <= 8000 and len(verify_py) <= 6000, "an auditor must be able to read all of them"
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
node, member, replacement, proposed = map(Node, ("founder", "member", "replacement", "proposed"))
node.create_network("verify", key="founder").start("--alone")
for owner, name in ((member, "alice"), (replacement, "bob"), (proposed, "carol")):
    owner.cli("wallet", "import", TESTS / f"keys/{name}.pem")
token = FOLDER / "member.token"
token.write_text(member.cli("wallet", "token", "--name", "Zoë", "--network", node.network))
node.cli("submit", student(1))
node.cli("admit", token, "--role", "registrar")
member.cli("wallet", "set-key", replacement.home / "wallet.jwe", "--node", node.api)
replacement.cli("submit", student(2), "--node", node.api)
registration = {"action": "register_wallet", "roles": ["registrar"],
                "token": proposed.cli("wallet", "token", "--name", "Carol", "--network", node.network)}
node.cli("submit", json.dumps({"action": "propose_change", "actions": [registration]}))
proposed.cli("submit", json.dumps([json.loads(student(number)) for number in (3, 4)]), "--node", node.api)
for last_number in range(5, 30):  # until the chain contains votes
    has_votes = node.get("/v1/state/finality/now")["justified"] > 0
    height = json.loads(node.cli("submit", student(last_number), "--json"))["height"]
    if has_votes:
        break
node.cli("block", "export", "0", str(height))

for name, last in (("registration_blocks", 2), ("blocks", height)):
    folder = FOLDER / f"fetched_{name}"
    folder.mkdir()
    result = run(["bash", FOLDER / "fetch.sh"], f"{node.api}/v1/torrents/{name}.v1.torrent", folder)
    assert result.returncode == 0, result.stdout + result.stderr
    assert (folder / f"{name}.txt").read_bytes() == (node.home / f"{name}.txt").read_bytes()
    head = node.get(f"/v1/blocks/{last}")["id"]
    for program in (PYTHON, SHELL):
        result = run(program, f"{name}.txt", folder)
        assert result.returncode == 0, result.stdout + result.stderr
        for fact in (f"network {node.network}", f"blocks 0 to {last},", f"head {head}"):
            assert fact in result.stdout, (fact, result.stdout)
    tokens = (folder / f"{name}.txt").read_text().split()
    actions = [action for line in tokens for action in payload_of(line).get("actions", [])]
    actions += [inner for action in actions for inner in action.get("actions", [])]
    count = len(tokens) + sum("token" in action for action in actions)
    assert f", {count} signatures," in result.stdout  # only the shell program counts them

original = (node.home / "blocks.txt").read_bytes()
node.kill()

# The other cases use short chains, which the test builds on the node's block 0.
genesis = original.decode().split()[0]
founder, other, third = (load_pem_private_key((TESTS / f"keys/{name}.pem").read_bytes(), None)
                         for name in ("founder", "alice", "bob"))


def b64(octets):
    return base64.urlsafe_b64encode(octets).rstrip(b"=").decode()


def compact(value):
    return json.dumps(value, separators=(",", ":")).encode()


def sha256(text):
    return hashlib.sha256(text.encode()).hexdigest()


def jwk_of(key):
    modulus = key.public_key().public_numbers().n.to_bytes(key.key_size // 8, "big")
    return {"e": "AQAB", "kty": "RSA", "n": b64(modulus)}


def kid_of(key):
    return b64(hashlib.sha256(compact(jwk_of(key))).digest())


def input_of(kind, payload, key):
    return b64(compact({"alg": "RS256", "kid": kid_of(key), "typ": f"{kind}+jwt"})) + "." + b64(compact(payload))


def sign(text, key):
    return text + "." + b64(key.sign(text.encode(), PKCS1v15(), SHA256()))


def token_of(kind, payload, key=founder, forger=None):
    """Returns a token whose header names `key`.  If there is a forger, it signs the token."""
    return sign(input_of(kind, payload, key), forger or key)


def transaction(*actions, **signer):
    return token_of("transaction", {"aud": node.network, "seq": 1, "actions": actions}, **signer)


def vote(**signer):
    return token_of("vote", {"aud": node.network}, **signer)


def wallet(forger=None, **change):
    return token_of("wallet", {"name": "other", "jwk": jwk_of(other), **change}, other, forger)


def function(**signer):
    return token_of("function", {"name": "example"}, **signer)


def action(name, token):
    return {"action": name, "token": token}


def proposal(*actions):
    return {"action": "propose_change", "actions": actions}


def evidence(*votes):
    return {"action": "evidence", "votes": votes}


def mine(*lines, before=(genesis,), work=256, key=founder, adds=0, **change):
    """Returns the lines `before`, and a block with at most one entry.  Its hash meets the difficulty `work`.
    If `work` is None, the hash does not even meet the difficulty 2.  It adds `adds` to the `work` of its parent."""
    parent = [line for line in before if "prev_hash" in payload_of(line)][-1]
    payload = {"height": payload_of(parent)["height"] + 1, "prev_hash": sha256(parent), "iat": 1, "difficulty": 256,
               "work": f"{int(payload_of(parent)['work'], 16) + adds:032x}",
               "entries": {"count": len(lines), "root": root_of(*lines)}, **change}
    for number in range(100_000):
        text = input_of("block", {**payload, "nonce": f"again{number:07}"}, key)
        work_hash = int(sha256(text), 16)
        if work_hash * work < 2**256 if work else work_hash >= 2**255:
            return [*before, sign(text, key), *lines]
    raise AssertionError("no nonce")


def root_of(entry=None):
    return sha256("\0" + entry if entry else "")


def with_actions(*actions):
    return mine(transaction(*actions))


def content_of(lines):
    return "".join(line + "\n" for line in lines).encode()


def verify(program, content):
    file = FOLDER / "changed.txt"
    file.write_bytes(content)
    return run_python(PYTHON[1], file) if program is PYTHON else run(program, file)


def check_refused(program, content, reason="", case=""):
    result = verify(program, content)
    assert result.returncode == 1 and "head" not in result.stdout, (case, program, result)
    assert reason in result.stderr, (case, reason, result.stderr)


# Each way to add a key lets it sign from the next block on.
admission, new_key = action("register_wallet", wallet()), action("set_key", wallet())
by_other, plain = transaction(key=other), transaction()
all_kinds = mine(vote(key=other), before=with_actions(admission, action("register_function", function())))
for lines in [
        mine(), mine(plain), all_kinds, mine(adds=1, difficulty=2**50),  # a follow-up block
        mine(by_other, before=with_actions(new_key), key=other),
        mine(by_other, before=with_actions(proposal(admission))),
        mine(by_other, before=with_actions(proposal(new_key))),
        with_actions(new_key, evidence(vote(), vote(key=other))),
        with_actions({"action": "example", "token": "", "actions": [action("set_key", "")]})]:  # a contract's arguments
    head = sha256([line for line in lines if "prev_hash" in payload_of(line)][-1])
    for program in (SHELL, PYTHON):
        result = verify(program, content_of(lines))
        assert result.returncode == 0 and f"head {head}" in result.stdout, (program, result)

# One byte in each part of each token, and the last bytes of the file.
for program, content in ((PYTHON, original), (SHELL, content_of(all_kinds))):
    assert verify(PYTHON, content).returncode == 0
    middles = [sum(match.span()) // 2 for match in re.finditer(rb"[^.\n]+", content)]
    for at in [*middles, len(content) - 2, len(content) - 1]:
        check_refused(program, content[:at] + bytes([content[at] ^ 1]) + content[at + 1:], case=at)

# Blocks that a dishonest miner has signed.  Each has one error.
FORM, LINK, WORK = ("form of the block",) * 2, ("link",) * 2, ("proof of work",) * 2
FORGED_WALLET, UNREADABLE = ("signature of wallet", "Signature"), ("unreadable token", "DecodeError")
link_and_root = f"{node.network} {root_of(plain)}"
forged_admission = action("register_wallet", wallet(forger=third))
forged_key = action("set_key", wallet(forger=third))
forged_function = action("register_function", function(forger=third))
two_keys = wallet(jwk=jwk_of(third), network={"founder": {"jwk": jwk_of(other)}})
for case, (lines, reasons) in {
        "wrong link": (mine(plain, prev_hash="0" * 64), LINK),
        "link with spaces": (mine(plain, prev_hash=link_and_root, entries={"count": 1, "root": ""}), ("form", "link")),
        "null link": (mine(plain, prev_hash=None, entries={"count": 1, "root": link_and_root}), ("form", "link")),
        "wrong height": (mine(plain, height=2), LINK),
        "fractional height": (mine(plain, height=1.9), FORM),
        "no work": (mine(plain, work=None), WORK),
        "follow-up block without work": (mine(adds=1, difficulty=2**50, work=None), WORK),
        "full block with little work": (mine(adds=2, difficulty=2**50), WORK),
        "follow-up block of another miner": (mine(before=with_actions(admission), key=other, adds=1, difficulty=2**50),
                                             WORK),
        "difficulty 0": (mine(plain, difficulty=0), ("form", "proof of work")),
        "difficulty below 1": (mine(plain, difficulty=1e-9, work=None), FORM),
        "difficulty 2^64": (mine(plain, difficulty=2**64, work=384), FORM),  # jq rounds it to 2^64 + 384
        "difficulty 1e100": (mine(plain, difficulty=1e100, work=None), FORM),
        "negative count": (mine(entries={"count": -5, "root": root_of()}), FORM),
        "missing entry": (mine(plain, entries={"count": 2, "root": root_of(plain)}), ("missing", "StopIteration")),
        "wrong root": (mine(plain, entries={"count": 1, "root": "0" * 64}), ("root of entries",) * 2),
        "unknown miner": (mine(key=other), ("key of block", kid_of(other))),
        "unknown sender": (mine(by_other), ("key of transaction", kid_of(other))),
        "forged transaction": (mine(transaction(forger=other)), ("signature of transaction", "Signature")),
        "forged wallet": (with_actions(forged_admission), FORGED_WALLET),
        "forged new key": (with_actions(forged_key), FORGED_WALLET),
        "forged wallet in a proposal": (with_actions(proposal(forged_admission)), FORGED_WALLET),
        "forged new key in a proposal": (with_actions(proposal(forged_key)), FORGED_WALLET),
        "forged function in a proposal": (with_actions(proposal(forged_function)), ("signature of func", "Signature")),
        "forged evidence": (with_actions(evidence(vote(), vote(forger=third))), ("signature of vote", "Signature")),
        "key of the same block": (with_actions(admission, action("register_function", function(key=other))),
                                  ("key of function", kid_of(other))),
        "empty wallet token": (with_actions(action("register_wallet", "")), UNREADABLE),
        "empty function token": (with_actions(action("register_function", "")), UNREADABLE),
        "wallet token with a founder": (with_actions(action("register_wallet", two_keys)), ("thumbprint", kid_of(other))),
}.items():
    for program, reason in zip((SHELL, PYTHON), reasons):
        check_refused(program, content_of(lines), reason, case)

# After an error in arithmetic, bash leaves the loop and goes on with the next line.  No known file causes such an
# error, so the test puts one into the program.
(FOLDER / "broken.sh").write_text(verify_sh.replace(" carry=0 ", " carry=1e+100 "))
check_refused(["bash", FOLDER / "broken.sh"], content_of(mine(plain)), "refused")
