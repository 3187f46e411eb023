"""If no peer in a magnet link answers, `join` prints each address that it has tried, the reason of the
failure, and what to do.  It joins the network when a peer answers later."""
import re
import signal
import socket
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, Node, create_network, wait_for

founder = create_network("far away")[0].start("--alone")
port, link = founder.port, founder.magnet
founder.kill()

silent = socket.create_server(("127.0.0.1", 0))  # accepts connections, but sends nothing
peers = [f"127.0.0.1:{silent.getsockname()[1]}", "no-such-host.invalid:6881"]
node = Node("first").launch(*(word for peer in peers for word in ("--peer", peer)), link=link, mine=False)
warning = wait_for("an explanation", lambda: node.event("waiting"), 60)
outcomes = {tried["address"]: tried["outcome"] for tried in warning["addresses"]}
assert outcomes[f"127.0.0.1:{port}"] == "Connection refused", warning
assert re.search("has not sent the file yet|no handshake", outcomes[peers[0]]), warning
assert "cannot be resolved" in outcomes[peers[1]], warning
for address, outcome in outcomes.items():
    assert f"\n  {address}: {outcome}" in warning["text"], warning
assert warning["level"] == "warning"
founder.start("--alone", port=port)
node.wait_until_ready().kill(signal.SIGTERM)

# If the link contains only loopback addresses, the message says so.
founder.kill()
node = subprocess.Popen([JOTCHAIN, "join", link, "--home", FOLDER / "second", "--port", "-1"],
                        env=ENV, stdout=subprocess.PIPE, text=True)
try:
    text = ""
    while not re.search(r"--listen 0\.0\.0\.0", text):
        line = node.stdout.readline()
        assert line, text
        text += line
    assert "The link contains only addresses of this machine." in text, text
finally:
    node.terminate()
    node.wait(30)
