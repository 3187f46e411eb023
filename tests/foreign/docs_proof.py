"""verifiers/verify_proof.py and the page web/verify.html verify the proofs of a node.  They refuse proofs
that a dishonest signer has changed before signing them, and the vectors that they must refuse."""
import base64
import hashlib
import json
import subprocess

from cryptography.hazmat.primitives.asymmetric.padding import PKCS1v15
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from harness import FOLDER, TESTS, Node, claims_of, jotchain, student, wait_for
from inprocess import run_python
from verifypage import verify_in_page

program = (TESTS.parent / "verifiers/verify_proof.py").read_text()
assert "proof+jwt" in program and len(program) <= 9000, "an auditor must be able to read all of it"
(FOLDER / "verify_proof.py").write_text(program)

# The network uses a known key, so that the test can sign false proofs with it.
pem = TESTS / "keys/founder.pem"
node = Node("founder").create_network("proofs", key="founder").start("--alone")
actions = [json.loads(student(number, name, name)) for number, name in enumerate(("Zoë", "a\"\\\n", "c"), 1)]
transaction = json.loads(node.cli("submit", json.dumps(actions), "--json"))
wait_for("the record to be final",
         lambda: node.get("/v1/state/finality/now")["final"] >= transaction["height"], 90)
wallet = json.loads(node.cli("wallet", "show", "--json"))["id"]
pin = json.loads(node.cli("network", "pin", "--json"))["pin"]
pin = f"{pin['height']}.{pin['id']}"
proofs = {
    "record": node.cli("proof", "students/S002", "--at", transaction["height"]),
    "several": node.cli("proof", "students/S002", f"wallets/{wallet}", "students/S009", "students/S001"),
    "absent": node.cli("proof", "students/S009", "--at", "final"),
    "empty": node.cli("proof", "students/S002", "--at", "2"),
    "pinned": node.cli("proof", "students/S002", "--at", transaction["height"], "--pin", pin),
    "receipt": node.cli("proof", "--transaction", transaction["id"])}
assert json.loads(node.cli("network", "trust", "--pin", pin))["pin"]["id"] == pin.split(".")[1]
assert "not a final block" in node.cli("network", "trust", "--pin", "1." + "0" * 64, code=1)
node.kill()
key = load_pem_private_key(pem.read_bytes(), None)


def b64(octets):
    return base64.urlsafe_b64encode(octets).rstrip(b"=").decode()


def sign(token, claims):
    text = token.split(".")[0] + "." + b64(json.dumps(claims).encode())
    return text + "." + b64(key.sign(text.encode(), PKCS1v15(), SHA256()))


def run(token, known):
    """Returns the facts that the Python program prints, or its error message."""
    file = FOLDER / "a.proof"
    file.write_text(token + "\n")
    result = run_python(FOLDER / "verify_proof.py", file, known)
    assert result.returncode == 0 or not result.stdout, result
    return [json.loads(line) for line in result.stdout.splitlines()[1:]] if result.returncode == 0 else result.stderr


def known_block(name):
    return pin if name == "pinned" else node.network


def by_name(records):
    return sorted(records, key=lambda record: (record["collection"], record["key"]))


for name, token in proofs.items():
    found = run(token, known_block(name))
    assert isinstance(found, list), (name, found)
    option = "--pin" if name == "pinned" else "--network"
    ours = json.loads(jotchain("verify", FOLDER / "a.proof", "--json", option, known_block(name)))
    subprocess.run(["/usr/bin/python3", FOLDER / "verify_proof.py", FOLDER / "a.proof", known_block(name)], check=True)
    in_page = verify_in_page(FOLDER / "a.proof", known_block(name))
    if name == "receipt":
        assert [ours["receipt"]] == found and in_page["receipt"] == ours["receipt"], (found, ours, in_page)
    else:
        assert ours["records"] == by_name(found) == by_name(in_page["records"]), (name, found, ours, in_page)
    assert "refused" in run(token, "0" * 64) and isinstance(verify_in_page(FOLDER / "a.proof", "0" * 64), str), name

