"""record_states.py PROGRAM SOURCES RELEASE: adds data directories in less usual states to the folder of record.py.

    home         The witness of an open network, with a self-signed certificate.  It was killed.
    snapshot     It has joined with a pinned block and from a snapshot, and still lacks older blocks.
    full         It has joined with --full, and lacks the same blocks.
    gap          It has lost a segment and its state, and waits for these blocks.
    dropped      A copy of `home` that has added a note while its clock was two days ahead, and has given that up.
    interrupted  `wallet passwd` was killed in it.  The file `new_passphrase` has the passphrase that it should get.
    notary       A private register with its own passphrase.  letter.proof is its proof of letter.txt."""
import pathlib
import re
import shutil
import signal
import subprocess
import sys

from harness import ENV, FOLDER, JOTCHAIN, Node, clock_ahead, preloading, use_private_network, wait_until_idle
from histories import HIDDEN, events_named, wait_for_status
from releases.recorded import begin_recording
from releases.register import pack_register


def write_blocks(node: Node) -> None:
    """Goes on until the node offers a snapshot that is later than the segment HIDDEN."""
    node.create_network("Campus", "--interval", 1, "--segment-blocks", 4, key="founder", template="notes.jot")
    node.start("--alone", "--base-changes", 1)
    while not any(event["height"] > 12 for event in events_named(node, "snapshot_shared")):
        node.cli("submit", "--final", "create_note", "text=A note")
    wait_until_idle([node])
    node.kill(signal.SIGTERM)


def join_without_segment(source: Node) -> None:
    (source.home / HIDDEN).rename("segment")
    source.start("--alone", mine=False)
    link = source.get("/v1/network")["magnet"]
    snapshot, full = Node("out/snapshot").start(link=link, mine=False), Node("out/full")
    wait_for_status(snapshot, "the gap", lambda status: status["head"] == source.status()["head"]
                    and status.get("history", {}).get("state") == "waits_for_peer")
    full.start("--full", link=link, mine=False)
    shutil.copytree(source.home, "gap", ignore=shutil.ignore_patterns("*.jwe", "state", "votes.json", "read_model.*"))
    for node in snapshot, full, source:
        node.kill(signal.SIGTERM)
    pathlib.Path("segment").rename(source.home / HIDDEN)
    Node("out/gap").start("--alone", mine=False).kill(signal.SIGTERM)


def drop_future(source: Node) -> None:
    shutil.copytree(source.home, "dropped")
    node = Node("out/dropped")
    node.env = clock_ahead(2 * 86_400)
    node.start("--alone").cli("submit", "--final", "create_note", "text=From the future")
    node.env = ENV
    node.kill(signal.SIGTERM)
    node.cli("chain", "drop-future", "--yes")


def interrupt_passwd(source: Node) -> None:
    shutil.copytree(source.home, "interrupted", ignore=lambda _, names: [one for one in names if ".jwe" not in one])
    pathlib.Path("new_passphrase").write_text("the new passphrase\n")
    subprocess.run([JOTCHAIN, "wallet", "passwd", "--home", "interrupted", "--new-passphrase-file", "new_passphrase",
                    "--recovery-sheet", FOLDER / "sheet"],
                   env=ENV | preloading("die_at_sync") | {"DIE_AT_FSYNC": "2"}, check=False, capture_output=True)
    assert pathlib.Path("interrupted/keys.journal").exists()


def notarise() -> str:
    """Returns the id of the register's network."""
    notary = Node("out/notary")
    notary.env = {name: value for name, value in ENV.items() if name != "JOTCHAIN_PASSPHRASE"}
    pathlib.Path("letter.txt").write_text("Dear reader\n")
    said = notary.cli("notarise", "--new-register", "Ada Example", "letter.txt", "--out", "letter.proof")
    (notary.home / "last_run.log").unlink()  # it has paths, and no later release reads it
    return re.findall(r"--network (\w+)", said)[0]


use_private_network()  # the certificate names the addresses of the machine
witness = begin_recording()
pathlib.Path("notes.jot").write_text(
    "contract notes version 1;\ncollection notes { key no: number; text: string(1..40); create by admin; }\n")
write_blocks(witness)
join_without_segment(witness)
facts = {"head": witness.start("--alone", mine=False).head(), "notes": witness.records("notes")}
witness.kill(signal.SIGTERM)
drop_future(witness)
witness.start("--alone", "--api", "0.0.0.0", mine=False).kill()
interrupt_passwd(witness)
pack_register(sys.argv[3], "states", facts | {"notary": notarise()})
