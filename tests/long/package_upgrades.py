"""dpkg upgrades the package of the last release while two of its nodes run.  The nodes restart one after the other.
They keep their blocks, wallets, private values and votes, and old and new nodes work together.

package_upgrades.py /usr/bin/jotchain

dpkg changes only overlays of /etc, /usr and /var in a private mount namespace.
The test needs root, and the old commit in the history.  Otherwise it is skipped (exit code 77)."""
import os
import pathlib
import re
import signal
import subprocess
import sys

from archives import LAST_RELEASE
from releases.packages import ROOT, build_old_package, find_new_package, run, skip

OWN_MOUNTS = ["unshare", "--mount", "--propagation", "private"]


def mount_overlays():
    """An empty /run hides the systemd of this machine from the scripts of the package."""
    run("mount", "-t", "tmpfs", "tmpfs", "/run")
    for name in "etc", "usr", "var":
        upper, work = pathlib.Path(f"/run/{name}.upper"), pathlib.Path(f"/run/{name}.work")
        upper.mkdir()
        work.mkdir()
        options = f"lowerdir=/{name},upperdir={upper},workdir={work}"
        if subprocess.run(["mount", "-t", "overlay", "overlay", "-o", options, f"/{name}"]).returncode:
            skip("this machine does not allow overlays")


def install(package):
    run("dpkg", "--no-triggers", "--path-include=/usr/share/*", "--install", package)
    assert run("dpkg-query", "-W", "-f", "${db:Status-Status}", "jotchain") in ("installed", "triggers-awaited")
    assert not run("dpkg", "--verify", "jotchain")


def check_upgrade(old, new):
    install(old)
    import harness
    from harness import FOLDER, Node, student, wait_for, wait_until_idle
    harness.check_answer = lambda *_: None  # each version has its own OpenAPI document

    def register(node, number):
        assert "final after" in node.cli("submit", "--final", student(number, f"Student {number}"))

    def restart(node):
        """Stops the node as systemd does.  It must save its state again, and repair nothing."""
        head = wait_until_idle(nodes)
        saved = wait_for("a saved state", lambda: node.status()["storage"]["saved"])
        node.kill(signal.SIGTERM)
        assert node.process.returncode == 0
        offset = os.path.getsize(node.log.name)
        node.start(port=node.port)
        wait_for("the saved state", lambda: node.status()["storage"]["saved"] >= saved)
        assert node.status()["storage"]["repairs"] == 0
        assert node.get(f"/v1/blocks/{head['height']}")["id"] == head["head"]
        assert not [event for event in node.events(offset) if event["event"] == "damaged"]
        harness.wait_for_peers(*nodes)

    second = Node("second")
    first, = harness.create_network("upgrade", 1, "--interval", 1, *second.new_wallet("miner,registrar,reads_students"),
                                    template="faculty", closed=True)
    nodes = [first.start(), second.start(link=first.magnet)]
    harness.wait_for_peers(*nodes)
    register(first, 1)
    keys = {path: path.read_bytes() for path in FOLDER.glob("*/*.jwe")}
    old_program = pathlib.Path(harness.JOTCHAIN).read_bytes()
    old_version = re.search(r"\d+\.\d+\.\d+", harness.jotchain("--version"))[0]

    install(new)
    assert pathlib.Path(harness.JOTCHAIN).read_bytes() != old_program
    for document in (ROOT / "docs").rglob("*.md"):
        assert ("/usr/share/doc/jotchain" / document.relative_to(ROOT / "docs")).exists(), document
    old_files = FOLDER / "format_0"
    old_files.mkdir()
    run("tar", "-xf", ROOT / "tests/released/48123db/files.tar.xz", "-C", old_files)
    run("jotchain-migrate", "create", old_files / "ordinary", old_files / "new", env=harness.ENV | {
        "JOTCHAIN_PASSPHRASE": "short"})
    for number, node in enumerate(nodes, 2):
        assert os.readlink(f"/proc/{node.process.pid}/exe").endswith("(deleted)"), "the old program still runs"
        shown = subprocess.run([harness.JOTCHAIN, "status", "--home", node.home], capture_output=True, text=True)
        assert f"jotchain {old_version}" in shown.stdout, shown
        restart(node)
        assert (node.home / "format_version").read_text() == "2\n"
        register(node, number)  # `first` is the only witness, so its votes.json has survived
    wait_until_idle(nodes)
    for node in nodes:
        wait_for("all names", lambda: all(f"Student {n}" in node.cli("state", "students") for n in (1, 2, 3)))
    assert sorted(path.name for path in keys) == sorted(2 * ["private.jwe", "wallet.jwe", "wallet.recovery.jwe"]), keys
    assert all(path.read_bytes() == content for path, content in keys.items())

    first.kill(signal.SIGTERM)
    install(old)  # it has the same data format
    register(first.start(port=first.port), 4)
    assert "Student 3" in first.cli("state", "students")


if os.geteuid() != 0 or subprocess.run([*OWN_MOUNTS, "true"]).returncode:
    skip("root and a mount namespace are needed")
if "--in-namespace" not in sys.argv:
    packages = build_old_package(LAST_RELEASE), find_new_package()
    sys.exit(subprocess.call([*OWN_MOUNTS, sys.executable, __file__, sys.argv[1], "--in-namespace", *packages]))
mount_overlays()
check_upgrade(*sys.argv[3:])
