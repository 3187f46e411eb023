"""Three organisations write markers into a closed network.  Everything that each party can get is searched: an outsider
finds no marker, and an organisation finds only its own private ones.  Planted leaks are found."""
# Threat: competitor-values, private-ledger
import itertools
import json
import re
import signal
import subprocess

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey
from cryptography.hazmat.primitives.keywrap import InvalidUnwrap

from netns import nodes  # noqa: F401  (moves this test into its own namespaces)
from closed import encrypted_files, mirror_with_aria2
from encoding import from_base64url
from harness import ENV, FOLDER, fetch, jotchain, wait_for
from hostile import HostilePeer
from jwe import decrypt_deposit, decrypt_key_file, decrypt_private_log
from competitors import start_laboratories, wait_for_each_other
from netns.leaks import Capture, find_leaks
from netns.namespaces import run, skip_without
from postgres import BIN, Server, start_replicate

NAMES = ("alpha", "beta", "gamma")
PUBLIC = {f"public {name}": f"Serial-Number-Of-{name}-4711" for name in NAMES}
PRIVATE = {f"private {name}": f"Customer Secret Of {name} Ünal" for name in NAMES}
PLANTED = {"in block 0": "A Name That Everybody Can Read", "given to beta": "A Customer That Gamma Shares"}
MARKERS = PUBLIC | PRIVATE | PLANTED
OPENAPI = json.loads(jotchain("openapi"))

run("ip link set lo up")
with skip_without("a second user, which PostgreSQL needs"):
    database = Server()
capture = Capture()
alpha, beta, gamma = laboratories = start_laboratories(PLANTED["in block 0"])
value_ids = [one.put(one.name, PUBLIC[f"public {one.name}"], PRIVATE[f"private {one.name}"]) for one in laboratories]
value_ids.append(gamma.put("shared", "1", PLANTED["given to beta"], ["beta"]))
wait_for("beta to get the shared value", lambda: beta.status()["private"]["values"] == 2)
wait_for("the deposits", lambda: all(one.status()["private"]["held_for_others"] for one in (alpha, beta)))
height = gamma.status()["height"]
fillers = (f"filler{number}" for number in itertools.count())
wait_for("the markers to be in segments", lambda: any(file["last"] >= height for file in alpha.status()["files"])
         or not alpha.put(next(fillers), "1", "nobody"))
# A segment lasts some seconds, so the first one can contain all blocks so far.
wait_for("a second file", lambda: len(encrypted_files(alpha)) >= 2 or not alpha.put(next(fillers), "1", "nobody"))
wait_for_each_other(laboratories)
transactions = [row["id"] for row in alpha.get("/v1/transactions?limit=200")["transactions"]
                if row["records"] and row["records"][0]["key"] in (*NAMES, "shared")]
PARAMETERS = {
    "action": ["put_instrument"], "block": range(height + 1), "code": ["bad_hex"], "collection": ["instruments"],
    "contract": ["calibration"], "document": ["SPEC"], "function": ["put_instrument"], "key": [*NAMES, "shared"],
    "organisation": NAMES, "script": ["main.js"], "transaction": transactions, "wallet": [alpha.clerk.id],
    "request": ["0000-0000-0000-0000"], "table": ["instruments"], "view": ["all"], "name": ["delete_instrument"],
    "account": [alpha.clerk.id], "key_id": ["0"], "entry": ["0000-0000-0000"], "picture": ["0" * 64],
    "index": ["0"],
    "file": ["registration_blocks.txt", "blocks-000000.txt", "blocks-000000.torrent", "blocks.txt"]}


def ask_every_endpoint(node, bearer):
    """Returns the answers by path.  Each request has something to ask for, so most succeed with the right."""
    headers = {"Authorization": f"Bearer {bearer}"} if bearer else {}
    answers = {}
    for template, methods in OPENAPI["paths"].items():
        names = re.findall(r"{(\w+)}", template)
        for values in itertools.product(*(PARAMETERS[name] for name in names)):
            path = template.format(**dict(zip(names, values, strict=True)))
            if "get" in methods and path != "/v1/events":  # it would not end
                answers[path] = fetch(node.api + path, headers=headers)[1]
            if "post" in methods and path != "/v1/logout":
                kind, = itertools.islice(methods["post"]["requestBody"]["content"], 1)
                actions = [{"action": "delete_instrument", "id": "alpha"}]
                body = json.dumps({"wallet": alpha.clerk.id, "actions": actions})
                answers["POST " + path] = fetch(node.api + path, body.encode(), headers | {"Content-Type": kind})[1]
    if not bearer:
        answers["events"] = fetch(node.api + "/v1/events?collection=instruments")[1]
    return {f"{path} of {node.name}": answer for path, answer in answers.items()}


