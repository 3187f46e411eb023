"""A clone from a git URL builds and installs with the commands of docs/INSTALLING.md, and builds and runs the
demo.  Without the clone, the installed program runs its demo.  On another system than Debian, scripts/setup lists what
is needed, and installs nothing."""
import os
import re
import shutil

import harness
from harness import FOLDER, QUICK_DEMO, Node, use_private_network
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

run("web/install", cwd=clone)  # the demo gets a network namespace, in which it cannot download
story = run("unshare", "--net", "sh", "-c", "ip link set lo up && scripts/demo", cwd=clone)
assert "All 4 state roots are equal" in story, story
node = Node("unoptimised")
assert "This program is not optimised." in run(
    "sh", "-c", f"build/demo/jotchain node --home {node.home} 2>&1 || true", cwd=clone)

commands = re.search(r"```bash\n(scripts/setup\n.*?)```", (ROOT / "docs/INSTALLING.md").read_text(), re.S)[1]
run("bash", "-ec", commands.replace("~/.local", str(prefix)), cwd=clone)
shutil.rmtree(clone)

os.chdir(FOLDER)
use_private_network()
harness.JOTCHAIN = str(prefix / "bin/jotchain")
harness.jotchain(*QUICK_DEMO, timeout=1200)
