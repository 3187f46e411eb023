"""record_closed.py PROGRAM SOURCES RELEASE: adds a closed network of two laboratories to the folder of record.py."""
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import time

from archives import CERTIFICATE_SCRIPT, pack
from attached import wait_for_files
from harness import ENV, FOLDER, Node, wait_for, wait_until_idle
from jotchain import Wallet
from laboratories import sign_in
from receivers import Receiver
from releases.recorded import VOUCHED, WEBHOOK_ADDRESS, ask
from vouchers import Authority, Witness
from wallets import Key

sources, release = pathlib.Path(sys.argv[2]).resolve(), sys.argv[3]
OUT = FOLDER / "out"
OUT.mkdir()
os.chdir(OUT)
nodes = alpha, beta = Node("out/alpha"), Node("out/beta")
alpha.cli("wallet", "new", "--name", "Ada")
beta.cli("wallet", "new", "--name", "Ben", "--token", FOLDER / "token")
alpha.cli("network", "create", "--closed", "--name", "released", "--single-admin", "--difficulty", 256, "--interval", 1,
          "--segment-blocks", 8, "--template", "calibration", "--organisation", "alpha=Alpha Labs",
          "--wallet", f"{FOLDER / 'token'}=miner")

authority, witness, receiver = Authority(FOLDER / "authority"), Witness(), Receiver(WEBHOOK_ADDRESS)
shutil.copy(authority.root, "root.pem")
witness.follow(log_key := alpha.cli("network", "log-key"))
(OUT / "witnesses.policy").write_text(witness.policy(log_key))
alpha.start("--alone", "--stamp-authority", authority.url, "--witness-policy", "witnesses.policy",
            "--vouch-interval", 1)
beta.start("--member", link=alpha.magnet, mine=False)
alpha.cli("webhook", "add", "erp", receiver.url, "--collection", "instruments")

(FOLDER / "consent").write_text(beta.cli("wallet", "token", "--network", alpha.network, "--organisation", "beta",
                                         "--as", "first_manager"))
alpha.cli("organisation", "create", "beta", FOLDER / "consent", "--name", "Beta Metrology", "--role", "clerk")
wait_until_idle(nodes)
beta.cli("roles", "Ben", "--give", "clerk,reads_instruments")
for template in "membership", "notary":
    alpha.cli("contract", "register", template)
shutil.copytree(sources / "contracts", "contracts", ignore=shutil.ignore_patterns("*.csv", "*.gas", "*.json", "sample"))

(OUT / "report.pdf").write_bytes(b"%PDF-1.4\nThe report for Zo\xc3\xab\n")
for node, key, customer in (alpha, "A1", "Zoë O'Neill"), (alpha, "A2", "Erased Ltd"), (beta, "B1", "Customer of Beta"):
    node.cli("submit", "create_instrument", f"id={key}", "manufacturer=Acme", f"serial={key}", f"customer={customer}")
alpha.cli("submit", "update_instrument", "id=A1", "location=Hall 2")
alpha.cli("submit", "erase_instrument", "id=A2", 'erased=["customer"]')
alpha.cli("submit", "create_calibration", "id=C1", "instrument=A1", "valid_until=2099-01-01", "unit=g",
          'readings=[{"nominal":"100.000","measured":"100.002"}]', "report=@report.pdf")
reviewer = Key("alice")
sign_in(alpha, Wallet.open(alpha.home / "wallet.jwe", ENV["JOTCHAIN_PASSPHRASE"])).submit_and_follow(
    {"action": "staff.add", "roles": ["reviewer"],
     "token": reviewer.registration_request("Rita", alpha.network, organisation="alpha")})
sign_in(alpha, reviewer).submit_and_follow({"action": "sign_calibration_checked", "id": "C1", "revision": 1})
alpha.cli("submit", "issue", "calibration=C1")
alpha.cli("submit", "set_calibration_site", "url=https://alpha.example", "name=Alpha Labs")
with open("certificate.json", "w") as file:
    subprocess.run(["node", CERTIFICATE_SCRIPT, sources / "clients/js/src/node.js", "certify", alpha.api,
                    alpha.home / "wallet.jwe"], env=ENV, stdout=file, check=True)
alpha.cli("notarise", "report.pdf", "--out", "report.proof")
wait_until_idle(nodes)
alpha.cli("site", "site", "--no-record")
(OUT / "site/index.html").unlink()  # it is large, and no later release reads it
alpha.cli("audit", "--save", "checkpoint")
receiver.wait_for("A2")
wait_for_files(alpha, stored=1, only_here=0)
height = alpha.get("/v1/records/instruments?key=A1")["records"][0]["height"]
wait_for("both vouchers", lambda: all(one.get("height", 0) >= height for one in alpha.status()["outsiders"]))
alpha.cli("proof", "instruments/A1", "--disclose", "customer", "--vouchers", "--at", height, "-o", "instrument.proof")
alpha.cli("statement", "instruments", "calibrations", "--disclose-all", "--files", "--out", "statement.zip")
report = json.loads(alpha.cli("verify", "statement.zip", "--json", *VOUCHED))

# These commands give the same answers as long as nobody mines.  The restart drops the votes that are in no block.
for node in nodes:
    node.kill(signal.SIGTERM)
for node in nodes:
    node.start("--member", "--alone", mine=False, port=node.port)
commands = [("state", "instruments"), ("state", "calibrations"), ("history", "instruments", "A1"),
            ("state", "instruments", "--search", "acme"), ("organisation", "list"), ("organisation", "show", "beta"),
            ("contract", "list"), ("wallet", "list"), ("chain",)]
answers = {node.home.name: [[command, ask(node, command)] for command in commands] for node in nodes}
head = alpha.head()
for node in nodes:
    node.cli("backup", f"{node.home.name}_backup")
for node in nodes:
    node.kill(signal.SIGTERM)
(OUT / "facts.json").write_text(json.dumps(
    {"time": int(time.time()), "network": alpha.network, "head": head, "answers": answers, "report": report}))
pack(OUT, release, "closed")
