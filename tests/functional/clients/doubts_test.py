"""Each doubt of the node stops the page's code, a command, the plain API and both libraries, until it is answered."""
import json
import subprocess
import time
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

import pytest

from harness import CLIENTS, ENV, FOLDER, JOTCHAIN, Node, fetch
from jotchain import ApiError, Client, Wallet
from laboratories import register_contract
from libraries import run
from service_accounts import add_account
from usual_register import start_usual_register

WEB = CLIENTS.parent / "web"
HOTEL = """contract hotel version 1;
collection bills { key no: number "INV-{0}"; create by clerk; }
collection guests keep history {
    key id: string(1..20); name?: private string(1..40); phone?: private string(1..20); email?: private email;
    create by clerk; update, erase by clerk with reason;
}
"""
SHED = """contract shed version 1;
collection tools { key id: string(1..9); size?: string(1..9); create, update by clerk; }"""
CALLERS = "page", "command", "plain", "python", "js"
Action = dict[str, Any]
# Returns the code of the doubt, or an empty text.  The second argument has the doubts that are answered.
Write = Callable[[Action, list[str]], str]


def add_guest(key: str, **values: str) -> Action:
    return {"action": "create_guest", "record": {"id": key, **values}}


def erase(key: str, erased: list[str], reason: str) -> Action:
    return {"action": "erase_guest", "id": key, "erased": erased, "reason": reason}


class Case(NamedTuple):
    """The functions take the name of the caller, so that each has its own records."""
    code: str
    make: Callable[[str], Action]
    prepare: Callable[[str], list[Action]] = lambda _: []


CASES = [
    Case("number_jump", lambda who: {"action": "create_bill", "record": {"no": f"INV-{CALLERS.index(who) + 2}042"}}),
    Case("look_alike", lambda who: add_guest(who.upper()), lambda who: [add_guest(who)]),
    Case("mistyped_address", lambda who: add_guest(f"{who}-a", email="ada@example.org?subject=Hello")),
    Case("erases_reasons", lambda who: erase(f"{who}-b", ["phone"], "On request"),
         lambda who: [add_guest(f"{who}-b", name="Bea", phone="1"),
                      {"action": "update_guest", "record": {"id": f"{who}-b", "name": "Beate"}, "revision": 1,
                       "reason": "Credit note 17"}]),
    Case("revealing_reason", lambda who: erase(f"{who}-c", ["name"], "Request of Ina Testperson"),
         lambda who: [add_guest(f"{who}-c", name="Ina Testperson")]),
]


@pytest.fixture(scope="module")
def hotel() -> Node:
    node = start_usual_register()
    register_contract(node, HOTEL)
    node.cli("organisation", "grant", "club", "--give", "reads_guests")
    node.cli("roles", "Anna Lindqvist", "--give", "reads_guests")
    node.cli("submit", "create_bill", "no=INV-1041")
    return node


@pytest.fixture(scope="module")
def client(hotel: Node) -> Client:
    signed_in = Client(hotel.api, timeout_seconds=300)
    signed_in.sign_in(Wallet.open(hotel.home / "wallet.jwe", ENV["JOTCHAIN_PASSPHRASE"]))
    return signed_in


@pytest.fixture(scope="module")
def writers(hotel: Node, client: Client) -> Iterator[dict[str, Write]]:
    key = add_account(hotel, roles=["clerk", "reads_guests"]).key
    run(WEB / "node_modules/.bin/esbuild", WEB / "test/doubt_writer.js", "--bundle", "--format=esm",
        "--platform=node", f"--outfile={FOLDER}/doubt_writer.mjs")
    settings = {"url": hotel.api, "file": str(hotel.home / "wallet.jwe"), "passphrase": ENV["JOTCHAIN_PASSPHRASE"]}

    def write_by_command(action: Action, force: list[str]) -> str:
        command = [JOTCHAIN, "submit", json.dumps(action), "--home", hotel.home, *(f"--force={one}" for one in force)]
        done = subprocess.run(command, env=ENV, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        return done.returncode and done.stderr.partition("--force=")[2].split()[0].strip(".,") or ""

    def write_plainly(action: Action, force: list[str]) -> str:
        name, arguments = action["action"], {one: value for one, value in action.items() if one != "action"}
        path = f"tables/{name.removeprefix('create_')}s" if "record" in action else f"actions/{name}"
        status, answer = fetch(f"{hotel.api}/v1/{path}" + "".join(f"?force={one}" for one in force),
                               json.dumps(action.get("record", arguments)).encode(),
                               {"Authorization": f"Bearer {key}", "Content-Type": "application/json"})[:2]
        assert status in (200, 201, 409), answer
        return json.loads(answer)["doubts"][0]["code"] if status == 409 else ""

    def write_by_python(action: Action, force: list[str]) -> str:
        try:
            client.submit_and_follow(action, force=force)
        except ApiError as error:
            return error.doubts[0]["code"]
        return ""

    with subprocess.Popen(["node", FOLDER / "doubt_writer.mjs", json.dumps(settings)], env=ENV, text=True,
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as script:
        def write_by(caller: str) -> Write:
            def write(action: Action, force: list[str]) -> str:
                now = time.time()
                print(json.dumps([caller, action, force, now]), file=script.stdin, flush=True)
                return json.loads(script.stdout.readline())
            return write
        yield {"page": write_by("page"), "command": write_by_command, "plain": write_plainly,
               "python": write_by_python, "js": write_by("js")}
        script.kill()


def count_transactions(client: Client) -> int:
    return sum(1 for _ in client.transactions())


@pytest.mark.parametrize("caller", CALLERS)
@pytest.mark.parametrize("case", CASES, ids=lambda case: case.code)
def test_a_doubt_stops_each_caller(client: Client, writers: dict[str, Write], case: Case, caller: str) -> None:
    for action in case.prepare(caller):
        client.submit_and_follow(action)
    action, count = case.make(caller), count_transactions(client)
    assert [doubt["code"] for doubt in client.dry_run(action)["doubts"]] == [case.code]
    assert writers[caller](action, ["stops_network"]) == case.code
    assert count_transactions(client) == count
    assert writers[caller](action, [case.code]) == ""
    assert count_transactions(client) == count + 1


@pytest.mark.parametrize("caller", [one for one in CALLERS if one != "plain"])  # An API key is no admin.
def test_a_contract_with_private_values_is_not_retired(client: Client, writers: dict[str, Write], caller: str) -> None:
    client.submit_and_follow(add_guest(f"{caller}-d", name="Dora"))
    assert writers[caller]({"action": "contract.retire", "name": "hotel"}, []) == "values_unerased"


def test_a_dry_run_of_the_command_finds_a_short_name_in_a_reason(hotel: Node, client: Client) -> None:
    client.submit_and_follow(add_guest("short", name="Li Wu"))
    action = erase("short", ["name"], "Request of Li Wu")
    assert "--force=revealing_reason" in hotel.cli("submit", json.dumps(action), "--dry-run", code=1)


def test_a_version_empties_no_unconverted_cell(hotel: Node) -> None:
    register_contract(hotel, SHED)
    hotel.cli("submit", "create_tool", "id=T1", "size=large")
    register_contract(hotel, SHED.replace("1;", "2;").replace("; create", " replaced by size_2; size_2?: int; create"))
    source = FOLDER / "shed.jot"
    source.write_text(SHED.replace("1;", "3;").replace("size?: string(1..9);", "size_2?: int; removed size;"))
    assert "--force=values_unconverted" in hotel.cli("contract", "register", source, code=1)
    hotel.cli("contract", "register", source, "--force=values_unconverted")
