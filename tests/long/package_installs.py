"""The .deb can be installed on a minimal Debian, with only the packages that apt adds.  The installed program runs its
demo, creates a network and adds a transaction to a block.  After `apt purge`, only the data directory remains.

The test needs root, debootstrap, and a mirror of this machine's release of Debian in its package sources.  Otherwise it
is skipped (exit code 77).  It keeps the minimal system as build/package/RELEASE.tar."""
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import time

from releases.packages import find_new_package
from releases.systems import RELEASE, WORK, list_package_sources, require_debootstrap, unpack_minimal_system

CHROOT = WORK / "root"
# The test has its own mounts and processes.  The kernel removes them when it ends.
OWN_NAMESPACES = ["unshare", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]
STUDENT = '{"action":"register_student","student":{"id":"S001","name":"Zoë","department":"CS"}}'


def skip(why):
    print("skipped:", why)
    sys.exit(77)


def run(*command, code=0, **options):
    result = subprocess.run([*map(str, command)], capture_output=True, text=True, timeout=600, **options)
    assert result.returncode == code, \
        f"{command}: exit {result.returncode}, not {code}\n{result.stdout}{result.stderr}"
    return result.stdout


def wait_for(condition, log):
    """Waits until the condition is true, and returns its value.  The limit is for a busy machine."""
    until = time.monotonic() + 600
    while not (value := condition()):
        assert time.monotonic() < until, log.read_text()
        time.sleep(0.1)
    return value


def inside(*command):
    environment = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "HOME": "/root", "LC_ALL": "C.UTF-8",
                   "DEBIAN_FRONTEND": "noninteractive", "JOTCHAIN_PASSPHRASE": "a passphrase for tests"}
    environment |= {k: v for k, v in os.environ.items() if k.lower().endswith("_proxy")}
    return ["chroot", str(CHROOT), "env", "-i", *(f"{k}={v}" for k, v in environment.items()),
            *map(str, command)]


def jotchain(*arguments, code=0):
    return run(*inside("jotchain", *arguments), code=code).strip()


def create_minimal_system(archives):
    if CHROOT.exists():  # from a run that was killed
        shutil.rmtree(CHROOT)
    unpack_minimal_system(RELEASE, CHROOT)
    (CHROOT / "etc/apt/sources.list").write_text(
        "".join(f"deb {site} {suite} main\n" for site, suite in archives))
    for name in ("resolv.conf", "hosts"):
        shutil.copy(pathlib.Path("/etc", name), CHROOT / "etc" / name)
    run("mount", "-t", "proc", "proc", CHROOT / "proc")


def files():
    """All files of the system, except caches, logs and the data of apt and dpkg."""
    ignored = ("proc/", "dev/", "root/", "tmp/", "var/cache/", "var/log/", "var/lib/apt/",
               "var/lib/dpkg/", "etc/ld.so.cache")
    found = set()
    for folder, folders, names in os.walk(CHROOT):
        at = os.path.relpath(folder, CHROOT)
        found |= {os.path.normpath(os.path.join(at, name)) for name in names + folders}
    return {path for path in found if not path.startswith(ignored)}


class Node:
    def __init__(self, name, *arguments):
        self.log = WORK / f"{name}.log"
        with open(self.log, "w") as out:
            command = inside("jotchain", *arguments, "--port", -1, "--json")
            self.process = subprocess.Popen(command, stdout=out, stderr=out)
        self.magnet = wait_for(self.ready_event, self.log)["magnet"]

    def ready_event(self):
        assert self.process.poll() is None, self.log.read_text()
        lines = self.log.read_text().split("\n")[:-1]  # the last one may be incomplete
        events = (json.loads(line) for line in lines if line.startswith("{"))
        return next((event for event in events if event["event"] == "ready"), None)

    def stop(self):
        self.process.send_signal(signal.SIGTERM)
        code = self.process.wait(30)
        assert code == 0, f"SIGTERM: exit {code}\n{self.log.read_text()}"


def check_settings():
    settings = json.loads(jotchain("config", "check", "--home", "/var/lib/jotchain", "--json"))
    assert settings["file"] == "/etc/jotchain/jotchain.toml" and settings["settings"]["api_port"]["value"] == 8001
    assert settings["file"] in run(*inside("dpkg-query", "-W", "-f", "${Conffiles}", "jotchain"))


def check_network():
    jotchain("wallet", "new", "--no-recovery-sheet")
    jotchain("network", "create", "--name", "minimal", "--difficulty", 256,
             "--template", "faculty", "--open", "--single-admin")
    founder = Node("founder", "node", "--mine", "--alone")
    transaction = json.loads(jotchain("submit", STUDENT, "--json"))
    assert transaction["receipt"]["events"][0]["text"] == "Registered student", transaction
    block = json.loads(jotchain("block", transaction["height"]))
    student = block["entries"][-1]["payload"]["actions"][0]["student"]
    assert student["id"] == "S001" and list(student["name"][0]) == ["..."], block
    wait_for(lambda: "Zoë" in jotchain("state", "students", "S001"), founder.log)
    reader = Node("reader", "join", founder.magnet, "--home", "/root/reader")
    wait_for(lambda: '"students":1' in jotchain("state", "--home", "/root/reader"), reader.log)
    shown = jotchain("status")
    assert "network" in shown and "mining" in shown, shown
    reader.stop()
    founder.stop()


def main(deb):
    before = files()
    run(*inside("apt-get", "update"))
    shutil.copy(deb, CHROOT / "tmp")
    run(*inside("apt-get", "install", "-y", "--no-install-recommends", f"/tmp/{deb.name}"))
    check_settings()
    check_network()
    run("unshare", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh",  # The demo uses the default ports.
        *inside("env", "--chdir=/tmp", "jotchain", "demo", "--difficulty", 1_000_000))
    # Without these options, apt keeps a library that the minimal system only recommends or suggests.
    options = (f"-oAPT::AutoRemove::{kind}Important=false" for kind in ("Recommends", "Suggests"))
    run(*inside("apt-get", "purge", "-y", "--auto-remove", *options, "jotchain"))
    remaining = files() - before
    assert not remaining, sorted(remaining)
    assert (CHROOT / "root/.jotchain/wallet.jwe").exists(), "apt must not delete the wallet"


require_debootstrap()
if "--in-namespaces" not in sys.argv:
    if subprocess.run([*OWN_NAMESPACES, "true"]).returncode:
        skip("this machine does not allow new namespaces")
    os.execvp("unshare", [*OWN_NAMESPACES, "/usr/bin/python3", __file__, "--in-namespaces"])
package = find_new_package()
try:
    create_minimal_system(list_package_sources())
    main(package)
finally:
    subprocess.run(["umount", CHROOT / "proc"], stderr=subprocess.DEVNULL)
    shutil.rmtree(CHROOT, ignore_errors=True)
