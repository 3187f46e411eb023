"""Runs the demo with trace logs, and then its nodes with HTTPS, failing commands, a crash and a restored backup.  No
key, passphrase or private name is in any output, file, public answer, metric or packet.  Leaks planted on purpose
are found."""
# Threat: leaked-secret, private-ledger, private-disk, deleted-value
import base64
import gzip
import json
import os
import resource
import shutil
import signal
import ssl
import subprocess
import urllib.parse
import urllib.request

from netns import nodes  # moves this test into its own namespaces
from harness import ENV, FOLDER, JOTCHAIN, QUICK_DEMO, Node, fetch, read_files, student, wait_for
from encoding import from_base64url
from jwe import decrypt_key_file, decrypt_private_log
from netns.leaks import Capture, find_leaks
from netns.namespaces import run

CANARY = "Zoë Canary-Ünal the Third"
PLANTED = "Émile Planted-Łęak the Fourth"  # submitted as a public value
NAMES = {"canary": CANARY, "name of the demo": "Jane Roe"}
run("ip link set lo up")
os.chdir(FOLDER)  # for core dumps
resource.setrlimit(resource.RLIMIT_CORE, (resource.getrlimit(resource.RLIMIT_CORE)[1],) * 2)
urllib.request.install_opener(urllib.request.build_opener(
    urllib.request.HTTPSHandler(context=ssl._create_unverified_context())))
seen = {}  # everything that must contain no secret
metrics_tokens = {}


def command(*arguments, env=ENV, fails=False):
    result = subprocess.run([JOTCHAIN, *map(str, arguments)], env=env, capture_output=True, timeout=900)
    assert (result.returncode != 0) == fails, (arguments, result)
    seen[f"output {len(seen)} of {arguments[0]}"] = result.stdout + result.stderr
    return result.stdout


def collect_files(moment):
    for path, content in read_files(FOLDER).items():
        if path.name != "passphrase":
            seen[f"{path.relative_to(FOLDER)} {moment}"] = content


class DemoNode(Node):
    def __init__(self, number):
        super().__init__(f"demo/peer{number}")
        self.passphrase = (self.home / "passphrase").read_text().strip()
        self.env = ENV | {"JOTCHAIN_PASSPHRASE": self.passphrase}
        self.wallet, self.keys = (decrypt_key_file((self.home / name).read_text(), self.passphrase)
                                  for name in ("wallet.jwe", "private.jwe"))

    def secrets(self):
        members = {f"{jwk['kty']} {name}": from_base64url(jwk[name])[4:28]
                   for jwk in (self.wallet, *self.keys["keys"]) for name in "dpqk" if name in jwk}
        return {f"{name} of {self.name}": value for name, value in (members | {"passphrase": self.passphrase}).items()}

    def start(self):
        super().start("--log-level", "trace", "--api", "0.0.0.0", "--api-rate", 0, port=6880 + int(self.name[-1]))
        self.api = self.api.replace("http:", "https:")
        self.env["JOTCHAIN_NODE"] = self.api  # by default, commands use plain HTTP on loopback

    def command(self, *arguments, **options):
        return command(*arguments, "--home", self.home, **{"env": self.env, **options})

    def stores_canary(self):
        content = decrypt_private_log((self.home / "private.log").read_bytes(), self.keys)
        return bool(find_leaks({"canary": CANARY}, {"store": json.dumps(content).encode()}))

    def shows_canary(self):
        key = (self.home / "api.key").read_text().strip()
        url = f"{self.api}/v1/private/students/S009?at={registered['height']}"
        return CANARY.encode() in fetch(url, headers={"Authorization": f"Bearer {key}"})[1]


# The API of the demo is plain HTTP on loopback, which carries names to those who may read them.
capture = Capture()
command(*QUICK_DEMO, "--folder", FOLDER / "demo", "--json", "--trace")
demo_streams = capture.stop()
assert '"event":"synced"' in (FOLDER / "demo/peer1/node.log").read_text()
seen["packets of the demo's swarm"] = b"".join(text for ports, text in demo_streams.items() if min(ports) <= 6891)
assert b"BitTorrent protocol" in seen["packets of the demo's swarm"]

capture = Capture()
first, second, third = peers = [DemoNode(number) for number in (1, 2, 3)]  # the third may not read names
for peer in peers:
    peer.start()
