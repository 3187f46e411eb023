"""`openssl ts` and a witness of C2SP vouch for the history of an office.  The office then rewrites it with all its
keys, which a verifier and an auditor notice.  The command and the library for JavaScript must agree on each proof."""
# Threat: backdated-history, forged-voucher
import base64
import json
import shutil
import signal
import subprocess
import threading
import time

import harness
import vouchers
from harness import CLIENTS, FOLDER, claims_of, course, fetch, jotchain, wait_for, wait_until_idle
from jotchain import Wallet
from libraries import run

authority, witness = vouchers.Authority(FOLDER / "tsa"), vouchers.Witness()
office, member = harness.create_network("office", 2, "--interval", 1)
log_key = office.cli("network", "log-key", "--origin", "office.example/{key}")
POLICY = FOLDER / "witnesses.policy"
POLICY.write_text(witness.policy(log_key))
OUTSIDERS = "--stamp-authority", authority.url, "--witness-policy", POLICY, "--vouch-interval", 1
REQUIRED = "--witness-policy", POLICY, "--require-witnesses"
IN_JAVASCRIPT = f"""import {{readFileSync as read}} from "node:fs";
import {{checkVouchers, verifyProof}} from "{CLIENTS}/js/src/index.js";
const [proof, network, root, policy] = process.argv.slice(1);
await verifyProof(read(proof), {{network}});
console.log(JSON.stringify(await checkVouchers(read(proof), {{authorities: read(root), policy: read(policy)}})
  .catch((error) => error.constructor.name)));"""


def outsiders():
    return {one["kind"]: one for one in office.status()["outsiders"]}


def record(number, *kinds):
    """Adds a course, and waits for these outsiders."""
    office.cli("submit", "--final", course(number))
    height = office.get("/v1/records/courses?key=" + f"C{number:03}")["records"][0]["height"]
    wait_for("the vouchers", lambda: all(outsiders()[kind].get("height", 0) >= height for kind in kinds))


def read_witness_metric(name):
    text = fetch(office.api + "/metrics", headers={"Authorization": f"Bearer {office.api_key()}"})[1].decode()
    return int(text.partition(f'jotchain_outsider_{name}{{host="{witness.url[7:]}",kind="witness"}} ')[2].split()[0])


def wait_for_problem(kind, text):
    wait_for(f"the problem {text!r}", lambda: text in outsiders()[kind].get("problem", ""))


def verify(proof, *options, **more):
    return jotchain("verify", proof, "--network", office.network, *options, **more)


def check_both(proof, root, env=harness.ENV):
    """Returns what both verifiers say about the vouchers, or None if they refuse them."""
    library = json.loads(run("node", "--input-type=module", "-e", IN_JAVASCRIPT, proof, office.network, root, POLICY,
                             **env))
    is_refused = library == "VerificationError"
    command = json.loads(verify(proof, "--authority-cert", root, "--witness-policy", POLICY, "--json",
                                code=int(is_refused), env=env))
    if is_refused:
        return None
    assert command["vouchers"]["stamps"] == library["stamps"], (command, library)
    assert command["vouchers"].get("quorum_time") == library.get("quorumTime"), (command, library)
    return library


def with_vouchers(proof, *items):
    signed = FOLDER / "changed.proof"
    wallet = Wallet.open(office.home / "wallet.jwe", harness.ENV["JOTCHAIN_PASSPHRASE"])
    signed.write_text(wallet.sign_token("proof+jwt", claims_of(proof.read_text()) | {"vouchers": list(items)}))
    return signed


def stamp_item(token):
    return {"stamp": base64.urlsafe_b64encode(token).decode().rstrip("=")}


