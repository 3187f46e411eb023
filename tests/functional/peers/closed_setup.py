"""`jotchain setup` creates a closed network.  `join --detach` of a wallet that is not admitted
prints the code and returns, and the node starts by itself after the admission."""
import atexit
import concurrent.futures
import json
import re
import signal
import subprocess
import time
import urllib.error
import urllib.request

from harness import ENV, FOLDER, JOTCHAIN, TESTS, Node, read_events, wait_for
from signin import Wallet

founder, newcomer = Node("founder"), Node("newcomer")
founder.cli("wallet", "new")
founder.log = (FOLDER / "founder.log").open("a")
founder.process = subprocess.Popen([JOTCHAIN, "setup", "--no-open", "--json", "--home", founder.home, "--port", "-1",
                                    "--difficulty", "256"], env=ENV, stdout=founder.log, stderr=founder.log)
origin, secret = wait_for("the link", lambda: founder.event("setup"))["link"].split("/#welcome/setup/")


def ask_setup(body: dict | None = None) -> dict:
    headers = {"Authorization": f"Bearer {secret}", "Content-Type": "application/json"}
    request = urllib.request.Request(origin + "/setup", body and json.dumps(body).encode(), headers)
    try:
        return json.load(urllib.request.urlopen(request, timeout=300))
    except urllib.error.HTTPError as error:
        return json.load(error)


choices = {"name": "registry", "template": "faculty", "token": Wallet("alice").wallet_token()}
assert "true or false" in ask_setup(choices | {"closed": "yes"})["detail"]
# A slow machine needs longer to start the node than the API allows for an answer.
with concurrent.futures.ThreadPoolExecutor() as threads:
    answer = threads.submit(ask_setup, choices)
    while not (founder.home / "registration_blocks.torrent").exists() and not answer.done():
        time.sleep(0.001)
    founder.process.send_signal(signal.SIGSTOP)
    time.sleep(31)
    founder.process.send_signal(signal.SIGCONT)
    assert "link" in answer.result(), answer.result()
assert founder.wait_until_ready().get("/v1/network")["closed"]

newcomer.cli("wallet", "import", TESTS / "keys/bob.pem")
assert "not a directory" in newcomer.cli("join", founder.magnet, "--mirror", FOLDER / "none", code=2)
atexit.register(subprocess.run, [JOTCHAIN, "stop", "--home", newcomer.home], env=ENV, capture_output=True)
output = newcomer.cli("join", founder.magnet, "--detach", "--port", -1, "--name", "Bob", "--json")
code = re.search(r'"code":"([\w-]+)"', output)[1]
wait_for("the request", lambda: code in json.dumps(founder.get("/v1/join-requests")))
founder.cli("wallet", "import", TESTS / "keys/alice.pem", "--wallet", "alice")
founder.cli("admit", code, "--wallet", "alice")
wait_for("the start", lambda: any(event["event"] == "ready" for event in read_events(newcomer.home / "node.log")))
wait_for("the blocks", lambda: "Bob" in newcomer.cli("wallet", "list"))
