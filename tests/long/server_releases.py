"""Setup, the timer and a restore run on the systemd of Debian 11, 12 and 13, each with another place for backups and
another way to HTTPS.  Servers of 0.4.0 get their static user, although the power fails during the upgrade.  The
releases before it have the same user and data directory in their unit.

The test needs root, debootstrap and a mirror of Debian.  Otherwise it is skipped (exit code 77).  Further arguments
choose cases by a part of their names."""
import json
import os
import pathlib
import platform
import re
import shutil
import sys
import threading
from collections.abc import Callable
from functools import partial

from releases.packages import build_old_package, extract_old_sources, find_new_archive, find_new_package, run
from releases.systems import RELEASE, WORK, make_minimal_system, require_debootstrap

require_debootstrap()
SYSTEMS = {11: make_minimal_system("bullseye", "systemd", "openssh-client"),
           12: make_minimal_system("bookworm", "systemd", "openssh-server"),
           13: make_minimal_system("trixie", "systemd", "openssh-client")}
OLD_PACKAGE, OLD_FOLDER = build_old_package("62f6275"), WORK / "62f6275"
# That release packs its program with Debian's libstdc++, which a newer GCC can have put behind its own.
OLD_ARCHIVE = next(OLD_FOLDER.glob("*.tar.gz"), None) or pathlib.Path(run(
    extract_old_sources("62f6275", OLD_FOLDER) / "packaging/archive/make_archive", OLD_PACKAGE, OLD_FOLDER,
    env=os.environ | {"LD_LIBRARY_PATH": f"/usr/lib/{platform.machine()}-linux-gnu"}).strip())
ARCHIVE, PACKAGE = find_new_archive(), find_new_package()

# From here on, the test has no network but its own.
from machines import GATEWAY, HOME, ROOT_CERTIFICATE, Machine, fetch_https  # noqa: E402  # isort: split

from cases import run_cases  # noqa: E402
from certificates import Certificate  # noqa: E402
from harness import FOLDER, wait_for  # noqa: E402
from jotchain import Client  # noqa: E402
from office_proxy import start_proxy, start_rest_server  # noqa: E402
from wallets import Key  # noqa: E402

SYSTEMD = {11: "247", 12: "252", 13: "257"}
NETWORK = "--difficulty", "256", "--template", "membership"
INTERNAL = "--acme", "internal"
BEFORE_UPGRADE = "/var/tmp/before"
ADMIN = Key("alice")
machines: list[Machine] = []


def boot(debian: int, domain: str) -> Machine:
    machines.append(machine := Machine(domain, system=SYSTEMS[debian]))
    assert machine.run("systemctl", "--version").split()[1] == SYSTEMD[debian]
    machine.set_timer("1d")
    return machine


def find_code(output: str) -> str:
    return str(re.findall(r"Code +(\S+)", output)[0])


def trust_internal_root(server: Machine) -> None:
    (trusted := FOLDER / "internal.crt").write_text(server.run("cat", re.findall(r"/\S+/root.crt", server.output)[0]))
    os.environ["SSL_CERT_FILE"] = str(trusted)


def call(server: Machine, path: str, body: bytes | None = None, headers: dict[str, str] | None = None) -> int:
    return fetch_https(f"https://{server.domain}{path}", body, headers, pathlib.Path(os.environ["SSL_CERT_FILE"]))[0]


def add_member(server: Machine, key: str) -> None:
    wait_for("the node", lambda: call(server, "/readyz") == 200)
    client = Client(f"https://{server.domain}", timeout_seconds=300, retry_seconds=300)
    client.sign_in(ADMIN)
    client.submit_and_follow({"action": "create_member", "record": {"number": key, "name": "Zoë"}})


def create_network(server: Machine, link: str) -> None:
    request = {"name": "Club", "closed": True, "organisation": {"id": "club", "name": "The Club"},
               "token": ADMIN.registration_request("Alice", organisation="club")}
    headers = {"Authorization": f"Bearer {link.rpartition('/')[2]}", "Content-Type": "application/json"}
    assert call(server, "/setup", json.dumps(request).encode(), headers) == 200
    add_member(server, "M1")