def contact_nobody_by_default():
    office.start()
    member.start("--member", link=office.magnet, mine=False)
    office.cli("submit", "--final", course(1))
    assert "outsiders" not in office.status() and not (office.home / "vouchers.txt").exists()
    office.cli("proof", "courses/C001", "-o", FOLDER / "plain.proof")
    assert "No outsider has vouched" in office.cli("proof", "courses/C001", "--vouchers", code=1)
    assert "have not cosigned" in verify(FOLDER / "plain.proof", *REQUIRED, code=1)
    wait_until_idle([office, member])
    office.kill(signal.SIGTERM)
    shutil.copytree(office.home, FOLDER / "last_month")
    assert "must have the form" in office.cli("node", "--stamp-authority", "file:///stamp", code=2)
    assert "already" in office.cli("network", "log-key", "--origin", "other.example", code=1)


def survive_bad_outsiders():
    office.start(*OUTSIDERS, port=office.port)
    wait_for_problem("witness", "does not know this node's log")
    assert "outside witness at 127.0.0.1" in office.cli("status", code=1)
    assert read_witness_metric("failing") == 1
    witness.follow(log_key)
    record(2, "authority", "witness")
    assert read_witness_metric("height") == outsiders()["witness"]["height"]
    earlier = authority.answer("", authority.openssl("-query", "-digest", 64 * "0", "-sha256", "-cert"))
    wrong = {"another request": earlier, "not a time": (200, "text/html", b"<p>"), "64 KiB": (200, "", 70_000 * b" ")}
    for number, (problem, answer) in enumerate(wrong.items(), 3):
        authority.fault = lambda *_, answer=answer: answer
        record(number, "witness")
        wait_for_problem("authority", problem)
    assert "fails. Its answer has more" in subprocess.run(
        [harness.JOTCHAIN, "proof", "courses/C005", "--vouchers", "--home", office.home], env=harness.ENV, text=True,
        capture_output=True, check=True).stderr
    released, asked = threading.Event(), authority.requests
    authority.fault = lambda *request: released.wait() and authority.answer(*request)
    wait_for("a request that gets no answer", lambda: authority.requests > asked)
    record(6, "witness")
    released.set()
    record(7, "authority", "witness")
    wait_for("no problem", lambda: not any("problem" in one for one in outsiders().values()))


def prove_with_vouchers():
    proof, asked = FOLDER / "vouched.proof", (authority.requests, witness.requests)
    lines = (office.home / "vouchers.txt").read_text().count("\n")
    wait_for("the member's copies", lambda: (member.home / "vouchers.txt").exists() and
             (member.home / "vouchers.txt").read_text().count("\n") == lines)
    member.cli("proof", "courses/C002", "--vouchers", "-o", proof)
    said = verify(proof, *REQUIRED, "--authority-cert", authority.root, "--require-stamp")
    assert "UTC, according to Test Authority" in said and "according to the outside witness witness.example" in said
    assert "no later than" not in verify(proof) and "does not count" in verify(proof)
    assert check_both(proof, authority.root)["hasQuorum"]
    office.cli("proof", "renew", FOLDER / "plain.proof", "--vouchers", "-o", FOLDER / "renewed.proof")
    assert check_both(FOLDER / "renewed.proof", authority.root)["stamps"][0]["trusted"]
    assert "vouchers" not in claims_of(office.cli("proof", "courses/C002"))

    kept = next(line for line in map(json.loads, (line[33:] for line in (member.home / "vouchers.txt").open()))
                if "stamp" in line["content"])
    (FOLDER / "stamp.der").write_bytes(base64.urlsafe_b64decode(kept["content"]["stamp"] + "=="))
    assert b"OK" in authority.openssl("-verify", "-token_in", "-in", FOLDER / "stamp.der", "-CAfile", authority.root,
                                      "-digest", office.get(f"/v1/blocks/{kept['height']}")["id"])
    office.cli("backup", FOLDER / "backup")
    jotchain("restore", FOLDER / "backup", "--home", FOLDER / "restored", "--old-node-is-gone")
    for name in "vouchers.txt", "log.key":
        assert (FOLDER / "restored" / name).read_bytes() == (office.home / name).read_bytes()
    assert (authority.requests, witness.requests) == asked, "nothing has changed"


