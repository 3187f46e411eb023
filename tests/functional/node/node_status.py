"""`jotchain status` exits with 0 if the node works normally.  Otherwise it exits with 1 and says what to do.
Clients that send too many requests get the status 429 and a time to wait."""
import json
import subprocess
import urllib.error
import urllib.request

from harness import (ENV, JOTCHAIN, Node, create_network, fetch, student, wait_for, wait_for_peers,
                     wait_for_same_head, wait_until_idle)


def status(node):
    result = subprocess.run([JOTCHAIN, "status", "--home", node.home], env=ENV, capture_output=True,
                            text=True, timeout=30)
    return result.returncode, result.stdout, result.stderr


founder, second = create_network("status", 2)
founder.start()
wait_for("the time for connecting to pass", lambda: "No peer" in str(founder.status()["advice"]))
code, shown, advice = status(founder)
assert code == 1 and "No peer" in advice and str(founder.port) in advice, (code, shown, advice)
second.start(link=founder.magnet)
wait_for_peers(founder, second)
founder.cli("submit", student(1))
wait_until_idle([founder, second])  # otherwise, a node could be catching up with a new block
code, shown, advice = status(second)
assert code == 0 and not advice, (code, shown, advice)
for word in ("network", "head", "sync", "peers", "pending", "mining", "wallet", "disk", "clock",
             "refused", "torrent"):
    assert any(line.startswith(word) for line in shown.splitlines()), (word, shown)
facts = second.status()
lowest = facts["difficulty"] == facts["difficulty_min"] == 256
value = f"{facts['difficulty']}{' (the lowest of this network)' if lowest else ''}"
assert ["difficulty", value] in [line.split(maxsplit=1) for line in shown.splitlines()], (value, shown)

reader = Node("reader")
reader.cli("wallet", "new")
reader.start(link=founder.magnet, mine=True)  # its wallet is not registered, so it cannot mine
wait_for_same_head([founder, reader])
code, shown, advice = status(reader)
assert code == 1 and "an admin must admit it" in advice, (code, shown, advice)
reader.kill()
code, shown, advice = status(reader)
assert code == 1 and "start it with `jotchain node --detach" in advice, (code, shown, advice)

founder.kill()
founder.start("--api-rate", "1")
limited = None
for _ in range(100):
    try:
        urllib.request.urlopen(founder.api + "/v1/network", timeout=10).read()
    except urllib.error.HTTPError as error:
        limited = error
        break
assert limited is not None and limited.code == 429, limited
assert int(limited.headers["Retry-After"]) >= 1
assert json.loads(limited.read())["title"] == "Too Many Requests"
assert all(fetch(founder.api + path)[0] != 429 for path in ("/healthz", "/readyz") * 20)
wait_for("requests to be accepted again", lambda: fetch(founder.api + "/v1/status")[0] == 200, 10)
