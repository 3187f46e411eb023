"""Makes the machines of machines.py the servers of a closed network, each for one organisation.  Alice is the admin."""
import json
import shutil
from typing import Any

from machines import GATEWAY, Machine, fetch_https

from harness import TESTS, wait_for
from wallets import Key

KEYS = {"alpha": "alice", "beta": "bob", "gamma": "carol", "delta": "dave", "epsilon": "erin"}


def call_setup(link: str, body: object) -> Any:
    headers = {"Authorization": f"Bearer {link.rpartition('/')[2]}", "Content-Type": "application/json"}
    status, answer = fetch_https(link.partition("/#")[0] + "/setup", json.dumps(body).encode(), headers)
    assert status == 200, answer
    return json.loads(answer)


def read(server: Machine, path: str) -> Any:
    key = (server.root / "var/lib/private/jotchain/api.key").read_text().strip()
    status, answer = fetch_https(f"https://{server.domain}{path}", headers={"Authorization": f"Bearer {key}"})
    assert status == 200, answer
    return json.loads(answer)


def close_ports(server: Machine, ports: str) -> None:
    """Only the test, and the authority for certificates, can still connect to them."""
    server.host.run("nft -f -", f"""
        add table inet router
        add chain inet router incoming {{ type filter hook input priority 0; }}
        add rule inet router incoming ct state established,related accept
        add rule inet router incoming iif != lo ip saddr != {GATEWAY} tcp dport {ports} drop
        add rule inet router incoming iif != lo udp dport {ports} drop\n""")


def wait_until_running(server: Machine) -> None:
    wait_for(f"{server.domain} to run", lambda: fetch_https(f"https://{server.domain}/readyz")[0] == 200)


def install_admin_wallet(server: Machine) -> None:
    shutil.copy(TESTS / "keys/alice.pem", server.root / "root")
    run_with_wallet(server, "wallet", "import", "/root/alice.pem", "--no-recovery-sheet")


def run_with_wallet(server: Machine, *arguments: object) -> str:
    return server.run("env", "JOTCHAIN_PASSPHRASE=the passphrase of the admin", "jotchain", *arguments,
                      "--home", "/root/admin")


def administer(server: Machine, *arguments: object) -> str:
    return run_with_wallet(server, *arguments, "--node", f"https://{server.domain}")


def found(server: Machine) -> Machine:
    call_setup(server.set_up("--backup-to", "/mnt/alpha"), {
        "name": "Cooperative", "template": "faculty", "organisation": {"id": "alpha", "name": "Alpha"},
        "token": Key(KEYS["alpha"]).registration_request("Alice", organisation="alpha")})
    wait_until_running(server)
    install_admin_wallet(server)
    return server


def invite(inviter: Machine) -> str:
    return str(json.JSONDecoder().raw_decode(administer(inviter, "organisation", "invite", "--json"))[0]["link"])


def start_joining(server: Machine, inviter: Machine, **options: Any) -> str:
    """The inviter needs the wallet of the admin.  Returns the link of the setup."""
    return server.set_up("--join", invite(inviter), "--backup-to", f"/mnt/{server.domain}", **options)


def join(server: Machine, inviter: Machine, link: str = "") -> Machine:
    """Ends when the server votes.  `link` is that of `start_joining`, if the caller has run that."""
    name, status = server.domain.partition(".")[0], read(inviter, "/v1/status")
    token = Key(KEYS[name]).registration_request(name, status["network"], organisation=name, post="first_manager")
    code = call_setup(link or start_joining(server, inviter), {"name": name.title(), "token": token})["code"]
    administer(inviter, "admit", code, "--role", "miner,witness")
    wait_until_running(server)
    voters = status["finality"]["voters"]
    wait_for(f"{name} to vote", lambda: read(inviter, "/v1/status")["finality"]["voters"] > voters, 10)
    return server


def wait_for_reserve(servers: tuple[Machine, ...], count: int) -> None:
    wait_for(f"{count} nodes that may fail",
             lambda: all(read(one, "/v1/sites").get("may_fail") == count for one in servers))
