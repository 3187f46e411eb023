"""A proof shows only the private values that its holder has appended.  `verify`, web/verify.html, the programs in
verifiers/ and npm @sd-jwt/core read the same values.  False and repeated disclosures are refused."""
# Threat: forged-disclosure
import base64
import json
import subprocess

from harness import FOLDER, TESTS, claims_of, create_network, jotchain, wait_for
from compose import Signer  # in tests/second_client
from foreign.npm import node as run_js
from verifypage import verify_in_page

NAME = 'Zoë "???>>>" 学生'
FILE = FOLDER / "a.proof"
PYTHON, SHELL = (TESTS.parent / "verifiers" / name for name in ("verify_proof.py", "disclose.sh"))

node = create_network("disclosures", 1, "--interval", "1")[0].start("--alone")
seat = {"course": "C1", "student": "S1"}
node.cli("submit", "--final", json.dumps([
    {"action": "register_student", "student": {"id": "S1", "name": NAME, "born": "2004-05-17", "department": "CS"}},
    {"action": "register_student", "student": {"id": "S2", "name": "not disclosed", "department": "CS"}},
    {"action": "add_course", "course": {"id": "C1", "name": "Ledgers", "department": "CS"}},
    {"action": "enrol_student", **seat}, {"action": "issue_grade", **seat, "grade": "A"}]))
wait_for("the node to show private values", lambda: node.status()["private"]["is_current"])
node.cli("proof", "students/S1", "students/S2", "grades/C1/S1", "--disclose", "students/S1/name",
         "--disclose", "grade", "-o", FILE)
assert FILE.stat().st_mode & 0o777 == 0o600
proof = FILE.read_text().strip()
token, first, second, _ = proof.split("~")
other = node.cli("proof", "students/S2", "--disclose", "name")
output = node.cli("proof", "students/S1", "--disclose", "nme", code=2)
assert "no private value nme. You can disclose students/S1/born, students/S1/name." in output, output
pin = "{height}.{id}".format(**json.loads(node.cli("network", "pin", "--json"))["pin"])
renewed = node.cli("proof", "renew", FILE, "--pin", pin)
node.kill()


def verify(text, *options, code=0):
    FILE.write_text(text + "\n")
    return jotchain("verify", FILE, "--network", node.network, *options, code=code)


def values_in(result):
    return {record["key"]: record["value"] for record in result["records"]}


def open_with_stock_tools():
    facts = FOLDER / "facts.txt"
    facts.write_bytes(subprocess.check_output(["/usr/bin/python3", PYTHON, FILE, node.network], timeout=120))
    return subprocess.run(["bash", SHELL, FILE, facts], capture_output=True, text=True, timeout=120)


expected = values_in(claims_of(token))
expected["S1"]["name"], expected["C1/S1"]["grade"] = NAME, "A"
assert values_in(json.loads(verify(renewed, "--json", "--pin", pin))) == expected
assert values_in(json.loads(verify(proof, "--json"))) == expected
assert values_in(verify_in_page(FILE, node.network)) == expected
result = open_with_stock_tools()
opened = sorted((line["key"], line["member"], line["value"]) for line in map(json.loads, result.stdout.splitlines()))
assert result.returncode == 0 and opened == [("C1/S1", ["grade"], "A"), ("S1", ["name"], NAME)], result
foreign = values_in(run_js("sd_jwt_verify.cjs", jwk=claims_of(token)["jwk"], text=proof))
assert (foreign["S1"]["name"], foreign["S1"]["born"], foreign["C1/S1"]["grade"]) == ([NAME], [], ["A"]), foreign

# The holder can remove disclosures.  No text looks like a value that is not disclosed.
for text, hidden in ((proof, 2), (f"{token}~{second}~", 3), (token + "~", 4), (token, 4)):
    assert verify(text).count('{"...":"not disclosed"}') == hidden
    assert json.dumps(verify_in_page(FILE, node.network)).count('"..."') == hidden
assert '"name":"not disclosed"' in verify(other)


def encode(*parts):
    return base64.urlsafe_b64encode(json.dumps(parts).encode()).decode().rstrip("=")


def sign_again(records):
    """Anyone can sign a proof."""
    signer = Signer.read(TESTS / "keys/alice.pem")
    return signer.sign("proof+jwt", {**claims_of(other), "iss": signer.kid, "jwk": signer.jwk, "records": records})


salt, _ = json.loads(base64.urlsafe_b64decode(first + "=="))
(record,), name = claims_of(other)["records"], other.split("~")[1]
assert verify(f"{sign_again([record])}~{name}~").startswith("VERIFIED")
for text, reason, stock_tools_refuse in [
        (f"{token}~{encode(salt, 'A+')}~", "matches no digest", True),
        (f"{other}{first}~", "matches no digest", True),
        (f"{sign_again([record, record])}~{name}~", "a digest twice", True),
        (f"{proof}{first}~", "occurs twice", False),
        (proof[:-1], "is missing", False),
        (f"{token}~{encode(salt, 'grade', 'A+')}~", "is not valid", True),
        (f"{token}~{encode(salt, {'...': 'not disclosed'})}~", "is not valid", True)]:
    output = verify(text, code=1)
    assert output.startswith("NOT VERIFIED") and reason in output and "rule 2.14" in output, (reason, output)
    assert reason in verify_in_page(FILE, node.network), reason
    assert not stock_tools_refuse or "refused" in open_with_stock_tools().stderr, reason

# Disclosures that match do not help if the ledger does not have their digests in this record.
stolen = [item["value"] for item in claims_of(token)["records"]]
assert "rule 2.13" in verify(f"{sign_again([{**record, 'value': stolen}])}~{first}~", code=1)
assert "does not contain this record" in verify_in_page(FILE, node.network)
