"""One server sends its changes to the place of its backups, and is then healthy."""
import json
import os
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, TESTS, read_files, wait_for
from lone_server import LoneServer
from restic_keys import run_restic

server = LoneServer("office", TESTS.parent / "scripts/bad_days/owned_writes.jot", "writer,reads_notes")
server.speed_up_restic()
node = server.node


def write_note(key: str) -> str:
    """Returns the path of the final transaction."""
    client = server.sign_in()
    (FOLDER / "scan").write_text(f"the scan of {key}")
    scan = client.upload(FOLDER / "scan", action="write_scan", argument="scan")
    return "/v1/transactions/" + client.submit_and_follow(
        {"action": "write_scan", "id": key, "text": "a secret", "scan": scan})["id"]


def wait_for_copies(transaction: str, state: str) -> None:
    wait_for(state, lambda: [node.get(transaction).get(name) for name in ("private", "files")] == [state] * 2, 60)


def submit_text(key: str) -> dict[str, str]:
    return server.sign_in().submit({"action": "write_note", "id": key, "text": "a secret"})


def restore(home: str) -> tuple[int, str]:
    """Returns the height and the warnings."""
    result = subprocess.run([JOTCHAIN, "restore", server.place, "--home", FOLDER / home, "--old-node-is-gone", "--json",
                             "--code-file", server.code], env=ENV, capture_output=True, text=True)
    assert result.returncode == 0, result
    return json.loads(result.stdout)["height"], result.stderr


assert "Only this node" in submit_text("unprotected")["warning"]
first = write_note("first")
wait_for("the warning", lambda: node.status().get("organisation_copies") == "once")
advice = node.cli("status", code=1)
assert "only once" in advice and node.status()["survival"]["next"]["step"] == "invite", advice
node.cli("backups", "run")
wait_for_copies(first, "saved")
assert "organisation invite" not in node.cli("status") and node.status()["survival"]["backed_up"]
daily_packs = read_files(server.place / "data")

# restic waits for a pipe as for a share that hangs.  That delays no write, and the node still ends.
key_file, = (server.place / "keys").iterdir()
key = key_file.read_bytes()
key_file.unlink()
os.mkfifo(key_file)
assert "warning" not in submit_text("protected")
second = write_note("second")
wait_for("restic", server.is_sending, 60)
wait_for_copies(write_note("third"), "only_here")
assert "have not reached the backups" in subprocess.run([JOTCHAIN, "stop", "--home", node.home], env=ENV, check=True,
                                                        capture_output=True, text=True).stderr
assert node.process.wait() == 0

key_file.unlink()
server.start()
wait_for("the problem", lambda: node.status()["backups"].get("problem") == "behind")
assert "have not reached" in node.cli("status", code=1)
wait_for_copies(first, "saved")
node.kill()

key_file.write_bytes(key)
server.start()
wait_for_copies(second, "saved")
node.cli("status")
sent = server.read_sent_height()
assert not any(word in content for content in read_files(server.place).values() for word in (b"eyJhbGc", b"blocks.log"))

node.cli("backups", "set", "--off")
wait_for_copies(first, "only_here")
node.kill()

pack = max(read_files(server.place / "data").keys() - daily_packs.keys(), key=os.path.getsize)
pack.chmod(0o600)
intact = pack.read_bytes()
pack.write_bytes(bytes(16) + intact[16:])
height, warnings = restore("damaged")
assert "missing or damaged" in warnings and height < sent, warnings
pack.write_bytes(intact)

# Release 0.5.0 could store the beginning of a daily backup that was killed.
password = json.loads((node.home / "backup.key").read_text())["password"]
daily, = json.loads(run_restic(server.place, password, "snapshots", "--json", "--tag", "jotchain"))
stream = run_restic(server.place, password, "dump", daily["id"], "/jotchain.backup")
run_restic(server.place, password, "backup", "--stdin", "--stdin-filename", "jotchain.backup", "--tag",
           ",".join(daily["tags"]).replace("number=1,", "number=2,"), stdin=stream[:-100])
height, warnings = restore("interrupted")
assert "missing or damaged" not in warnings and height >= sent, warnings
