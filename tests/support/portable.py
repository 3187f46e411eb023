"""Runs the portable archive in another root directory with bubblewrap, without privileges."""
import atexit
import contextlib
import errno
import json
import os
import pathlib
import re
import shutil
import signal
import struct
import subprocess
import tempfile

from certificates import Certificate
from harness import ENV, FOLDER, QUICK_DEMO, course, is_running, wait_for
from mail_server import CERTIFICATE, PASSWORD_FILE, MailServer
from releases.packages import find_new_archive, run
from servers import QuietHandler, serve

NOBODY = 65534
PLACE = "/opt/Zoë's tools: $LIB"  # the loader gives the colon and the variable a meaning
# A filter for seccomp: all system calls that Linux has got since 4.18 fail as they do there.
FIRST_NEWER_CALL, FAIL_WITH, ALLOW = 424, 0x50000, 0x7FFF0000
OLD_KERNEL = b"".join(struct.pack("HBBI", *instruction) for instruction in [
    (0x20, 0, 0, 0), (0x35, 0, 1, FIRST_NEWER_CALL), (0x06, 0, 0, FAIL_WITH | errno.ENOSYS), (0x06, 0, 0, ALLOW)])


class System:
    """Unpacks the archive below `root`.  Commands start it through a symbolic link, and can write only to /tmp."""

    def __init__(self, root: pathlib.Path, has_old_kernel: bool = False) -> None:
        self.root, self.has_old_kernel = root, has_old_kernel
        self.archive = self.path(PLACE)
        FOLDER.chmod(0o711)
        for folder in "/dev", "/proc", "/tmp", "/links", PLACE:
            self.path(folder).mkdir(parents=True, exist_ok=True)
        self.path("/tmp").chmod(0o1777)
        run("tar", "-C", self.archive, "--strip-components=1", "-xf", find_new_archive())
        self.path("/links/jot").symlink_to(f"..{PLACE}/bin/jotchain")

    def path(self, inside: str) -> pathlib.Path:
        return self.root / inside.lstrip("/")

    def write(self, inside: str, text: str) -> None:
        self.path(inside).parent.mkdir(parents=True, exist_ok=True)
        self.path(inside).write_text(text)

    def run(self, *command: object, code: int = 0, **variables: str) -> str:
        """Returns stdout, or stderr if `code` is not 0."""
        user = {"user": NOBODY, "group": NOBODY, "extra_groups": []} if os.geteuid() == 0 else {}
        with tempfile.TemporaryFile(buffering=0) as rules:
            rules.write(OLD_KERNEL)
            rules.seek(0)
            result = subprocess.run(
                ["/usr/bin/bwrap", "--ro-bind", self.root, "/", "--bind", self.path("/tmp"), "/tmp", "--dev", "/dev",
                 "--proc", "/proc", "--chdir", "/tmp",
                 *(["--seccomp", str(rules.fileno())] if self.has_old_kernel else []), *map(str, command)],
                env={"HOME": "/tmp", "JOTCHAIN_PASSPHRASE": ENV["JOTCHAIN_PASSPHRASE"]} | variables, cwd="/",
                pass_fds=[rules.fileno()], stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=1200,
                check=False, **user)
        assert result.returncode == code, (command, result.returncode, result.stdout, result.stderr)
        return result.stderr if code else result.stdout

    def jotchain(self, *arguments: object, code: int = 0, **variables: str) -> str:
        return self.run("/links/jot", *arguments, code=code, **variables)


def check_demo(system: System) -> None:
    """The four use cases reach all nodes, which the program starts itself."""
    peers = json.loads(system.jotchain(*QUICK_DEMO, "--json", "--folder", "/tmp/demo"))["peers"]
    assert len(peers) == 4 and len({peer["state_root"] for peer in peers}) == 1
    for state in (peer["state"] for peer in peers):
        assert "S001" in state["students"] and "C001" in state["courses"] and "NFT001" in state["nfts"]
        assert state["proposals"]["P001"]["votes"] == 3


def check_background_node(system: System) -> None:
    """It has its own name, only the archive's libraries, and no variable that would mislead its children."""
    def kill_if_running() -> None:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)

    system.jotchain("wallet", "new", "--name", "Office", "--no-recovery-sheet")
    system.jotchain("wallet", "unlock", "--for", "10m")
    try:
        system.jotchain("network", "create", "--name", "portable", "--single-admin", "--difficulty", 256,
                        "--template", "faculty")
        system.jotchain("node", "--mine", "--alone", "--detach", "--port", -1)
        pid = int(system.path("/tmp/.jotchain/lock").read_text())
        atexit.register(kill_if_running)
        system.jotchain("submit", course(1), "--final", JOTCHAIN_PASSPHRASE="the agent signs, so this is not read")
    finally:
        system.jotchain("wallet", "lock")
    process = pathlib.Path(f"/proc/{pid}")
    assert (process / "comm").read_text() == "jotchain\n"
    if os.geteuid() == 0:  # a process with a key hides these files from its own user
        assert b"LD_" not in (process / "environ").read_bytes()
        libraries = re.findall(r" (/.*\.so\b.*)", (process / "maps").read_text())
        assert libraries and not [path for path in libraries if not path.startswith(PLACE) and "libnss_" not in path]
    system.jotchain("stop")
    wait_for("the node to end", lambda: not is_running(pid))
    atexit.unregister(kill_if_running)


def check_authorities(system: System, bundle: str) -> None:
    """Commands verify with OpenSSL itself, and mail with libcurl.  Both find `bundle`, and SSL_CERT_FILE wins."""
    class Missing(QuietHandler):
        def do_GET(self) -> None:
            self.reply(404, b"")

    authority = Certificate("authority")
    site = Certificate("site", "ledger.test", authority)
    url = serve(Missing, (site.path, site.key), clients_hang_up=True).replace("127.0.0.1", "ledger.test")
    join = "join", f"{url}/network.torrent", "--only", "--home", "/tmp/joining"
    server = MailServer()
    options = ["/password" if word == PASSWORD_FILE else word for word in server.options()]
    mail = "mail", "test", "clerk@example.org", *options
    shutil.copy(PASSWORD_FILE, system.path("/password"))
    system.write("/etc/hosts", "127.0.0.1 localhost ledger.test\n")
    system.write("/other.pem", Certificate("other").path.read_text())

    assert "is not valid" in system.jotchain(*join, code=3)
    assert "To trust an authority of your own" in system.jotchain(*mail, code=1)
    system.write(bundle, authority.path.read_text() + CERTIFICATE.read_text())
    assert "HTTP status 404" in system.jotchain(*join, code=1)
    system.jotchain(*mail)
    assert "is not valid" in system.jotchain(*join, code=3, SSL_CERT_FILE="/other.pem")
    assert "Check the certificates in SSL_CERT_FILE" in system.jotchain(*mail, code=1, SSL_CERT_FILE="/other.pem")
    assert len(server.mails) == 1


def check_companions(system: System) -> None:
    system.write("/Caddyfile", "http://127.0.0.1:8080 {\n\treverse_proxy 127.0.0.1:8001\n}\n")
    assert "Valid configuration" in system.run(f"{PLACE}/bin/caddy", "validate", "--config", "/Caddyfile")
    settings = {"RESTIC_REPOSITORY": "/tmp/repository", "RESTIC_PASSWORD": "a password for tests"}
    assert "created restic repository" in system.run(f"{PLACE}/bin/restic", "init", **settings)
