"""npm and pip install the libraries from a packed file and from a git URL.  The installed ones run the examples of
their READMEs, and have types.  Only the long tests use the packed files."""
import json
import os
import shutil

from foreign import npm
from harness import CLIENTS, FOLDER, TESTS, create_network
from libraries import check_readme, run

repository = FOLDER / "repository"
shutil.copytree(CLIENTS, repository / "clients", ignore=shutil.ignore_patterns("__pycache__", "types", "node_modules"))
shutil.copy(TESTS.parent / "package.json", repository)
for command in ["init"], ["add", "."], ["commit", "-m", "."]:
    run("git", "-C", repository, "-c", "user.name=test", "-c", "user.email=test@example.org", *command)
IS_LONG = "JOT_LONG_TESTS" in os.environ
URL = f"git+file://{repository}"
outer, inner = (json.loads((folder / "package.json").read_text()) for folder in (repository, CLIENTS / "js"))
assert all(outer[member] == inner[member] for member in ("name", "version", "license", "engines"))
os.chdir(FOLDER)
node, = create_network("installed", 1, "--interval", 1)
node.start("--alone")
npm.install()


def run_example(library, interpreter, file):
    check_readme(library, node, interpreter, file)
    moved = f"M{node.status()['height']}"
    node.cli("submit", json.dumps([{"action": "change_student_id", "student": "S001", "new_id": moved},
                                   {"action": "erase_student", "student": moved}]))


packed = [("packed", FOLDER / run("npm", "pack", "--silent", repository / "clients/js").strip())] if IS_LONG else []
for name, source in *packed, ("cloned", URL):
    (FOLDER / name).mkdir()
    run("npm", "install", "--offline", "--prefix", name, source)
    run_example("js", "node", f"{name}/example.mjs")
    usage = shutil.copy(CLIENTS / "js/test/usage.ts", FOLDER / name / "usage.mts")
    run(npm.TREE / "node_modules/.bin/tsc", "--noEmit", "--strict", "--skipLibCheck", "--target", "es2022", "--module",
        "preserve", "--allowJs", "--maxNodeModuleJsDepth", "9", usage)

# Without isolation, pip needs no index.  It builds with the setuptools of this machine.
OFFLINE = "--quiet", "--no-index", "--no-build-isolation"
for name, source in *([("wheel", None)] if IS_LONG else []), ("git", URL + "#subdirectory=clients/python"):
    run("/usr/bin/python3", "-m", "venv", "--system-site-packages", name)
    python = FOLDER / name / "bin/python"
    if not source:
        run(python, "-m", "pip", "wheel", *OFFLINE, "--no-deps", repository / "clients/python")
    run(python, "-m", "pip", "install", *OFFLINE, source or next(FOLDER.glob("jotchain-*.whl")))
    run_example("python", python, "example.py")
    # mypy also fails if a line that is marked as wrong has no error.
    (FOLDER / "wrong.py").write_text("""import jotchain
jotchain.Client("").follow("", until="saved")  # type: ignore[arg-type]
jotchain.Client("").network_id().hex()  # type: ignore[attr-defined]
""")
    run(python, "-m", "mypy", "--strict", "--config-file=", "example.py", "wrong.py")

# Only the package has stubs, and not its modules.
(FOLDER / "allowed.txt").write_text(r"jotchain\.(?!(file_details|is_sealed|verify_proof)$)[a-z_]+(\..*)?")
run(python, "-m", "mypy.stubtest", "--allowlist", "allowed.txt", "--ignore-unused-allowlist", "jotchain")