def hide_record(claims):
    """Presents the leaf of a record as that of another one, by moving a byte from one of its hashes to the other."""
    record = claims["records"][0]
    own = hashlib.sha256(f"{record['collection']}\0{record['key']}".encode()).hexdigest()
    value = json.dumps(record.pop("value"), sort_keys=True, separators=(",", ":"), ensure_ascii=False)
    record["leaf"] = {"key_hash": own[:-2], "value_hash": own[-2:] + hashlib.sha256(value.encode()).hexdigest()}


def set_unused_bit(claims):
    signatures = claims["steps"][0]["signatures"]
    for kid, text in signatures.items():
        signatures[kid] = text[:-1] + chr(ord(text[-1]) + 1)


changed_proofs = 0
for name, token in proofs.items():
    original = claims_of(token)

    def check_refused(description, change):
        global changed_proofs
        claims = json.loads(json.dumps(original))
        change(claims)
        changed = sign(token, claims)
        found = run(changed, known_block(name))
        assert isinstance(found, str), (name, description, found)
        in_page = verify_in_page(FOLDER / "a.proof", known_block(name))
        assert isinstance(in_page, str), (name, description, in_page)
        jotchain("verify", FOLDER / "a.proof", "--pin" if name == "pinned" else "--network", known_block(name), code=1)
        changed_proofs += 1

    assert isinstance(run(sign(token, original), known_block(name)), list), "the test can sign valid proofs"
    if name == "receipt":
        check_refused("line", lambda c: c["receipt"]["line"].update(gas=1))
        check_refused("entry", lambda c: c["receipt"].update(entry="x"))
        check_refused("longer path", lambda c: c["receipt"]["path"].append("0" * 64))
    else:
        if "value" in original["records"][0]:
            check_refused("value", lambda c: c["records"][0].update(value="another"))
            check_refused("no value", lambda c: c["records"][0].pop("value"))
            check_refused("hashes of other lengths", hide_record)
        if name != "empty":  # there, no other student exists either
            check_refused("key", lambda c: c["records"][0].update(key="S002" if name == "absent" else "S003"))
        check_refused("longer path", lambda c: c["records"][-1]["path"].append("0" * 64))
    if "steps" in original:  # without votes, nothing depends on the id of the network
        check_refused("network", lambda c: c.update(network="0" * 64))
    other = claims_of(proofs["record" if name == "pinned" else "pinned"])["start"]["block"]
    check_refused("start", lambda c: c["start"].update(block=other))
    check_refused("jwk", lambda c: c["jwk"].update(n=c["jwk"]["n"][:-4] + "AAAB"))
    if "history" in original:
        check_refused("history", lambda c: c["history"]["path"].append("0" * 64))
    if "steps" in original:
        check_refused("no votes", lambda c: c["steps"][0].update(signatures={}))
        check_refused("source", lambda c: c["steps"][-1]["source"].update(id="0" * 64))
        check_refused("witnesses", lambda c: c["start"]["finality"].update(restarts=1))
assert changed_proofs >= 40, changed_proofs
respelled = claims_of(proofs["record"])
set_unused_bit(respelled)
(FOLDER / "a.proof").write_text(sign(proofs["record"], respelled))
assert "base64url" in verify_in_page(FOLDER / "a.proof", node.network)

# The page accepts and refuses the same vectors as the program.
for vector in json.loads((TESTS / "vectors/proofs.json").read_text()):
    file = FOLDER / "vector.proof"
    file.write_text(vector["token"])
    known = [vector["network"]]
    if "pin" in vector:
        known.append(f"{vector['pin']['height']}.{vector['pin']['id']}")
    accepted = any(isinstance(verify_in_page(file, block), dict) for block in known)
    assert accepted == (vector["rule"] is None and vector["trusted"]), vector["name"]
