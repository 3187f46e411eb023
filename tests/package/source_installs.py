"""A clone from a git URL builds and installs with the commands of docs/OPERATIONS.md, and writes only below its
prefix.  Without the clone, the installed program runs its demo and creates a network.  On another system than Debian,
scripts/setup lists what is needed, and installs nothing."""
import os
import re
import shutil

import harness
from harness import FOLDER, QUICK_DEMO, create_network, student, use_private_network
from netns.namespaces import isolate_mounts
from releases.packages import ROOT, run, skip

if not (ROOT / ".git").exists():
    skip("the sources are no git repository")
isolate_mounts()
clone, prefix = FOLDER / "clone", FOLDER / "prefix"
run("git", "clone", "--quiet", "--depth=1", f"file://{ROOT}", clone)

(FOLDER / "os-release").write_text('ID=fedora\nVERSION_ID="43"\n')
run("mount", "--bind", FOLDER / "os-release", "/etc/os-release")
run("mount", "-t", "tmpfs", "none", "/var/lib/dpkg")
listed = run("sh", "-c", "scripts/setup 2>&1", cwd=clone)
assert "nothing is installed" in listed and "libtorrent-rasterbar-dev" in listed, listed

commands = re.search(r"```bash\n(scripts/setup\n.*?)```", (ROOT / "docs/OPERATIONS.md").read_text(), re.S)[1]
run("bash", "-ec", commands.replace("~/.local", str(prefix)), cwd=clone)
installed = (clone / "build/release/install_manifest.txt").read_text().split()
assert installed and all(path.startswith(f"{prefix}/") for path in installed), installed
shutil.rmtree(clone)

os.chdir(FOLDER)
use_private_network()
harness.JOTCHAIN = str(prefix / "bin/jotchain")
harness.jotchain(*QUICK_DEMO, timeout=1200)
node, = create_network("installed", 1, "--interval", 1)
node.start("--alone").cli("submit", student(1, "Zoë"), "--final")
assert "Zoë" in node.cli("state", "students", "S001")
assert "usage" in run(prefix / "bin/jotchain-migrate", "--help")
