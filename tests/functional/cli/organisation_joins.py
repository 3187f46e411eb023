"""`jotchain setup --join` asks a closed network, waits through a restart, and starts its node after `jotchain admit`.
A request with a taken id is declined."""
import json
import urllib.request
from typing import Any

from browser.terminal import Setup
from harness import Node, wait_for
from signin import Wallet

office = Node("office").create_network("Club", template="membership", closed=True, organisation="alpha=Alpha")
office.start("--api-rate", 0)
link = json.loads(office.cli("organisation", "invite", "--json"))["link"]
assert "jotchain join" in Node("wrong").cli("setup", "--join", office.magnet, code=2)
assert "organisation invite" in Node("wrong").cli("setup", "--join", "", code=2)
assert "another network" in Node("wrong").cli("setup", "--join", link[:-64] + "0" * 64, code=1)


def ask_setup(body: dict[str, Any] | None = None) -> dict[str, Any]:
    headers = {"Authorization": f"Bearer {beta.address.split('/')[-1]}", "Content-Type": "application/json"}
    request = urllib.request.Request(f"{beta.api}/setup", body and json.dumps(body).encode(), headers)
    return json.load(urllib.request.urlopen(request, timeout=300))


def ask_to_join(id: str) -> str:
    token = Wallet("alice").wallet_token(aud=office.network, sub=f"first_manager.{id}")
    return ask_setup({"name": "Beta", "token": token})["code"]


beta = Setup("beta", "--no-open", joins=link)
code = ask_to_join("alpha")
assert f"--decline {code}" in office.cli("admit", code, code=1)
office.cli("admit", "--decline", code)
wait_for("the refusal", lambda: ask_setup()["join"]["state"] == "declined")

code = ask_to_join("beta")
beta.kill()
beta = Setup("beta", "--no-open", joins=link)
assert ask_setup()["join"]["code"] == code
assert f'{code}  "' in (listed := office.cli("admit")) and '("Beta"), with the node "Beta node"' in listed, listed
assert "Leave out --name" in office.cli("admit", code, "--name", "Other", code=2)
office.cli("admit", code, "--role", "secretary,miner,witness")
beta.wait_until_ready()
assert office.get("/v1/organisations/beta")["roles"] == ["secretary"]
wait_for("the second witness", lambda: office.status()["survival"]["witnesses"] == 2)
assert "with two witnesses, nothing becomes final" in wait_for("a quiet node", lambda: (
    not office.status()["advice"] and office.cli("status")))
request, = wait_for("the node's own request", lambda: beta.get("/v1/join-requests")["join_requests"])
assert (request["name"], request["organisation"], request["post"]) == ("Beta node", "beta", "staff"), request
