"""Boots machines with a real systemd, on which `jotchain setup --domain` can run.  Import this module first, because it
moves the test into namespaces.

    server = Machine("ledger.example.org")
    link = server.set_up("--backup-to", "/mnt/backups")    # or: server.set_up(program=server.unpack(ARCHIVE))
    status, body = fetch_https("https://ledger.example.org/")

Each machine is a container of systemd-nspawn with a root directory of its own, and a read-only view of this machine's
/usr.  It has an address in a network that only the test can reach.  Pebble gives it a certificate, which all machines
trust.  Chromium trusts it with CHROMIUM_FLAG.  /mnt is a disk that all machines share."""
import atexit
import base64
import contextlib
import hashlib
import json
import os
import pathlib
import re
import shutil
import signal
import ssl
import subprocess
import urllib.error
import urllib.request
import uuid

from netns.namespaces import Host, Switch, isolate, run, skip_without
from releases.packages import skip

if os.geteuid() != 0 or not shutil.which("systemd-nspawn"):
    skip("it needs root and systemd-nspawn")
isolate()

from harness import FOLDER, JOTCHAIN, wait_for  # noqa: E402

HOME = "/var/lib/jotchain"
NETWORK = Switch("203.0.113.0/24")
GATEWAY = str(next(NETWORK.free_addresses))
run(f"ip address add {GATEWAY}/24 dev {NETWORK.device}")
HOSTS, DISK, CGROUPS = FOLDER / "hosts", FOLDER / "disk", pathlib.Path("/sys/fs/cgroup")
HOSTS.write_text(f"127.0.0.1 localhost\n{GATEWAY} pebble\n")
DISK.mkdir()
with skip_without("cgroups"):
    run(f"mount --bind {HOSTS} /etc/hosts")
    run(f"mount -t tmpfs -o mode=755 disk {DISK}")
    atexit.register(run, f"umount --lazy {DISK}")
    run("mount -t tmpfs run /run")  # for the files of systemd-nspawn
    run("mount -t tmpfs cgroups /sys/fs/cgroup")
    run(f"mount -t cgroup2 cgroups {CGROUPS}")
    OWN_CGROUP = CGROUPS / pathlib.Path("/proc/self/cgroup").read_text().rpartition("0::/")[2].strip()
    (TEST_CGROUP := OWN_CGROUP / FOLDER.name).mkdir()
    atexit.register(lambda: [os.rmdir(folder) for folder, _, _ in os.walk(TEST_CGROUP, topdown=False)])


def start_pebble() -> tuple[str, str]:
    """Returns the root certificate and the intermediate one, with which it signs."""
    run(f"openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pebble -days 2 "
        f"-addext subjectAltName=DNS:pebble -keyout {FOLDER}/pebble.key -out {FOLDER}/pebble.crt")
    (FOLDER / "pebble.json").write_text(json.dumps({"pebble": {
        "listenAddress": f"{GATEWAY}:14000", "managementListenAddress": f"{GATEWAY}:15000", "httpPort": 80,
        "tlsPort": 443, "certificate": f"{FOLDER}/pebble.crt", "privateKey": f"{FOLDER}/pebble.key"}}))
    with open(FOLDER / "pebble.log", "w") as log:
        pebble = subprocess.Popen([shutil.which("pebble") or "pebble", "-config", FOLDER / "pebble.json"], stdout=log,
                                  stderr=log, env={"PEBBLE_VA_NOSLEEP": "1", "PEBBLE_WFE_NONCEREJECT": "0"})
    atexit.register(pebble.kill)

    def download(kind: str) -> str:
        with contextlib.suppress(OSError):
            return str(open_https(FOLDER / "pebble.crt").open(f"https://pebble:15000/{kind}/0").read().decode())
        return ""
    return wait_for("Pebble", lambda: download("roots")), download("intermediates")


def open_https(authority: pathlib.Path) -> urllib.request.OpenerDirector:
    handler = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=authority))
    return urllib.request.build_opener(urllib.request.ProxyHandler({}), handler)


