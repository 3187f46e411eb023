"""The portable archive runs without privileges in a root directory that has nothing else, not even a shell, and with
the system calls of Linux 4.18.  It has the documents, and the version and licence of all that it bundles."""
import re
import shutil
import subprocess

import harness
from harness import FOLDER, Node, use_private_network

use_private_network()

from cases import run_tests  # noqa: E402
from portable import System, check_authorities, check_background_node, check_companions, check_demo  # noqa: E402
from softhsm import uri  # noqa: E402

bare = System(FOLDER / "bare", has_old_kernel=True)


def test_demo() -> None:
    check_demo(bare)


def test_background_node() -> None:
    check_background_node(bare)


def test_authorities_where_rhel_keeps_them() -> None:
    check_authorities(bare, "/etc/pki/tls/certs/ca-bundle.crt")


def test_time_zones_that_only_the_archive_has() -> None:
    bare.write("/tmp/visits.csv", "Name,Begins\nAda,2025-07-01 09:30\n")
    bare.jotchain("contract", "new", "--from", "visits.csv", "--yes", TZ="America/Coyhaique")  # a zone of 2025
    assert '"America/Coyhaique"' in bare.path("/tmp/visits.jot").read_text()


def test_caddy_and_restic() -> None:
    check_companions(bare)


def test_library_of_an_hsm_from_the_system() -> None:
    harness.JOTCHAIN = str(bare.archive / "bin/jotchain")
    office = Node("office")
    office.cli("wallet", "new", "--name", "Office", "--hsm", uri("wallet"))
    assert office.create_network("signed by an HSM").start("--alone").status()["height"] >= 2
    office.kill()


def test_launcher_without_its_folder_says_what_to_do() -> None:
    copy = shutil.copy(bare.archive / "bin/jotchain", FOLDER)
    result = subprocess.run([copy], capture_output=True, text=True, check=False)
    assert result.returncode == 3 and "make a symbolic link" in result.stderr, result


def test_content() -> None:
    assert not [path for path in bare.archive.rglob("*") if path.is_symlink() or path.stat().st_mode & 0o6022]
    named = re.findall(r"^  (\S+)", (bare.archive / "README.txt").read_text(), re.M)
    assert "share/doc/jotchain/verify.html" in named and all((bare.archive / path).exists() for path in named), named

    paragraphs = (bare.archive / "BUNDLED.txt").read_text().split("\n\n")
    entries = [dict(line.split(": ", 1) for line in text.splitlines())
               for text in paragraphs if text.startswith("Name:")]
    assert {"libc6", "libstdc++", "libsqlite3-0", "tzdata", "caddy", "restic", "golang-github-caddyserver-certmagic",
            "golang-github-restic-chunker"} <= {entry["Name"] for entry in entries}
    caddy = {entry["Name"]: entry["Version"] for entry in entries if entry["Part of"] == "libexec/caddy"}
    (go,) = (version for name, version in caddy.items() if re.fullmatch(r"golang-1\.\d+", name))
    for version, oldest in (caddy["caddy"], "2.11"), (go, "1.25"):
        subprocess.run(["dpkg", "--compare-versions", version, "ge", oldest], check=True)
    for entry in entries:
        assert entry["Licence"] and re.search(f"/(gcc-)?{re.escape(entry['Version'])}/$", entry["Sources"]), entry
        assert "copyright" in (bare.archive / entry["Notice"]).read_text(errors="replace").lower(), entry


run_tests()
