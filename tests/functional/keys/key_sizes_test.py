"""The sizes of keys in new networks, and the steps of KEYS.md that move a network from 2,048 bits to larger ones."""
import json
import pathlib
import re
import shutil
import subprocess

import pytest

from browser.terminal import Setup
from harness import ENV, JOTCHAIN, TESTS, Node, jotchain, student, wait_for
from key_limits import count_bits, list_key_sizes, wait_for_limit
from keyfiles import find_recovery_code, recover_passphrase
from releases.register import CORRECTED, wait_until_readable
from service_accounts import Account, add_account
from signin import Relay, Wallet, call
from skipped_time import allow_skipping
from terminals import answer_prompts
from usual_register import restart, start_usual_register

GUIDE = (TESTS.parent / "docs/KEYS.md").read_text()
TEMPLATES = sorted(file.parent.name for file in TESTS.parent.glob("contracts/*/template.json"))


def follow_guide(node: Node, word: str, **replacements: str) -> str:
    """Runs the block of commands that has this word, and returns all their output."""
    commands, = (block for block in re.findall(r"```bash\n(.*?)```", GUIDE, re.S) if word in block)
    for old, new in replacements.items():
        commands = commands.replace(old, new)
    env = ENV | {"JOTCHAIN_HOME": str(node.home), "PATH": f"{pathlib.Path(JOTCHAIN).parent}:{ENV['PATH']}"}
    return answer_prompts(["bash", "-eo", "pipefail", "-c", commands], env, {})


def read_own_size(node: Node) -> int:
    return count_bits(json.loads(node.cli("wallet", "show", "--json"))["jwk"])


def list_small_keys(node: Node) -> set[str]:
    return set(re.findall(r"^\S+  (.+?) +2048 bits", follow_guide(node, "--key-sizes"), re.M))


def pay(node: Node, account: Account) -> None:
    payment = {"member": CORRECTED, "paid": "2025-03-01T10:00:00Z", "amount": "4.50"}
    status, answer = call(node, "/v1/tables/payments", account.key, payment)
    assert status == 201, answer


def test_a_new_network_accepts_3072_bits_and_a_smaller_key_gets_a_warning() -> None:
    node, spare = Node("office").create_network(key="heidi").start("--alone"), Node("spare")
    assert node.get("/v1/network")["params"]["key_bits_max"] == 3072
    spare.cli("wallet", "new")
    assert read_own_size(spare) == 2048
    done = subprocess.run([JOTCHAIN, "wallet", "set-key", spare.home / "wallet.jwe", "--home", node.home], env=ENV,
                          capture_output=True, text=True, check=True)
    assert "warning: The new key has 2048 bits" in done.stderr and "--bits 3072" in done.stderr


def test_4096_bits_need_a_higher_limit_and_work_with_all_templates() -> None:
    node = Setup("office", "--no-open", "--set", "key_bits_max=4096")
    node.kill()
    assert "--set key_bits_max=4096" in node.cli("network", "create", "--name", "x", "--single-admin",
                                                 "--template", "none", code=1)
    assert TEMPLATES
    for template in TEMPLATES:
        Node(template).with_wallet_of(node).create_network(template=template, key_bits=4096)
    node.create_network(closed=True, key_bits=4096).start("--alone")
    node.cli("submit", "--final", student(1))
    node.cli("proof", "students/S001", "--disclose", "name", "-o", "student.proof")
    assert "John Doe" in jotchain("verify", "student.proof", "--network", node.network)


@pytest.mark.parametrize("bits", [2048, 3072])
def test_setup_follows_the_limit_of_a_closed_network(bits: int) -> None:
    office = Node("office").create_network(key="founder", template="none", closed=True, key_bits=bits).start("--alone")
    joining = Setup("joining", "--no-open", joins=f"{office.api}/#welcome/organisation/{office.network}")
    assert read_own_size(joining) == bits


def test_setup_refuses_an_unknown_size(node: Node) -> None:
    welcome = node.get("/v1/welcome") | {"key_bits_max": 1024}
    inviter = Relay(node)
    inviter.intercept = lambda *_: (200, json.dumps(welcome).encode())
    link = f"{inviter.api}/#welcome/organisation/{node.network}"
    assert "asks for keys of 1024 bits" in Node("refused").cli("setup", "--join", link, code=1)


def raise_limit(node: Node) -> None:
    """The network is closed, so it checks the request of an outsider against block 0."""
    request = Wallet("heidi").wallet_token(aud=node.network)
    assert "3072 bits, and key_bits_max is 2048" in call(node, "/v1/join-requests", body=request)[1]["detail"]
    follow_guide(node, "network params")
    wait_for_limit(node, 3072)
    assert call(node, "/v1/welcome")[1]["key_bits_max"] == 3072
    assert call(node, "/v1/join-requests", body=request)[0] == 202


def replace_key_of_node(node: Node) -> None:
    output = follow_guide(node, "set-key")
    assert node.process.wait(60) == 0 and "weaker" not in output
    code = find_recovery_code(output.partition("signs with the new key")[2])
    assert recover_passphrase(node.home / "wallet.recovery.jwe", code) == ENV["JOTCHAIN_PASSPHRASE"]
    wait_until_readable(node.start("--alone"))
    wait_for("the new key to vote", lambda: "old key" not in node.cli("wallet", "list"))
    shutil.rmtree("new")


def test_a_network_of_an_earlier_release_moves_to_3072_bits() -> None:
    allow_skipping()
    node, person = start_usual_register("6761c5f"), Node("person")
    person.cli("wallet", "import", TESTS / "keys/grace.pem")
    request = Wallet("grace").registration_request("Grace", node.network, organisation="club")
    node.cli("admit", call(node, "/v1/join-requests", body=request)[1]["code"])
    old = add_account(node, "Old")
    waiting = call(node, "/v1/service-accounts", Wallet("founder").log_in(node),
                   {"name": "Waiting", "roles": ["clerk"]})[1]
    node.cli("proof", f"members/{CORRECTED}", "-o", "diploma.proof")
    small = list_small_keys(node)

    raise_limit(node)
    replace_key_of_node(node)
    follow_guide(person, "set-key", **{"--install": f"--install --home {person.home} --node {node.api}"})
    assert read_own_size(node) == read_own_size(person) == 3072
    founder = node.get(f"/v1/wallets/{Wallet('founder').id}")["name"]
    assert small - list_small_keys(node) == {founder, "Grace"}
    new_key = json.loads(person.cli("wallet", "show", "--json"))["id"]
    jotchain("roles", "--home", node.home, "--give", "reads_members", "--", new_key)
    assert "reads_members" in node.get(f"/v1/wallets/{Wallet('grace').id}")["roles"]

    new = add_account(node, "New")
    action, = (action for one in node.get("/v1/service-accounts")["accounts"] for action in one.get("actions", ()))
    node.cli("submit", "--final", json.dumps(action))
    assert list_key_sizes(node).items() >= {"Old (API)": 2048, "Waiting (API)": 2048, "New (API)": 3072}.items()

    assert jotchain("verify", "diploma.proof", "--network", node.network).startswith("VERIFIED")
    pin = re.search(r"\d+\.[0-9a-f]{64}", node.cli("network", "pin"))[0]
    assert "\nVERIFIED" in follow_guide(node, "proof renew", **{"HEIGHT.ID": pin})

    node.cli("backup", "moved")
    restart(node, "members", "--only-member", backup="moved")
    for account in old, new, Account(*(waiting[field] for field in Account._fields)):
        node.cli("service-account", "confirm", account.name)
        pay(node, account)