def judge_stamps():
    proof = FOLDER / "plain.proof"
    block = json.loads(verify(proof, "--json"))["block"]
    elliptic = vouchers.Authority(FOLDER / "elliptic", "Elliptic", elliptic=True)
    token = elliptic.stamp(block)
    stamped = with_vouchers(proof, stamp_item(token))
    stamp, = check_both(stamped, elliptic.root, harness.clock_ahead(400 * 86_400))["stamps"]  # it has expired then
    assert stamp["trusted"] and stamp["by"] == "Elliptic"
    assert check_both(stamped, elliptic.folder / "tsa.pem")["stamps"][0]["trusted"]
    assert not check_both(stamped, authority.root)["stamps"][0]["trusted"]
    assert "No authority" in verify(stamped, "--authority-cert", authority.root, "--require-stamp", code=1)
    no_ca = vouchers.Authority(FOLDER / "no_ca", is_intermediate_a_ca=False)
    assert not check_both(with_vouchers(proof, stamp_item(no_ca.stamp(block))), no_ca.root)["stamps"][0]["trusted"]
    year = time.strftime("%Y%m", time.gmtime(stamp["time"])).encode()
    expired = vouchers.Authority(FOLDER / "expired", elliptic=True, days=(-400, -300))
    for wrong in expired.stamp(block), elliptic.stamp(64 * "0"), token.replace(year, b"199901"), token[:-9], b"":
        assert check_both(with_vouchers(proof, stamp_item(wrong)), elliptic.root) is None


def rewrite_last_month():
    saved = FOLDER / "saved.checkpoint"
    office.cli("audit", "--save", saved)
    record(8, "witness")
    assert office.cli("audit", saved).startswith("CONSISTENT")
    (FOLDER / "two").write_text(2 * saved.read_text())
    assert "several" in office.cli("audit", FOLDER / "two", code=2)
    assert "empty" in office.cli("audit", "", "--save", FOLDER / "unchecked", code=2)
    assert "exists" in office.cli("audit", "--save", saved, code=2)
    office.kill()
    member.kill()
    shutil.rmtree(office.home)
    shutil.copytree(FOLDER / "last_month", office.home)
    office.start("--alone", *OUTSIDERS)
    assert json.loads(office.cli("audit", saved, "--json", code=1))["verdict"] == "shorter"
    number, (cosigned, _) = 20, witness.trees[log_key.split("+")[0]]
    while office.get("/v1/checkpoint")["size"] <= cosigned:
        record(number := number + 1, "authority")
    wait_for_problem("witness", "a history that this node does not continue")
    forged = FOLDER / "forged.proof"
    office.cli("proof", "courses/C021", "--vouchers", "-o", forged)
    assert verify(forged).startswith("VERIFIED") and not check_both(forged, authority.root)["hasQuorum"]
    pin = f"{json.loads(verify(forged, '--json'))['height']}.{64 * '0'}"
    assert "different block" in verify(forged, "--pin", pin, code=1)
    assert "lacks the cosignatures" in verify(forged, "--witness-policy", POLICY)
    assert "have not cosigned" in verify(forged, *REQUIRED, code=1)
    for genuine in claims_of((FOLDER / "vouched.proof").read_text())["vouchers"]:
        assert check_both(with_vouchers(forged, genuine), authority.root) is None
    said = subprocess.run([harness.JOTCHAIN, "audit", saved, "--node", office.api], env=harness.ENV, text=True,
                          capture_output=True)
    assert said.returncode == 1 and "was rewritten" in said.stdout and "is still" in said.stdout, said
    replaced = json.loads(office.cli("audit", saved, "--json", code=1))["replaced"]
    present = office.get(f"/v1/blocks/{replaced}")["id"]
    assert present in said.stdout and present not in saved.read_text()


contact_nobody_by_default()
survive_bad_outsiders()
prove_with_vouchers()
judge_stamps()
rewrite_last_month()