def check_timer(server: Machine) -> None:
    def has_backed_up() -> bool:
        assert server.try_to_run("systemctl", "is-failed", "jotchain-backup.service").returncode != 0
        return server.count_backups() > before

    before = server.count_backups()
    server.run("rm", "-f", f"{HOME}/backup.run")  # makes one due
    server.set_timer("1s")
    server.run("systemctl", "daemon-reload")
    server.run("systemctl", "restart", "jotchain-backup.timer")
    wait_for("the timer's backup", has_backed_up)
    assert not server.run("find", f"{HOME}/", "-ignore_readdir_race", "-not", "-user", "jotchain")


def replace(lost: Machine, debian: int, code: str) -> Machine:
    lost.power_off()
    bare = boot(debian, lost.domain)
    (bare.root / "root/code").write_text(code)
    return bare


def restore(bare: Machine, place: str, code: int = 0) -> None:
    """Runs the command of the sheet, with the answers to its questions."""
    bare.set_up("--restore", place, "--code-file", "/root/code", "--old-node-is-gone", "--only-member",
                program=bare.unpack(ARCHIVE), https=(), code=code)
    if code == 0:
        assert bare.count_backups() == 1
        wait_for("the record", lambda: "Zoë" in bare.cli("state", "members", "M1"))


def check_sftp_and_own_proxy() -> None:
    def accept_key(client: Machine) -> None:
        assert "authorized_keys" in client.output, client.output
        (files.root / "root/.ssh").mkdir(exist_ok=True)
        (files.root / "root/.ssh/authorized_keys").write_text(re.findall(r"ssh-ed25519 .*", client.output)[0])

    files, server = boot(12, "files.example.org"), boot(11, "sftp.example.org")
    place = f"sftp:root@{files.domain}:ledger"
    server.set_up("--backup-to", place, program=server.unpack(ARCHIVE), code=1)
    accept_key(server)
    create_network(server, server.set_up("--backup-to", place, *NETWORK, program="jotchain"))
    code = find_code(server.output)
    server.set_up(program="jotchain", https=("--no-caddy",))
    check_timer(server)
    restore(bare := replace(server, 11, code), place, code=1)
    accept_key(bare)
    restore(bare, place)
    assert not (bare.root / "etc/jotchain/Caddyfile").exists()


def check_office_proxy() -> None:
    asked: list[str] = []
    site = Certificate("rest", "rest.example.org", authority := Certificate("office"))
    proxy = start_proxy(GATEWAY, {"rest.example.org:443": start_rest_server(site), "pebble:14000": (GATEWAY, 14000)},
                        asked)

    def name_proxy(machine: Machine) -> Machine:
        (machine.root / "etc/office.crt").write_text(authority.path.read_text() + (FOLDER / "pebble.crt").read_text())
        (machine.root / "etc/default/jotchain").write_text(f'https_proxy="{proxy}"\nSSL_CERT_FILE=/etc/office.crt\n')
        return machine

    server, place = name_proxy(boot(12, "proxy.example.org")), "rest:https://rest.example.org/ledger/"
    link = server.set_up("--backup-to", place, *NETWORK, program=server.unpack(ARCHIVE),
                         https=("--acme", "https://pebble:14000/dir"))
    assert "pebble:14000" in asked, "Caddy"
    create_network(server, link)
    asked.clear()
    server.cli("webhook", "add", "erp", "https://erp.example.org/", "--after", "start")
    wait_for("the node's request", lambda: "erp.example.org:443" in asked)
    check_timer(server)
    assert json.loads(server.cli("backups", "list", "--json"))["backups"], "a command by hand"
    restore(bare := name_proxy(replace(server, 12, find_code(server.output))), place)
    add_member(bare, "M2")


def check_disk_and_internal_root() -> None:
    server, place = boot(13, "ledger.internal"), "/mnt/internal"
    (drop_ins := server.root / "etc/systemd/system/jotchain-backup.service.d").mkdir()
    (drop_ins / "test.conf").write_text(f"[Service]\nInaccessiblePaths={place}\n")
    server.set_up("--backup-to", place, program=server.unpack(ARCHIVE), https=INTERNAL, code=3)
    assert "jotchain-backup.service has failed" in server.output and "denied" in server.output, server.output
    shutil.rmtree(drop_ins)
    link = server.set_up(*NETWORK, program="jotchain", https=())
    trust_internal_root(server)
    create_network(server, link)
    check_timer(server)
    new_sheet = server.cli("wallet", "passwd", "--passphrase-file", "/etc/jotchain.passphrase",
                           "--generate-passphrase", "/root/new")
    restore(bare := replace(server, 13, find_code(new_sheet)), place)
    add_member(bare, "M2")  # the client trusts only the root of the lost server


