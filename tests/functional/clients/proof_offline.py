"""`verify` verifies proofs without a node: of records, of a record that does not exist, and of the result of a
transaction.  It refuses changed proofs, and those that do not begin with a block that the verifier knows."""
import base64
import json
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, Node, claims_of, create_network, jotchain, student, wait_for

# The second witness has no node until the record shall become final.
ivo = Node("ivo")
node = create_network("test", 1, *ivo.new_wallet("witness"))[0].start("--alone")
before = node.status()["height"]
sent = node.cli("submit", student(1), "--no-wait").split()[-1]
height = wait_for("its block", lambda: node.get(f"/v1/transactions/{sent}").get("height"))
transaction = node.get(f"/v1/transactions/{sent}")

# The last final block does not contain the record yet.  Nobody gets a proof that it does not exist by mistake.
assert "students/S001 exists, but it is not final yet" in node.cli("proof", "students/S001", code=1)
node.cli("proof", "students/S001", "--at", "final")
assert node.get("/v1/state/finality/now")["final"] < height
assert f"Block {height} is not final yet" in node.cli("proof", "students/S001", "--at", height, code=1)
assert f"Block {height} is not final yet" in node.cli("proof", "--transaction", transaction["id"], code=1)
ivo.start("--vote", link=node.magnet, mine=False)


def is_final():
    return node.get("/v1/state/finality/now")["final"] >= height


wait_for("the record to be final", is_final, 90)
trust, final = FOLDER / "network.json", FOLDER / "final.proof"
node.cli("network", "trust", "--out", trust)
known = json.loads(trust.read_text())
assert known["network"] == node.network and known["pin"]["height"] >= height, known
pin = f"{known['pin']['height']}.{known['pin']['id']}"
node.cli("proof", "students/S001", "--at", height, "-o", final)
wallet = json.loads(node.cli("wallet", "show", "--json"))["id"]
proofs = {"latest": node.cli("proof", "students/S001"),
          "absent": node.cli("proof", "students/S001", "--at", before),
          "nothing": node.cli("proof", "students/S999"),
          "receipt": node.cli("proof", "--transaction", transaction["id"]),
          "several": node.cli("proof", "students/S001", f"wallets/{wallet}", "students/S999"),
          "pinned": node.cli("proof", "students/S001", "--at", height, "--pin", pin)}
link = wait_for("a link with a final block", lambda: next(
    (m for m in [node.get("/v1/network")["magnet"]] if "x.final" in m), None))
result = subprocess.run([JOTCHAIN, "proof", "students/S999", "--home", node.home], env=ENV,
                        capture_output=True, text=True, timeout=30)
assert result.stderr.startswith("This proves that there is no record students/S999 as of block "), result
for arguments, code, message in [
        (("students",), 2, "Write COLLECTION/KEY"), ((), 2, "Pass either records"),
        (("student/S001",), 1, "Did you mean students?"), (("students/S001", "--at", "x"), 1, "must be the height"),
        (("students/S001", "--at", "99999"), 1, "Block 99999 is not final yet"),
        (("students/S001", "--pin", "1"), 2, "HEIGHT.ID"),
        (("students/S001", "--pin", f"{height}.{'0' * 64}"), 1, "a different id from the pin"),
        (("--transaction", "0" * 64), 1, "No block contains")]:
    output = node.cli("proof", *arguments, code=code)
    assert message in output, (arguments, output)
(FOLDER / "receipt.proof").write_text(proofs["receipt"])
assert "the author is" in node.cli("verify", FOLDER / "receipt.proof", "--node", node.api)
node.kill()
ivo.kill()

def verify(token, *options, code=0):
    file = FOLDER / "a.proof"
    file.write_text(token)
    return jotchain("verify", file, *options, code=code)


def facts(token, *options):
    return json.loads(verify(token, "--json", *(options or ("--network", node.network))))


shown = facts(final.read_text())
(record,) = shown["records"]
assert record["value"]["id"] == "S001" and shown["height"] == height, shown
assert shown["verified"] and shown["iss"] == wallet and shown["start"] == f"0.{node.network}", shown
lines = verify(final.read_text(), "--network", node.network).splitlines()
assert lines[0] == "VERIFIED" and f"after block {height} (" in lines[1], lines
assert lines[2].startswith('  students/S001  {"') and any(line.startswith("rests on") for line in lines), lines
assert facts(proofs["latest"])["records"] == [record]
assert facts(proofs["absent"])["records"] == [{"collection": "students", "key": "S001"}]
assert facts(proofs["nothing"])["records"] == [{"collection": "students", "key": "S999"}]
assert facts(proofs["receipt"])["receipt"] == transaction["receipt"]
proven = facts(proofs["receipt"])["transaction"]
assert proven["key"] == wallet and proven["actions"][0]["student"]["id"] == "S001", proven
output = verify(proofs["receipt"], "--network", node.network)
assert "it was applied" in output, output
assert f"the wallet with the key {wallet}" in output and '{"action":"register_student"' in output, output
several = facts(proofs["several"])["records"]
assert [item["key"] for item in several] == ["S001", "S999", wallet] and several[0] == record, several

# Each of these is enough to verify a proof.
for options in (("--trust", trust), ("--link", link), ("--home", node.home), ("--network", node.network, "--pin", pin)):
    assert facts(final.read_text(), *options) == shown, options
for options in (("--trust", trust), ("--pin", pin)):
    assert facts(proofs["pinned"], *options)["records"] == [record], options
assert facts(proofs["pinned"], "--pin", pin)["start"] == pin

# Without one of them, or with that of another network, no proof is verified.
for token, options, reason in [
        (final.read_text(), (), "it is not known which network you trust"),
        (final.read_text(), ("--network", "0" * 64), f"the proof is for the network {node.network}"),
        (final.read_text(), ("--pin", pin), "the proof begins with block 0"),
        (proofs["pinned"], ("--network", node.network), f"the proof begins with block {known['pin']['height']}"),
        (proofs["pinned"], ("--pin", pin[:-4] + "0000"), "the proof begins with a different block")]:
    output = verify(token, *options, code=1)
    assert output.startswith("NOT VERIFIED: " + reason), (options, output)
other = FOLDER / "other.json"
other.write_text("{}")
verify(final.read_text(), "--trust", other, code=2)
verify(final.read_text(), "--network", "x", code=2)

# A changed payload: its paths no longer lead to the roots.  A changed signature does not match.
for name, token in {**proofs, "final": final.read_text().strip()}.items():
    head, payload, signature = token.split(".")
    claims = claims_of(token)
    if name == "receipt":
        claims["receipt"]["line"]["gas"] += 1
    else:
        claims["records"][0]["path"].append("0" * 64)
    changed = base64.urlsafe_b64encode(json.dumps(claims).encode()).decode().rstrip("=")
    output = verify(f"{head}.{changed}.{signature}", code=1)
    assert output.startswith("NOT VERIFIED: ") and "rule 2.09 bad_signature" in output, (name, output)
    swapped = f"{head}.{payload}.{signature[1:101]}{signature[0]}{signature[101:]}"
    assert "rule 2.09 bad_signature" in verify(swapped, "--trust", trust, code=1), name
