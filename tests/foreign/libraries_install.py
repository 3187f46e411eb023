"""npm and pip install the libraries from a packed file and from a git URL.  The installed ones run the examples of
their READMEs, and have types and their licence.  The packed files are made of the folders that the archive has.  Only
the long tests use a wheel."""
import json
import os
import pathlib
import shutil

from foreign import npm
from harness import CLIENTS, FOLDER, TESTS, create_network
from libraries import check_readme, run

repository = FOLDER / "repository"
shutil.copytree(CLIENTS, repository / "clients", ignore=shutil.ignore_patterns("__pycache__", "node_modules"))
for name in "package.json", "LICENSE":
    shutil.copy(TESTS.parent / name, repository)
LICENCE = (repository / "LICENSE").read_bytes()
for command in ["init"], ["add", "."], ["commit", "-m", "."]:
    run("git", "-C", repository, "-c", "user.name=test", "-c", "user.email=test@example.org", *command)
IS_LONG = "JOT_LONG_TESTS" in os.environ
URL = f"git+file://{repository}"
outer, inner = (json.loads((folder / "package.json").read_text()) for folder in (repository, CLIENTS / "js"))
assert all(outer[member] == inner[member] for member in ("name", "version", "license", "engines"))
os.chdir(FOLDER)
(repository / "CMakeLists.txt").write_text(f"""cmake_minimum_required(VERSION 4.4)
project(clients NONE)
include("{TESTS.parent}/packaging/clients.cmake")
include("{TESTS.parent}/packaging/documents.cmake")
""")
run("cmake", "-G", "Ninja", "-S", repository, "-B", "configured")
run("cmake", "--install", "configured", "--prefix", FOLDER / "archive")
SHIPPED = FOLDER / "archive/share/jotchain/clients"
assert (SHIPPED / "textmate/jot.tmLanguage.json").exists()
node, = create_network("installed", 1, "--interval", 1)
node.start("--alone")
npm.install()


def run_example(library, interpreter, file):
    check_readme(library, node, interpreter, file)
    moved = f"M{node.status()['height']}"
    node.cli("submit", json.dumps([{"action": "change_student_id", "student": "S001", "new_id": moved},
                                   {"action": "erase_student", "student": moved}]))


packed = FOLDER / run("npm", "pack", "--silent", SHIPPED / "js").strip()
for name, source in ("packed", packed), ("cloned", URL):
    (FOLDER / name).mkdir()
    run("npm", "install", "--offline", "--prefix", name, source)
    assert (FOLDER / name / "node_modules/jotchain/LICENSE").read_bytes() == LICENCE
    run_example("js", "node", f"{name}/example.mjs")
    shutil.copy(CLIENTS / "js/test/usage.ts", FOLDER / name / "usage.mts")
    run(npm.TREE / "node_modules/.bin/tsc", "--noEmit", "--strict", "--skipDefaultLibCheck", "--target", "es2022",
        "--module", "nodenext" if name == "packed" else "preserve", f"{name}/usage.mts")

# Without isolation, pip needs no index.  It builds with the setuptools of this machine.
PIP = max(pathlib.Path("/usr/share/python-wheels").glob("pip-*.whl")) / "pip"  # Installing pip would take longer.
OFFLINE = "--quiet", "--no-index", "--no-build-isolation"
for name, source in *([("wheel", None)] if IS_LONG else []), ("git", URL + "#subdirectory=clients/python"):
    run("/usr/bin/python3", "-m", "venv", "--without-pip", "--system-site-packages", name)
    python = FOLDER / name / "bin/python"
    if not source:
        run(python, PIP, "wheel", *OFFLINE, "--no-deps", SHIPPED / "python")
    run(python, PIP, "install", *OFFLINE, source or next(FOLDER.glob("jotchain-*.whl")))
    assert [path.read_bytes() for path in (FOLDER / name).glob("**/jotchain-*.dist-info/**/LICENSE")] == [LICENCE]
    run_example("python", python, "example.py")
    # mypy also fails if a line that is marked as wrong has no error.
    (FOLDER / "wrong.py").write_text("""import jotchain
jotchain.Client("").follow("", until="saved")  # type: ignore[arg-type]
jotchain.Client("").network_id().hex()  # type: ignore[attr-defined]
""")
    run(python, "-m", "mypy", "--strict", "--config-file=", "example.py", "wrong.py")

# Only the package has stubs, and not its modules.
(FOLDER / "allowed.txt").write_text(
    r"jotchain\.(?!(file_details|is_sealed|list_created_keys|verify_proof)$)[a-z_]+(\..*)?")
run(python, "-m", "mypy.stubtest", "--allowlist", "allowed.txt", "--ignore-unused-allowlist", "jotchain")