def install_package(server: Machine, package: pathlib.Path) -> None:
    shutil.copy(package, server.root / "root/jotchain.deb")
    server.try_to_run("dpkg", "--install", "--force-depends", "--force-confold", "/root/jotchain.deb")


def interrupt(server: Machine, upgrade: Callable[[], object]) -> None:
    """Cuts the power when the user exists.  If files need a new owner, only those of the backups then have it."""
    program = "sync" if server.run("stat", "--format=%U", f"{HOME}/").strip() == "nobody" else "systemd-sysusers"
    (waiting := server.root / "local/bin" / program).write_text(
        f'#!/bin/sh\n/bin/{program} "$@" && touch /root/reached && sleep 900\n')
    waiting.chmod(0o755)
    threading.Thread(target=upgrade, daemon=True).start()
    wait_for(program, (server.root / "root/reached").exists)
    server.power_off()
    waiting.unlink()
    server.boot()


def go_back(server: Machine, code: str) -> None:
    """Follows docs/UPGRADING.md."""
    directory = "/var/lib/private/jotchain"
    server.run("systemctl", "stop", "jotchain-backup.timer", "jotchain")
    server.run("mv", directory, "/root/upgraded")
    install_package(server, OLD_PACKAGE)
    server.run("jotchain", "restore", BEFORE_UPGRADE, "--home", directory, "--old-node-is-gone")
    (server.root / "root/code").write_text(code)
    server.set_up("--only-member", "--code-file", "/root/code", program="jotchain", https=INTERNAL)
    wait_for("the record", lambda: "Zoë" in server.cli("state", "members", "M1"))


def check_upgrade(debian: int, has_package: bool) -> None:
    server, place = boot(debian, "old.internal"), f"/mnt/old_{debian}_{has_package}"
    program = server.unpack(OLD_ARCHIVE)
    (server.root / "root").chmod(0o755)  # 0.4.0 needs this
    if has_package:  # the machine has no mirror, so the archives supply what the packages need
        for archive in OLD_ARCHIVE, ARCHIVE:
            server.unpack(archive)
            server.run("sh", "-c", "cd /root/archive; cp -n lib/*.so* /usr/lib/*-linux-gnu; cp libexec/[cr]* /usr/bin")
        install_package(server, OLD_PACKAGE)
        program = "jotchain"
    link = server.set_up("--backup-to", place, *NETWORK, program=program, https=INTERNAL)
    code, owner = find_code(server.output), server.run("stat", "--format=%u", f"{HOME}/").strip()
    trust_internal_root(server)
    create_network(server, link)
    print(f"0.4.0 has the user {owner}, and its backup ends with",
          server.try_to_run("systemctl", "start", "jotchain-backup.service").returncode)
    if has_package:
        server.cli("backup", BEFORE_UPGRADE)
    interrupt(server, partial(install_package, server, PACKAGE) if has_package else
              partial(server.try_to_run, server.unpack(ARCHIVE), "setup", "--domain", server.domain, "--yes"))
    assert owner in ("65534", server.run("id", "--user", "jotchain").strip()), "a dynamic user keeps its number"
    add_member(server, "M2")
    check_timer(server)
    if not has_package:
        return
    go_back(server, code)
    add_member(server, "M3")
    restore(bare := replace(server, debian, code), place)
    add_member(bare, "M4")


def run_on_new_machines(case: Callable[[], None]) -> None:
    os.environ["SSL_CERT_FILE"] = str(ROOT_CERTIFICATE)
    try:
        case()
    except Exception:
        print(machines[-1].try_to_run("journalctl", "--lines=40").stdout)
        raise
    finally:
        while machines:
            (machine := machines.pop()).power_off()
            shutil.rmtree(machine.root)


CASES: dict[str, Callable[[], None]] = {
    "new on 11": check_sftp_and_own_proxy, "new on 12": check_office_proxy, "new on 13": check_disk_and_internal_root,
    "archive on 11": partial(check_upgrade, 11, False), "archive on 13": partial(check_upgrade, 13, False),
    "package on 13": partial(check_upgrade, 13, True)}
if RELEASE == "bookworm":  # a package does not run on a release before its own
    CASES["package on 12"] = partial(check_upgrade, 12, True)
run_cases({name: partial(run_on_new_machines, case) for name, case in CASES.items()
           if any(part in name for part in sys.argv[2:] or [""])})
