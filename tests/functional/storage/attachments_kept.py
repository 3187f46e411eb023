"""Nodes take, copy, repair, erase and back up attached files, whatever else the records name."""
# Threat: private-file
import contextlib
import hashlib
import http.client
import json
import random
import shutil
import socket
import urllib.request

from attached import (attach, download, operator, register_papers, request_file, send_file, stored_path, upload,
                      wait_for_files)
from harness import FOLDER, Node, course, fetch, read_files, wait_for
from signin import Wallet, call

MIB = 1 << 20
SECRET = b"The diagnosis of Zoe Example"
office, mirror, branch, reader = (Node(name) for name in ("office", "mirror", "branch", "reader"))
carol = Wallet("carol")
branch.cli("wallet", "import", carol.file)
office.create_network("files", "--private-keep-seconds", 0, *mirror.new_wallet("registrar"),
                      *carol.registration("registrar"))
office.start("--alone", "--file-quota", 20, "--api-rate", 0, "--log-level", "trace")
register_papers(office)
consent = carol.wallet_token(aud=office.network, name="first_manager.beta", sub="first_manager.beta")
office.cli("submit", json.dumps({"action": "organisation.create", "id": "beta", "name": "Beta", "roles": [],
                                 "token": consent}))


def code_of(answer: tuple[int, bytes]) -> tuple[int, str]:
    return answer[0], json.loads(answer[1])["code"]


def begin_upload(size: int) -> socket.socket:
    connection = socket.create_connection(("127.0.0.1", int(office.api.rpartition(":")[2])), timeout=300)
    connection.sendall(f"POST /v1/files HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer {office.api_key()}\r\n"
                       f"Content-Type: application/octet-stream\r\nContent-Length: {size}\r\n"
                       "Expect: 100-continue\r\n\r\n".encode())
    return connection


# The node refuses a file before its transfer, and an interrupted upload leaves nothing.
for size, status in (20 * MIB, 200), (20 * MIB + 1, 507), (0, 400), (2 ** 31 + 1, 413):
    assert call(office, f"/v1/files?size={size}", office.api_key())[0] == status, size
with begin_upload(21 * MIB) as refused:
    assert refused.recv(12) == b"HTTP/1.1 507"
for query in "name=", "name=a%0Ab", "name=%FF", "type=text", "type=Text/HTML", "private=yes":
    assert send_file(office, b"a", query)[0] == 400, query
with contextlib.ExitStack() as stack:
    for _ in range(4):
        begun = stack.enter_context(begin_upload(4 * MIB))
        assert begun.recv(12) == b"HTTP/1.1 100"
        begun.sendall(bytes(MIB))
    assert send_file(office, b"a")[0] == 429
    assert len(list((office.home / "attachments/incoming").iterdir())) == 4
wait_for("the parts to be deleted", lambda: not list((office.home / "attachments/incoming").iterdir()))
wait_for("the room", lambda: call(office, f"/v1/files?size={20 * MIB}", office.api_key())[0] == 200)

# In a network of one node, a file is only there, and that needs no attention.
contents = [b"<script>alert(1)</script>", *(random.Random(size).randbytes(size) for size in (20_000, 5 * MIB))]
page, small, large = values = [upload(office, content, name="Zoë +1.html", type="text/html") for content in contents]
assert page == {"@file": hashlib.sha256(contents[0]).hexdigest(), "sha256": page["@file"], "size": len(contents[0]),
                "name": "Zoë +1.html", "type": "text/html"}
report = upload(office, SECRET * 3_000, private=1, name="diagnosis.pdf")
assert code_of(fetch(f"{office.api}/v1/files/{page['@file']}")) == (404, "file_unknown")
# These values name no file, a real root with a wrong size, and the two hashes below a real root.
halves = b"".join(hashlib.sha256(part).digest() for part in (contents[1][:16_384], contents[1][16_384:]))
twin = upload(office, halves)
assert twin["@file"] == small["@file"]
bogus = [{**page, "@file": f"{number:064}"} for number in range(20)] + [{**page, "@file": "x" * 64}]
attach(office, "bogus", scans=[*bogus, *({**large, "size": size} for size in range(1, 11)), twin])
transaction = f"/v1/transactions/{attach(office, 'first', scans=values, report=report)}"
wait_for_files(office, stored=5, only_here=5, unclaimed=0, missing=30)
assert office.get(transaction)["files"] == office.get(transaction)["private"] == "only_here"
assert "5 only on this node" in office.cli("status")
with urllib.request.urlopen(f"{office.api}/v1/files/{page['@file']}") as response:
    assert response.headers["Content-Type"] == "application/octet-stream"
    assert response.headers["Content-Disposition"] == "attachment"
    assert response.headers["Content-Security-Policy"].startswith("sandbox;")
