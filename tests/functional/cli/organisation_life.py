"""The commands of docs/ORGANISATIONS.md work as they are written.  The organisation then shares values, gets a manager
from outside, is suspended, and leaves."""
import atexit
import json
import os
import pathlib
import re
import subprocess

from harness import (ENV, FOLDER, JOTCHAIN, TESTS, Node, create_network, fetch,
                     use_private_network, wait_for)
from signin import Relay, Wallet, call
from terminals import answer_prompts

use_private_network()
(FOLDER / "bin").mkdir()
os.symlink(pathlib.Path(JOTCHAIN).resolve(), FOLDER / "bin/jotchain")
[admin] = create_network()
admin.start("--alone", "--api-rate", 0)
ann, ben = Node("manager"), Node("staff")
atexit.register(subprocess.run, [JOTCHAIN, "stop", "--home", ben.home], env=ENV, capture_output=True, check=False)
variables = {"API": admin.api, "LINK": admin.magnet, "PATH": f"{FOLDER / 'bin'}:{os.environ['PATH']}"}


def run(home, *command, code=0):
    """Returns stdout and stderr."""
    result = subprocess.run(list(map(str, command)), env={**ENV, **variables, "JOTCHAIN_HOME": str(home)}, text=True,
                            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=600,
                            check=False)
    assert result.returncode == code, (command, result.stdout)
    return result.stdout


def cli(user, *arguments, code=0, node=admin):
    return run(user.home, JOTCHAIN, *arguments, "--node", node.api, code=code)


def wait_for_staff_node():
    height = admin.status()["height"]
    wait_for("the node of alpha", lambda: (status := ben.status())["height"] >= height
             and status["private"]["is_current"])


def request_post(wallet, subject):
    status, request = call(admin, "/v1/join-requests", body=wallet.wallet_token(aud=admin.network, sub=subject))
    assert status == 202, request
    return request["code"]


def staff():
    return {one["name"]: one for one in admin.get("/v1/organisations/alpha")["staff"]}


output = admin.cli("organisation", "invite", "alpha")
source = FOLDER / "lab.jot"
for who, text in re.findall(r"^```(?:jot|bash (\w+))\n(.*?)^```$",
                            (TESTS.parent / "docs/ORGANISATIONS.md").read_text(), re.M | re.S):
    if not who:
        source.write_text(text)
        admin.cli("contract", "register", source)
        continue
    home = {"admin": admin, "manager": ann, "staff": ben}[who].home
    printed = answer_prompts(["bash", "-euc", text], {**ENV, **variables, "JOTCHAIN_HOME": str(home)}, {})
    if code := re.search(r"Its code is ([\w-]+)", printed):
        variables["CODE"] = code[1]
    if "--detach" in text:
        ben.api = (ben.home / "api.url").read_text().strip()
        wait_for_staff_node()
    output += printed
for words in (f"{admin.api}/#welcome/join/alpha/first_manager\n", "you agree to be the first manager of alpha",
              'The request is from "Ben" as staff of alpha.', '"Ben"  clerk,reads_samples  manager',
              "The private values of add_sample are only for alpha (Alpha Labs).", ") of alpha with add_sample",
              "Brewery Ltd"):
    assert words in output, (words, output)
assert admin.get("/v1/join-requests")["join_requests"] == []
wait_for("the record", lambda: admin.records("samples"))
version = admin.get("/v1/history/samples/S1")["versions"][0]
assert admin.get(f"/v1/transactions/{version['transaction']}")["organisation"] == "alpha"
assert "alpha" in [entry.get("organisation") for entry in admin.get(f"/v1/blocks/{version['height']}")["entries"]]

# The status says how safe the values are.
wait_for("values that exist once", lambda: ben.status().get("organisation_copies") == "once")
status = run(ben.home, JOTCHAIN, "status", code=1)
assert "is the member Ben of alpha" in status and "error: Private values of alpha exist only once" in status
run(ben.home, JOTCHAIN, "backup", FOLDER / "alpha.backup")
wait_for("the deposit to count", lambda: ben.status()["organisation_copies"] == "backup")
assert "values of alpha depend on the backup" in ben.cli("status")