def ask_as_stranger(node):
    """The node answers requests in their order, and closes the connection at the last one."""
    peer = HostilePeer(node)
    peer.send("get_headers", locator=[peer.network])
    peer.send("get_old_blocks", first=0, end=height, **{"from": 0})
    peer.send("get_snapshot", start=0, **{"from": 0})
    peer.send("get_private", ids=value_ids, reader=bytes(32), route=0)
    peer.send("get", ids=[bytes.fromhex(transaction) for transaction in transactions])
    peer.send("not_a_message")
    peer.wait_closed(300)
    return repr(list(peer.messages.queue)).encode()


def open_store(node):
    """Returns all that the operator can decrypt in `private.log`, including deposits for this node."""
    keys = decrypt_key_file((node.home / "private.jwe").read_text(), ENV["JOTCHAIN_PASSPHRASE"])
    text = json.dumps(decrypt_private_log((node.home / "private.log").read_bytes(), keys))
    key = X25519PrivateKey.from_private_bytes(next(from_base64url(jwk["d"]) for jwk in keys["keys"] if "d" in jwk))
    for deposit in re.findall(r"[\w-]+(?:\.[\w-]+){4}", text):
        try:
            text += decrypt_deposit(deposit, key)
        except (InvalidTag, InvalidUnwrap):
            continue
    return text.encode()


def markers_in(sources):
    return {marker for marker, _ in find_leaks(MARKERS, sources)}


outsider = {f"gossip of {node.name}": ask_as_stranger(node) for node in laboratories}
mirror = mirror_with_aria2(alpha, FOLDER / "mirror", encrypted_files(alpha))
assert len(mirror) >= 2
outsider |= {path.name: path.read_bytes() for path in mirror}
seen = {}
for one in laboratories:
    outsider |= ask_every_endpoint(one, None)
    seen[one] = {f"operator: {path}": answer for path, answer in ask_every_endpoint(one, one.api_key()).items()}
    for node in laboratories:
        seen[one] |= ask_every_endpoint(node, one.clerk.log_in(node))
        seen[one][f"gossip of {node.name}"] = b" ".join(node.ask_as_peer(one.clerk, value_ids))
swarm_ports = {node.port for node in laboratories}
streams = capture.stop()
outsider["packets"] = b"".join(text for ports, text in streams.items() if swarm_ports & set(ports))
assert b"BitTorrent protocol" in outsider["packets"]
# This test reads the API without TLS, which only loopback allows.  That is a leak, and the search must find it.
assert markers_in({str(ports): text for ports, text in streams.items()}) == set(MARKERS)
assert markers_in(outsider) == {"in block 0"}, find_leaks(MARKERS, outsider)

for one in laboratories:
    expected = {*PUBLIC, f"private {one.name}", "in block 0", *(["given to beta"] if one is not alpha else [])}
    assert markers_in(seen[one]) == expected, (one.name, find_leaks(PRIVATE | PLANTED, seen[one]))
    one.kill(signal.SIGTERM)
    database.sql(f"CREATE DATABASE {one.name}")
    url = database.url_of(one.name)
    start_replicate(one, url, "--private", "--alone")
    wait_for("the values", lambda url=url: database.sql("SELECT to_regclass('jotchain_private.record_values')", url)
             and database.sql("SELECT count(*) FROM jotchain_private.record_values", url) != "0")
    one.kill(signal.SIGTERM)
    dump = subprocess.run([BIN / "pg_dump", url], capture_output=True, check=True).stdout
    paths = [*one.home.rglob("*"), FOLDER / f"{one.name}.log"]
    disk = {str(path): path.read_bytes() for path in paths if path.is_file()}
    assert markers_in(disk) == {*PUBLIC, "in block 0"}, find_leaks(MARKERS, disk)
    for source, text in ("PostgreSQL", dump), ("private.log", open_store(one)):
        private = markers_in({source: text}) - {*PUBLIC, "in block 0"}
        assert private == expected - {*PUBLIC, "in block 0"}, (one.name, source, private)
