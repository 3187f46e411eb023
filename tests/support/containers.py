"""Runs the image of scripts/image with bubblewrap, as a container engine would: as its user, with a read-only root, and
as the first process of its own namespace.  Import this module first, because it moves the test into namespaces."""
import atexit
import json
import os
import pathlib
import signal
import subprocess

from netns.namespaces import Host, Switch, isolate, run as run_words
from releases.packages import ROOT, run, skip

if os.geteuid() != 0:
    skip("only root can run a program as the user of the image")
isolate()

from harness import FOLDER, read_events, wait_for  # noqa: E402

ARCHIVE, LAYOUT = ROOT / "build/jotchain-image.tar", ROOT / "build/image"  # the test package_built writes them
CONFIG = json.loads(run("skopeo", "inspect", "--config", f"oci:{LAYOUT}:latest"))["config"]
FOLDER.chmod(0o711)
run("umoci", "raw", "unpack", "--image", f"{LAYOUT}:latest", ROOT_FOLDER := FOLDER / "image")
NETWORK = Switch("192.168.7.0/24")
HOSTS = FOLDER / "hosts"
HOSTS.write_text("127.0.0.1 localhost\n")
(ROOT_FOLDER / "etc/hosts").touch()
run_words(f"mount --bind {HOSTS} /etc/hosts")


def create_host(name):
    host = Host(NETWORK)
    with HOSTS.open("a") as file:
        print(host.line.address, name, file=file)
    return host


def create_volume(name, target="/data"):
    """A new volume has the owner of its place in the image."""
    volume, place = FOLDER / f"volume_{name}", ROOT_FOLDER / target.lstrip("/")
    if not volume.exists():
        volume.mkdir()
        if place.exists():
            os.chown(volume, place.stat().st_uid, place.stat().st_gid)
    return volume


class Container:
    """`mounts` has the path on this machine for each path in the container."""

    def __init__(self, name, environment, mounts=None, user=CONFIG["User"]):
        self.name, self.host, self.log = name, create_host(name), FOLDER / f"{name}.log"
        self.environment = dict(item.split("=", 1) for item in CONFIG["Env"]) | environment
        self.mounts = mounts or {"/data": create_volume(name)}
        self.user, self.group = map(int, user.split(":"))

    def open(self, command, **options):
        for target, source in self.mounts.items():
            place = ROOT_FOLDER / target.lstrip("/")
            place.parent.mkdir(parents=True, exist_ok=True)
            place.mkdir(exist_ok=True) if source.is_dir() else place.touch()
        with self.host.entered():
            return subprocess.Popen(
                ["/usr/bin/bwrap", "--ro-bind", ROOT_FOLDER, "/", "--ro-bind", HOSTS, "/etc/hosts", "--dev", "/dev",
                 *(word for target, source in self.mounts.items() for word in ("--bind", source, target)),
                 "--unshare-pid", "--as-pid-1", "--proc", "/proc", "--unshare-uts", "--hostname", self.name,
                 "--die-with-parent", "--chdir", CONFIG["WorkingDir"], *map(str, command)],
                env=self.environment, user=self.user, group=self.group, extra_groups=[], cwd="/",
                stdin=subprocess.DEVNULL, **options)

    def run(self, *command, code=0):
        """Runs a further process with the volumes and the network of the container."""
        process = self.open(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        output, errors = process.communicate(timeout=600)
        assert process.returncode == code, (command, process.returncode, output, errors)
        return (errors if code else output).strip()

    def start(self, *arguments):
        with self.log.open("w") as log:
            self.process = self.open([*CONFIG["Entrypoint"], *arguments, "--json"], stdout=log, stderr=log)
        atexit.register(self.process.kill)

    def wait_for(self, name):
        def find():
            assert self.process.poll() is None, self.log.read_text()
            return next((event for event in read_events(self.log) if event["event"] == name), None)
        return wait_for(f"the event {name} of {self.name}", find)

    def stop(self):
        pid = self.process.pid
        os.kill(int(pathlib.Path(f"/proc/{pid}/task/{pid}/children").read_text()), signal.SIGTERM)
        assert self.process.wait(120) == 0, self.log.read_text()
