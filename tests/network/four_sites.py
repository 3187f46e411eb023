"""Four organisations install their servers with the defaults.  Two of them accept only HTTPS from outside, as behind a
router that forwards no other port.  The network loses its founder, and goes on."""
import json
import shutil
import time

from machines import HOME, Machine, fetch_https

from harness import TESTS, wait_for
from wallets import Key

KEYS = {"alpha": "alice", "beta": "bob", "gamma": "carol", "delta": "dave"}


def call_setup(link, body):
    headers = {"Authorization": f"Bearer {link.rpartition('/')[2]}", "Content-Type": "application/json"}
    status, answer = fetch_https(link.partition("/#")[0] + "/setup", json.dumps(body).encode(), headers)
    assert status == 200, answer
    return json.loads(answer)


def read(server, path):
    key = (server.root / "var/lib/private/jotchain/api.key").read_text().strip()
    status, answer = fetch_https(f"https://{server.domain}{path}", headers={"Authorization": f"Bearer {key}"})
    assert status == 200, answer
    return json.loads(answer)


def wait_until_running(server):
    wait_for(f"{server.domain} to run", lambda: fetch_https(f"https://{server.domain}/readyz")[0] == 200)


def install_admin_wallet(server):
    shutil.copy(TESTS / "keys/alice.pem", server.root / "root")
    run_with_wallet(server, "wallet", "import", "/root/alice.pem")


def run_with_wallet(server, *arguments):
    return server.run("env", "JOTCHAIN_PASSPHRASE=the passphrase of the admin", "jotchain", *arguments,
                      "--home", "/root/admin")


def administer(server, *arguments):
    return run_with_wallet(server, *arguments, "--node", f"https://{server.domain}")


def found():
    server = Machine("alpha.example.org")
    call_setup(server.set_up("--backup-to", "/mnt/alpha"), {
        "name": "Cooperative", "closed": True, "organisation": {"id": "alpha", "name": "Alpha"},
        "token": Key(KEYS["alpha"]).registration_request("Alice", organisation="alpha")})
    wait_until_running(server)
    install_admin_wallet(server)
    return server


def join(name):
    server = Machine(f"{name}.example.org")
    server.host.run("nft -f -", """
        add table inet router
        add chain inet router incoming { type filter hook input priority 0; policy drop; }
        add rule inet router incoming ct state established,related accept
        add rule inet router incoming iif lo accept
        add rule inet router incoming tcp dport { 80, 443 } accept\n""")
    invitation = json.JSONDecoder().raw_decode(administer(alpha, "organisation", "invite", "--json"))[0]["link"]
    status = read(alpha, "/v1/status")
    token = Key(KEYS[name]).registration_request(name, status["network"], organisation=name, post="first_manager")
    link = server.set_up("--join", invitation, "--backup-to", f"/mnt/{name}")
    code = call_setup(link, {"name": name.title(), "token": token})["code"]
    administer(alpha, "admit", code, "--role", "miner,witness")
    wait_until_running(server)
    voters = status["finality"]["voters"]
    wait_for(f"{name} to vote", lambda: read(alpha, "/v1/status")["finality"]["voters"] > voters, 10)
    return server


def wait_for_reserve(servers, count):
    wait_for(f"{count} nodes that may fail",
             lambda: all(read(one, "/v1/sites").get("may_fail") == count for one in servers))


alpha = found()
beta, gamma, delta = map(join, ["beta", "gamma", "delta"])
everyone = alpha, beta, gamma, delta

# While only the founder has an open port, all sites know each other, and say that they depend on it.
for one in everyone:
    survival = wait_for("the advice", lambda one=one: (
        (answer := read(one, "/v1/status")["survival"])["next"]["step"] == "connect" and answer))
    assert "finality" in survival["gaps"], survival
    sites = read(one, "/v1/sites")
    assert sites["may_fail"] == 0 and [site["votes"] for site in sites["sites"]] == [True] * 4, sites

beta.host.run("nft delete table inet router")
wait_for_reserve(everyone, 1)
assert "1 more node may fail" in gamma.try_to_run("jotchain", "status", "--home", HOME).stdout

alpha.power_off()
install_admin_wallet(beta)
administer(beta, "network", "params", "--set", "interval_seconds=3")
others = beta, gamma, delta
wait_for("the parameter", lambda: all(read(one, "/v1/network")["params"]["interval_seconds"] == 3 for one in others))
wait_for("an idle network", lambda: not any(read(one, "/v1/status")["finality"]["in_progress"] for one in others))
height = read(delta, "/v1/status")["height"]
time.sleep(60)
assert read(delta, "/v1/status")["height"] <= height + 2

wait_for_reserve(others, 0)
wait_for("the warning", lambda: "two minutes" in str(read(delta, "/v1/status").get("warnings")))
delta.cli("backups", "run")
output = delta.cli("status")
assert "warning: These witnesses have been absent for more than two minutes: Alpha node." in output, output
assert "absent for more than two minutes" in delta.journal()