def hash_public_key(certificate: str) -> str:
    key = "".join(run("openssl x509 -noout -pubkey", certificate).splitlines()[1:-1])
    return base64.b64encode(hashlib.sha256(base64.b64decode(key)).digest()).decode()


ROOT_CERTIFICATE = FOLDER / "root.crt"
root_text, intermediate_text = start_pebble()
ROOT_CERTIFICATE.write_text(root_text)
CHROMIUM_FLAG = f"--ignore-certificate-errors-spki-list={hash_public_key(intermediate_text)}"
PEBBLE_OPTIONS = "--acme", "https://pebble:14000/dir", "--acme-root", "/root/pebble.crt"


def fetch_https(url: str, body: bytes | None = None, headers: dict[str, str] | None = None,
                authority: pathlib.Path = ROOT_CERTIFICATE) -> tuple[int, bytes]:
    try:
        response = open_https(authority).open(urllib.request.Request(url, body, headers or {}), timeout=300)
    except urllib.error.HTTPError as error:
        response = error
    with response:
        return response.status, response.read()


class Machine:
    """`root` is its root directory, as the test sees it.  The program under test is /root/jotchain in it.
    With `system`, a tar file of releases.systems, it has that system's own /usr and systemd."""

    def __init__(self, domain: str, is_in_dns: bool = True, system: pathlib.Path | None = None) -> None:
        self.domain, self.host, self.system = domain, Host(NETWORK), system
        self.root = FOLDER / f"machine_{self.host.line.address}"
        self._create_root()
        if is_in_dns:
            self.add_to_dns()
        self.boot()
        atexit.register(self.power_off)

    def _create_root(self) -> None:
        for folder in ("usr", "local/bin", "opt", "mnt", "root", "var/log/journal", "etc/ssl/certs", "etc/default",
                       "etc/systemd/system"):
            (self.root / folder).mkdir(parents=True)
        files = {"etc/machine-id": uuid.uuid4().hex + "\n",  # without it, systemd would enable all units
                 "etc/nsswitch.conf": "passwd: files\ngroup: files\nhosts: files\n",  # a minimal system has no more
                 "etc/resolv.conf": "",
                 "etc/ssl/certs/ca-certificates.crt": root_text,
                 "root/pebble.crt": (FOLDER / "pebble.crt").read_text()}
        if self.system:
            subprocess.run(["tar", "-xpf", self.system, "-C", self.root], check=True)
            shutil.rmtree(self.root / "etc/systemd/system/timers.target.wants")  # such as that of apt
        else:
            for name in "bin", "sbin", "lib", "lib64":
                (self.root / name).symlink_to(f"usr/{name}")
            files |= {"etc/os-release": pathlib.Path("/etc/os-release").read_text(),
                      "etc/passwd": "root:x:0:0::/root:/bin/sh\n", "etc/group": "root:x:0:\n"}
        for path, text in files.items():
            (self.root / path).write_text(text)

    def add_to_dns(self) -> None:
        """Takes the name from any other machine."""
        others = [line for line in HOSTS.read_text().splitlines() if not line.endswith(f" {self.domain}")]
        HOSTS.write_text("\n".join([*others, f"{self.host.line.address} {self.domain}\n"]))

    def boot(self) -> None:
        (cgroup := TEST_CGROUP / uuid.uuid4().hex).mkdir()
        masked = "getty.target", "systemd-logind.service", "systemd-firstboot.service", "ldconfig.service"
        with self.host.entered(), open(f"{self.root}.log", "a") as log:
            self.process = subprocess.Popen(
                ["sh", "-c", 'echo $$ > "$0" && exec "$@"', cgroup / "cgroup.procs", "systemd-nspawn", "--quiet",
                 "--directory", self.root, "--machine=server", "--register=no", "--keep-unit", "--link-journal=no",
                 "--resolv-conf=off", "--timezone=off", "--console=read-only",
                 *([] if self.system else ["--bind-ro=/usr"]),
                 f"--bind={self.root}/local:/usr/local", f"--bind-ro={HOSTS}:/etc/hosts", f"--bind={DISK}:/mnt",
                 f"--bind-ro={os.path.realpath(JOTCHAIN)}:/root/jotchain", "--boot", "--",
                 "systemd.unit=multi-user.target", *(f"systemd.mask={unit}" for unit in masked)],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env={**os.environ, "SYSTEMD_NSPAWN_LOCK": "0", "SYSTEMD_NSPAWN_UNIFIED_HIERARCHY": "1"})

        def has_booted() -> bool:
            assert self.process.poll() is None, pathlib.Path(f"{self.root}.log").read_text()
            for child in pathlib.Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children").read_text().split():
                with contextlib.suppress(OSError):
                    if os.readlink(f"/proc/{child}/exe").endswith("/systemd"):
                        self.init = int(child)
                        state = self.try_to_run("systemctl", "is-system-running").stdout.strip()
                        return state in ("running", "degraded")
            return False
        wait_for(f"{self.domain} to boot", has_booted)

    def power_off(self) -> None:
        """Ends all its processes at once."""
        if self.process.poll() is None:
            os.kill(self.init, signal.SIGKILL)
            self.process.wait(60)

    def try_to_run(self, *command: object, stdin: str = "") -> subprocess.CompletedProcess[str]:
        return subprocess.run(["/usr/bin/nsenter", f"--target={self.init}", "--all", "--root", "--wd",
                               *map(str, command)], input=stdin, capture_output=True, text=True, timeout=900,
                              env={"PATH": "/usr/local/bin:/usr/bin:/usr/sbin", "HOME": "/root"}, check=False)

    def run(self, *command: object, stdin: str = "", code: int = 0) -> str:
        """Runs a command as root.  Returns stdout, followed by stderr."""
        result = self.try_to_run(*command, stdin=stdin)
        assert result.returncode == code, f"{command}: exit {result.returncode}\n{result.stdout}{result.stderr}"
        return result.stdout + result.stderr

    def unpack(self, archive: pathlib.Path) -> str:
        """Returns the path of the program in the machine."""
        shutil.rmtree(folder := self.root / "root/archive", ignore_errors=True)
        folder.mkdir()
        folder.parent.chmod(0o700)  # the user of the node cannot reach an archive in a real home directory
        subprocess.run(["tar", "-xf", archive, "-C", folder, "--strip-components=1"], check=True)
        return "/root/archive/bin/jotchain"

    def set_up(self, *options: object, program: str = "/root/jotchain", stdin: str = "", code: int = 0,
               https: tuple[str, ...] = PEBBLE_OPTIONS) -> str:
        """Runs the command with --yes.  Returns the link, if there is one, and keeps all `output` with the sheet."""
        sheet = self.root / "root/sheet"
        self.output = self.run(program, "setup", "--domain", self.domain, "--yes", *https, *options,
                               "--recovery-sheet", "/root/sheet", stdin=stdin, code=code)
        if sheet.exists():
            self.output += sheet.read_text()
            sheet.unlink()
        return "".join(re.findall(r"https://\S+/#welcome/setup/\S+", self.output))

    def set_timer(self, delay: str) -> None:
        """From its next start on, the timer for backups fires once after this delay, whatever the time of day is."""
        (drop_ins := self.root / "etc/systemd/system/jotchain-backup.timer.d").mkdir(exist_ok=True)
        (drop_ins / "test.conf").write_text(f"[Timer]\nOnCalendar=\nOnActiveSec={delay}\nAccuracySec=1s\n")

    def count_backups(self) -> int:
        """Counts those that the unit has made."""
        self.run("journalctl", "--sync")
        return self.run("journalctl", "--unit=jotchain-backup").count("Took a backup")

    def cli(self, *arguments: object, code: int = 0) -> str:
        return self.run("jotchain", *arguments, "--home", HOME, code=code)

    def journal(self) -> str:
        return self.run("journalctl", "--no-pager")