assert download(office, report) == SECRET * 3_000
assert code_of(request_file(office, {**report, "secret": {"key": "A" * 43}})) == (403, "file_key_wrong")

# A second node fetches all files, also after it has lost its disk.  Then the torrents are unloaded.
mirror.start("--member", link=office.magnet, mine=False)
wait_for_files(office, only_here=0, torrents=0)
assert office.get(transaction)["files"] == "saved"
assert [stored_path(mirror, value).read_bytes() for value in values] == contents
assert download(mirror, twin) == halves
mirror.kill()
shutil.rmtree(mirror.home / "attachments")
mirror.start("--member", "--file-quota", 1, mine=False)
wait_for_files(mirror, stored=4)
wait_for_files(office, only_here=1)
wait_for("the advice", lambda: "Raise --file-quota" in str(mirror.status()["advice"]))
mirror.kill()
mirror.start("--member", mine=False)
wait_for_files(office, only_here=0)
status = office.get(f"/v1/files/{large['@file']}/status")
assert (status["stored"], status["copies"], status["saved"]) == (True, 1, True), status

# Damage is found when a file is read, and repaired.
for value, content in (small, contents[1]), (large, contents[2]), (report, SECRET * 3_000):
    intact = stored_path(office, value).read_bytes()
    stored_path(office, value).write_bytes(intact[:-1] + bytes([intact[-1] ^ 1]))
    with contextlib.suppress(http.client.IncompleteRead):
        assert code_of(request_file(office, value)) == (503, "file_fetching")
    wait_for("the repair", lambda value=value: any(
        event["event"] == "file_repaired" and value["@file"] in event["text"] for event in office.events()))
    assert download(office, value) == content

# Other nodes fetch on demand, and evict their cache.  One without a wallet takes no uploads.
branch.start("--member", "--keep-files", "organisation", "--file-quota", 6, link=office.magnet, mine=False)
reader.start(link=office.magnet, mine=False)
for node in branch, reader:
    wait_for("the record", lambda node=node: call(node, "/v1/state/papers/first")[0] == 200)
    assert download(node, large) == contents[2]
    wait_for_files(node, stored=1, cached=1, missing=0)
assert send_file(reader, b"a")[0] == 403
reader.kill()
own = upload(branch, bytes(2 * MIB))
assert not stored_path(branch, large).exists()
attach(office, "second", scans=[own])
assert download(office, own) == bytes(2 * MIB)
branch.kill()

# A restored node has the files without any peer, and its scrub finds what nobody reads.
mirror.kill()
mirror.cli("backup", FOLDER / "backup")
restored = Node("restored")
restored.cli("restore", FOLDER / "backup", "--old-node-is-gone")
(restored.home / "peers.json").unlink(missing_ok=True)
stored_path(restored, page).write_bytes(bytes(page["size"]))
restored.start("--member", mine=False)
wait_for_files(restored, damaged=1)
assert download(restored, large) == contents[2]
assert "Attached files that are damaged: 1." in str(restored.status()["advice"])
restored.kill()
assert page["@file"] in restored.cli("backup", FOLDER / "incomplete", code=1)
stored_path(mirror, page).write_bytes(bytes(page["size"]))
assert "lacks a good copy" in mirror.cli("backup", FOLDER / "damaged", code=1)
mirror.cli("backup", FOLDER / "small", "--without-files")
Node("without_files").cli("restore", FOLDER / "small", "--old-node-is-gone")
assert not (FOLDER / "without_files/attachments").exists()

# Deleting the record erases its private file everywhere, and keeps the public ones.  An unused upload expires.
office.kill()
office.start("--alone", "--file-expiry", 1, "--api-rate", 0, port=office.port)
mirror.start("--member", mine=False)
unused = upload(office, b"never submitted")
office.cli("submit", json.dumps({"action": "delete_paper", "id": "first"}))
for node in office, mirror:
    wait_for("the erasure", lambda node=node: request_file(node, report)[0] == 410)
    assert not stored_path(node, report).exists()
courses = iter(range(1_000))
wait_for("the expiry", lambda: office.cli("submit", course(next(courses))) and not stored_path(office, unused).exists())
assert code_of(request_file(office, unused)) == (404, "file_unknown")
assert download(office, small) == contents[1]
assert b"jotchain_attachments 5\n" in wait_for("the metrics", lambda: office.status()["attachments"]["stored"] == 5
                                               and fetch(office.api + "/metrics", headers=operator(office))[1])

markers = [SECRET, b"diagnosis.pdf", *(report["secret"][name].encode() for name in ("key", "sha256"))]
for path, content in read_files(FOLDER).items():
    assert not any(marker in content for marker in markers), path
