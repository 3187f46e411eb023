"""`demo --json` prints one JSON document and nothing else."""
import contextlib
import http.client
import json
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, QUICK_DEMO, fetch, use_private_network, wait_for

use_private_network()

run = subprocess.Popen([JOTCHAIN, *QUICK_DEMO, "--json", "--folder", str(FOLDER / "demo")], env=ENV,
                       stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)

# Each of these requests is a line in the log of peer 1.  Together they are more than a pipe holds.
wait_for("peer 4", lambda: run.poll() is not None or (FOLDER / "demo/peer4/api.key").exists(), 60)
with contextlib.suppress(OSError, http.client.HTTPException):  # The demo may end meanwhile.
    url, key = ((FOLDER / "demo/peer1" / name).read_text().strip() for name in ("api.url", "api.key"))
    for _ in range(200):
        fetch(f"{url}/v1/private/courses/{'%20' * 128}", headers={"Authorization": f"Bearer {key}"})

output, errors = run.communicate(timeout=600)
assert run.returncode == 0, output + errors
document = json.loads(output)
assert [p["name"] for p in document["peers"]] == ["peer 1", "peer 2", "peer 3", "peer 4"]
assert len({p["state_root"] for p in document["peers"]}) == 1
assert len({p["wallet"] for p in document["peers"]}) == 4
for peer in document["peers"]:
    assert list(peer["state"]["students"]["S001"]["name"][0]) == ["..."], "the ledger has only a digest"
    assert peer["state"]["proposals"]["P001"]["votes"] == 3
    assert peer["public_key"].startswith("-----BEGIN RSA PUBLIC KEY-----")
assert [b["height"] for b in document["blocks"]] == list(range(len(document["blocks"])))
assert all(len(b["id"]) == 64 and len(b["hash"]) == 64 for b in document["blocks"])
assert [r["rule"] for r in document["refused"]] == [None, "4.07", "2.09", "2.03", "4.05", "5.01"]
