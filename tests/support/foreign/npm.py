"""Installs the npm packages of package-lock.json, once for each build directory, and runs scripts with them."""
import fcntl
import json
import os
import pathlib
import shutil
import subprocess
import tempfile

from harness import ENV, JOTCHAIN, TESTS

HERE = pathlib.Path(__file__).parent
TREE = pathlib.Path(JOTCHAIN).resolve().parent / "foreign"


def install(folder=""):
    """Returns the directory node_modules.  A folder below this one has packages that only a long test needs."""
    tree = TREE / folder
    tree.mkdir(parents=True, exist_ok=True)
    with open(tree / "lock", "w") as one_at_a_time:
        fcntl.flock(one_at_a_time, fcntl.LOCK_EX)
        for path in (*(HERE / folder).glob("package*.json"), HERE / ".npmrc"):
            shutil.copy(path, tree)
        result = subprocess.run([TESTS.parent / "web/install", tree], env=os.environ, timeout=600,
                                capture_output=True, text=True)
        assert result.returncode == 0, result.stdout + result.stderr
    return tree / "node_modules"


def node(script, **arguments):
    """Runs a script of this directory with the arguments as JSON on stdin.  Returns its JSON output."""
    install()
    with tempfile.TemporaryFile("w+") as stdin:  # readFileSync can fail on a pipe that is empty for a moment
        json.dump(arguments, stdin)
        stdin.seek(0)
        result = subprocess.run(["node", HERE / script], stdin=stdin, timeout=600,
                                env={**ENV, "NODE_PATH": str(TREE / "node_modules")},
                                capture_output=True, text=True)
    assert result.returncode == 0, result.stdout + result.stderr
    return json.loads(result.stdout)