# Admins do not manage staff, and managers do not give the roles of the network.
for command in ("roles", "Ben", "--take", "clerk"), ("revoke", "Ben"), ("roles", "Ben", "--no-manager"):
    assert "Only a manager of alpha" in cli(admin, *command, code=1)
assert "Only the admins" in cli(ann, "roles", "Ben", "--give", "miner", code=1)
assert "role_not_granted" in cli(ann, "roles", "Ben", "--give", "registrar", code=1)
cli(admin, "roles", "Ben", "miner")
cli(ann, "roles", "Ben", "clerk,reads_samples", "--no-manager")
assert staff()["Ben"]["roles"] == ["clerk", "miner", "reads_samples"] and not staff()["Ben"]["manager"]

# A manager declines only the requests for the own organisation.
carol, alice = Wallet("carol"), Wallet("alice")
own, other = request_post(carol, "organisation.alpha"), request_post(alice, "first_manager.beta")
assert "No request to join alpha" in cli(ann, "admit", "--decline", other, code=1)
assert "Only a manager of alpha" in cli(admin, "admit", own, code=1)
assert "has not agreed to be a manager" in cli(admin, "organisation", "appoint", "alpha", own, code=2)
assert "Declined 1" in cli(ann, "admit", "--decline", own)
assert "full name with --name" in cli(admin, "admit", other, code=2)
cli(admin, "admit", "--decline", other)

# The node of another organisation gets no restricted value, unless that organisation is named.
cli(admin, "organisation", "create", "beta", "--name", "Beta", "--role", "clerk")
cli(admin, "roles", "founder", "--give", "reads_samples")
assert '{"...":"only for alpha"}' in admin.cli("state", "samples", "S1")
wait_for_staff_node()
relay = Relay(admin)
table = FOLDER / "samples.csv"
table.write_text("id,customer\nS3,Dairy\n")
ADD = ("submit", "add_sample", "sample.id=S2", "sample.customer=Mill")
IMPORT = ("import", table, "--action", "add_sample")
for command in ADD, IMPORT:
    assert "the node belongs to beta" in cli(ben, *command, node=relay, code=1)
assert {path for path, _, body in relay.requests if body} <= {"/v1/keys"}
assert not re.search("Mill|Dairy", str(relay.requests))
plain = {"action": "add_sample", "sample": {"id": "S2", "customer": "Mill"}}
for readers, expected in ([], 403), (["beta"], 200):
    body = {"wallet": staff()["Ben"]["id"], "actions": [plain | {"@readers": readers}]}
    assert call(admin, "/v1/dry-run", body=body)[0] == expected
token = json.loads(ben.cli("login", "--print-token", "--json", "--node", admin.api))["access_token"]
status, problem = fetch(admin.api + "/v1/import/add_sample", b"{}\nid,customer\n",
                        {"Authorization": f"Bearer {token}", "Content-Type": "application/octet-stream"})
assert status == 403 and json.loads(problem)["code"] == "wrong_organisation", problem
assert "Did you mean beta?" in cli(ben, *ADD, "--readers", "betta", node=ben, code=2)
assert "There is no field @readers" in cli(ben, *ADD, "@readers=[]", node=ben, code=1)
for command in ADD, (*IMPORT, "--yes"):
    assert "only for alpha (Alpha Labs), beta (Beta)." in cli(ben, *command, "--readers", "beta", node=ben)
assert "Unchanged rows keep their readers" in cli(ben, *IMPORT, "--readers", "beta", node=ben)
assert "has this name already" in cli(admin, "organisation", "create", "gamma", "--name", "Beta", code=2)
wait_for("the shared values", lambda: all(name in admin.cli("state", "samples") for name in ("Mill", "Dairy")))
wait_for("the copies of beta", lambda: admin.status().get("organisation_copies") == "second_node")
RUN = "contract", "run", source, "add_sample", json.dumps({"sample": {"id": "S1", "customer": "X"}}), "--role", "clerk"
assert '"owner":"alpha"' in admin.cli(*RUN, "--of", "alpha")
assert "belongs to another organisation" in admin.cli(*RUN, "--of", "beta", code=1)

