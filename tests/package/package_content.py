"""The package has the documents, the man page, the completions, the settings and a valid unit, and all parts report its
version.  `cmake --install` with another prefix writes only below it, and the programs there work."""
import gzip
import json
import pathlib
import platform
import re
import subprocess

import harness
from harness import FOLDER, create_network, jotchain, student
from markdown_links import find_broken_links
from releases.packages import ROOT, find_new_package, run

DEB, USR = find_new_package(), FOLDER / "unpacked/usr"
VERSION = run("dpkg-deb", "--field", DEB, "Version").strip()


def check_name():
    """It names the Debian whose libraries the package needs."""
    system, architecture = platform.freedesktop_os_release()["VERSION_ID"], run("dpkg", "--print-architecture").strip()
    assert (ROOT / f"build/jotchain_{VERSION}_debian-{system}_{architecture}.deb").read_bytes() == DEB.read_bytes()
    assert "tzdata" in run("dpkg-deb", "--field", DEB, "Depends").strip().split(", ")


def check_documents():
    docs = USR / "share/doc/jotchain"
    pages = [path.name for path in ROOT.glob("docs/*.md")]
    for name in (*pages, "README.md", "copyright", "schema.sql", "verify.html", "verify_proof.py"):
        assert (docs / name).stat().st_size > 0, name
    broken = find_broken_links(USR.rglob("*.md"))
    assert not broken, broken
    for name in ("jotchain.rules.yml", "jotchain.dashboard.json"):
        assert (USR / "share/jotchain" / name).read_bytes() == (ROOT / "packaging" / name).read_bytes()
    for path in ROOT.glob("examples/*"):
        assert (USR / "share/jotchain/examples" / path.name).read_bytes() == path.read_bytes(), path
    assert gzip.decompress((docs / "changelog.gz").read_bytes()) == (ROOT / "CHANGELOG.md").read_bytes()
    page = gzip.decompress((USR / "share/man/man1/jotchain.1.gz").read_bytes()).decode()
    commands = re.findall(r"^  ([a-z]+) ", jotchain("help", "--all"), re.M)
    assert len(commands) > 9 and all(command in page for command in commands), commands


def check_completions():
    complete = ('source "$1"; COMP_WORDS=(jotchain network cr) COMP_CWORD=2; _jotchain; echo ${COMPREPLY[@]}',
                "bash", USR / "share/bash-completion/completions/jotchain")
    assert run("bash", "-c", *complete).split() == ["create"]
    for shell, path in ("zsh", "zsh/vendor-completions/_jotchain"), ("fish", "fish/vendor_completions.d/jotchain.fish"):
        assert (USR / "share" / path).read_text().strip() == jotchain("completion", shell), shell


def check_service():
    settings = "/etc/jotchain/jotchain.toml"
    assert (USR.parent / settings[1:]).read_text().strip() == jotchain("config", "example", "--service")
    assert settings in run("dpkg-deb", "--info", DEB, "conffiles")
    unit = FOLDER / "jotchain.service"
    unit.write_text((USR / "lib/systemd/system/jotchain.service").read_text().replace("/usr/bin/", f"{USR}/bin/"))
    result = subprocess.run(["systemd-analyze", "verify", "--man=no", unit], capture_output=True, text=True)
    messages = [line for line in result.stderr.splitlines() if "jotchain.service" in line]
    assert result.returncode == 0 and not messages, result.stderr  # an unknown key is only a warning


def check_prefix(prefix):
    run("cmake", "--install", ROOT / "build/release", "--prefix", prefix)
    installed = (ROOT / "build/release/install_manifest.txt").read_text().splitlines()
    assert installed and all(pathlib.Path(path).is_relative_to(prefix) for path in installed), installed
    assert "usage" in run(prefix / "bin/jotchain-migrate", "--help")
    harness.JOTCHAIN = str(prefix / "bin/jotchain")
    node, = create_network("installed", 1, "--interval", 1)
    node.start("--alone").cli("submit", student(1, "Zoë"), "--final")
    assert "Zoë" in node.cli("state", "students", "S001")
    assert node.status()["version"] == VERSION and re.search(f"^program +jotchain {VERSION}$", subprocess.run(
        [harness.JOTCHAIN, "status", "--home", node.home], capture_output=True, text=True).stdout, re.M)


run("dpkg-deb", "--extract", DEB, USR.parent)
harness.JOTCHAIN = str(USR / "bin/jotchain")
assert jotchain("--version").splitlines()[0] == VERSION == json.loads((ROOT / "package.json").read_text())["version"]
check_name()
check_documents()
check_completions()
check_service()
check_prefix(FOLDER / "prefix")