course = {"action": "add_course", "course": {"id": "C9", "name": PLANTED, "department": "CS"}}
registered = json.loads(first.command("submit", "--json", "--final", f"[{student(9, CANARY)},{json.dumps(course)}]"))
for reader in (first, second):
    wait_for("a reader to have the name", lambda: reader.shows_canary() and reader.stores_canary())
wait_for("the third node to have the block", lambda: third.get("/v1/chain")["final"]["height"] >= registered["height"])
assert not third.shows_canary() and not third.stores_canary()

first.command("submit", student(9, CANARY), fails=True)
first.command("submit", "--json", student(10, CANARY * 20), fails=True)
first.command("submit", student(10, CANARY).replace('"name"', '"nmae"'), fails=True)
first.command("submit", student(10, CANARY)[:-1], fails=True)
first.command("wallet", "show", "--json", env=second.env, fails=True)
for arguments in (("wallet", "show", "--json"), ("tx", registered["id"]), ("proof", "students/S009")):
    first.command(*arguments)
third.command("history", "students", "S009")
for peer in peers:
    for path in ("status", "network", "collections", "records/students", "transactions", "history/students/S009",
                 "private/students/S009/history", "proofs/students/S009", "private/students",
                 f"blocks/{registered['height']}", f"transactions/{registered['id']}", f"disclosures/{registered['id']}"):
        seen[f"{path} of {peer.name}"] = fetch(f"{peer.api}/v1/{path}")[1]
    # The metrics count requests, and a client can put a name into its path.
    for path in ("", "v1/state/students/"):
        fetch(f"{peer.api}/{path}{urllib.parse.quote(CANARY)}")
    token = metrics_tokens[f"metrics token of {peer.name}"] = peer.cli("metrics-token", "create", "prometheus")
    status, seen[f"metrics of {peer.name}"] = fetch(f"{peer.api}/metrics", headers={"Authorization": f"Bearer {token}"})
    assert status == 200 and b'route="/v1/private/{collection}"' in seen[f"metrics of {peer.name}"]

second.kill(signal.SIGABRT)
shutil.copytree(second.home, FOLDER / "backup")
second.start()
first.command("submit", json.dumps({"action": "erase_student", "id": "S009", "erased": ["name"]}))
for reader in (first, second):
    wait_for("a reader to delete the name", lambda: not reader.stores_canary())
    assert not reader.shows_canary()
    wait_for("a line in the log", lambda: any("deleted private values" in event["text"] for event in reader.events()))

# A node that runs from the backup shows nothing until it has met a member, and then deletes the name.
for peer in peers:
    peer.kill(signal.SIGTERM)
collect_files("before the restore")
shutil.rmtree(second.home)
shutil.move(FOLDER / "backup", second.home)
second.start()
assert second.stores_canary() and not second.shows_canary()
first.start()
wait_for("the restored node to delete the name", lambda: not second.stores_canary())
wait_for("the restored node to catch up", lambda: second.status()["private"]["is_current"])
assert not second.shows_canary()
Node("newcomer").start(link=first.magnet, mine=False).kill(signal.SIGTERM)
for peer in peers:
    peer.kill(signal.SIGTERM)
collect_files("at the end")
seen["packets"] = b"".join(capture.stop().values())

keys = {name: value for peer in peers for name, value in peer.secrets().items()}
assert len(keys) == 3 * 6
seen = {name: text for text, name in {text: name for name, text in seen.items()}.items()}  # without copies
leaks = find_leaks(keys | NAMES | metrics_tokens, seen)
api_packets = {"packets of the demo": b"".join(set(map(bytes, demo_streams.values())))}
leaks |= find_leaks(keys, api_packets)
assert not leaks, leaks

# The search finds the public value in blocks, the demo's name in plain HTTP, and secrets that the test itself writes.
assert any("/blocks" in source for _, source in find_leaks({"planted": PLANTED}, seen))
assert find_leaks(NAMES, api_packets) == {("name of the demo", "packets of the demo")}
planted = {"JSON": json.dumps([CANARY]).encode(), "hex": CANARY.encode().hex().encode(),
           "JWK": gzip.compress(json.dumps(first.wallet).encode()),
           **{offset: base64.urlsafe_b64encode(b"x" * offset + first.passphrase.encode()) for offset in range(3)}}
assert {source for _, source in find_leaks(keys | NAMES, planted)} == set(planted)