# A stored member cannot become public.  A version that makes the argument public needs the consent of the writer.
source.write_text(source.read_text().replace("version 1", "version 2").replace("private(owner) ", ""))
assert "customer of samples is private in version 1" in admin.cli("contract", "register", source, code=1)
source.write_text("""contract lab version 2;
    type Sample { id: string(1..20); customer: string(1..100); }
    collection samples owned: { id: string(1..20); customer?: private(owner) string(1..100); client?: string; };
    action add_sample(sample: Sample) by clerk { samples[sample.id] = { id: sample.id, client: sample.customer }; }""")
assert "The argument sample.customer of add_sample becomes public." in admin.cli("contract", "register", source)
wait_for_staff_node()
assert "The readers have changed" in cli(ben, *ADD, node=ben, code=1)
assert "Mill" not in str(admin.records("samples"))
cli(ben, *ADD, "--accept-new-readers")
assert admin.get("/v1/state/samples/S2")["client"] == "Mill"

# The node warns of a manager from outside until the organisation confirms it.
assert "/#welcome/join/alpha/manager\n" in cli(admin, "organisation", "invite", "alpha", "--manager")
cli(admin, "organisation", "appoint", "alpha", request_post(carol, "manager.alpha"))
wait_for("the warning", lambda: "organisation cancel 1" in str(ben.status()["advice"]))
assert admin.get("/v1/join-requests")["join_requests"] == []
assert "not confirmed; can take office from 2" in cli(ann, "organisation", "show", "alpha")
assert "Only a node that runs with this wallet" in cli(ben, "organisation", "confirm", 1, node=ben)
assert "confirmed already" in cli(ben, "organisation", "confirm", 1, node=ben, code=1)
assert "no such appointment" in cli(ben, "organisation", "confirm", 7, node=ben, code=2)
assert "Only a manager" in cli(ben, "organisation", "cancel", 1, code=1)
cli(ann, "organisation", "cancel", 1)
assert "cancelled already" in cli(ann, "organisation", "cancel", 1, code=1) and "carol" not in staff()
wait_for("the end of the warning", lambda: "have appointed" not in str(ben.status()["advice"]))

# An appointee takes office at once only after a manager's confirmation.
token = FOLDER / "manager.token"
token.write_text(cli(ben, "wallet", "token", "--network", admin.network, "--organisation", "alpha",
                     "--as", "manager").splitlines()[-1])
cli(admin, "organisation", "appoint", "alpha", token)
assert "the appointment waits until" in cli(ben, "organisation", "accept", "alpha", code=1)
assert "All nodes" in cli(ann, "organisation", "confirm", 2)
cli(ben, "organisation", "accept", "alpha")
assert staff()["Ben"]["manager"] and staff()["Ben"]["confirmed"]
assert "has taken office" in cli(ann, "organisation", "cancel", 2, code=1)

cli(admin, "organisation", "grant", "alpha", "--take", "clerk")
assert "missing_role" in cli(ben, *ADD, "--accept-new-readers", code=1)
cli(admin, "organisation", "suspend", "alpha")
assert "miner" not in staff()["Ben"]["roles"] and "suspended" in cli(admin, "organisation", "list")
assert "revoked" in cli(ann, "revoke", "Ben", code=1)
cli(admin, "organisation", "resume", "alpha")
assert "suspended" not in admin.get("/v1/organisations/alpha")
assert "last_of_role" in cli(admin, "organisation", "suspend", "beta", code=1)

# The admins cannot keep the organisation with a role, and need a manager to bring it back.
cli(admin, "roles", "Ben", "--give", "miner")
cli(ann, "organisation", "leave", "alpha")
assert "has left" in cli(admin, "organisation", "show", "alpha") and "miner" not in staff()["Ben"]["roles"]
[command] = re.findall(r"`jotchain (wallet token .*) > alpha.token`",
                       " ".join(cli(admin, "organisation", "resume", "alpha", code=1).split()))
token.write_text(cli(ann, *command.split()).splitlines()[-1])
cli(admin, "organisation", "resume", "alpha", token)
assert not {"left", "suspended"} & set(admin.get("/v1/organisations/alpha"))
