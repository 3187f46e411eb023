"""In a small copy of the project without Git, each linter fails scripts/lint for a fault in a new file, and none does
for the same fault in an older file."""
import os
import pathlib
import shutil
import subprocess
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
TEMPORARY = tempfile.TemporaryDirectory()
COPY = pathlib.Path(TEMPORARY.name)
os.environ["XDG_CACHE_HOME"] = str(COPY / "build/cache")
OLDER_FILES = COPY / "scripts/lint_tool/older_files.txt"
NULL = "inline int* find() { return 0; }\n"
# The linter, the file, its text, and what the linter must say about it.
FAULTS = [
    ("ruff", "tests/unused.py", "import os\n", "F401"),
    ("mypy", "scripts/untyped", "#!/usr/bin/python3\ndef same(value):\n    return value\n", "no-untyped-def"),
    ("mypy", "bench/wrong.py", 'count: int = ""\n', "assignment"),
    ("oxlint", "tests/stops.js", "debugger;\n", "no-debugger"),
    ("tsc", "web/src/wrong.ts", 'export const count: number = "";\n', "TS2322"),
    ("tsc", "clients/js/src/untyped.js", "export const same = (value) => value;\n", "TS7006"),
    ("shellcheck", "scripts/unquoted", "#!/usr/bin/env bash\nrm $1\n", "SC2086"),
    ("shellcheck", "-odd name.v2", "#!/bin/sh\nrm $1\n", "SC2086"),
    ("clang-tidy", "src/null.cpp", NULL, "modernize-use-nullptr"),
    ("clang-tidy", "src/null.hpp", "#pragma once\n" + NULL.replace("find", "search"), "modernize-use-nullptr"),
    ("analyzer", "src/zero.cpp", "\nint divide(int by) { return by == 0 ? 1 / by : 0; }\n", "zero.cpp:2:41: error"),
]
# New files without a finding of their own.
CLEAN = {
    "bench/user.py": "import wrong\n\nprint(wrong.count)\n",
    "web/src/user.ts": 'export {count} from "./wrong";\n',
    "src/user.cpp": '#include "null.hpp"\n#include "size.hpp"\nint size_of(Name name) { return name.size; }\n',
    "src/size.hpp": "#pragma once\nstruct Name { int size; };\n",
    "src/twice.cpp": '#include "size.hpp"\nint size_of(Name) { return 1; }\n',  # cannot share a unit with user.cpp
    "tests/untyped.py": "def same(value):\n    return value\n",
    "tests/untyped.js": "export const same = (value) => value;\n",
    "build/ignored.py": "import os\n",
}


def write(path, text):
    (COPY / path).parent.mkdir(parents=True, exist_ok=True)
    (COPY / path).write_text(text)


def lint(*arguments, status):
    result = subprocess.run([COPY / "scripts/lint", *arguments], cwd=COPY, capture_output=True, text=True)
    assert result.returncode == status, f"{arguments}: exit {result.returncode}\n{result.stdout}{result.stderr}"
    return result.stdout


def copy_linters():
    """Returns the paths of the copies."""
    paths = [".clang-tidy", ".gitignore", ".oxlintrc.json", "CMakePresets.json", "mypy.ini", "ruff.toml",
             "clients/js/package.json", "clients/js/tsconfig.json", "cmake/clang_with_gcc.cmake", "scripts/lint",
             "scripts/setup", "web/install", "web/package-lock.json", "web/tsconfig.json",
             *(str(path.relative_to(ROOT)) for path in (ROOT / "scripts/lint_tool").iterdir() if path.is_file())]
    for path in paths:
        write(path, "")
        shutil.copy(ROOT / path, COPY / path)
    for folder in "web", "scripts/lint_tool":
        subprocess.run([ROOT / "web/install", ROOT / folder], check=True)
        (COPY / folder / "node_modules").symlink_to(ROOT / folder / "node_modules")
    write("CMakeLists.txt", "cmake_minimum_required(VERSION 4.4)\nproject(sample CXX)\n"
          "set(CMAKE_EXPORT_COMPILE_COMMANDS ON)\nadd_library(sample src/null.cpp src/user.cpp)\n")
    return paths


copied = copy_linters()
OLDER_FILES.write_text("\n".join(copied))
for path, text in [*CLEAN.items(), *(fault[1:3] for fault in FAULTS)]:
    write(path, text)

lines = lint(status=1).splitlines()
assert lines[-1] == "7 of 8 linters failed", lines
for linter, path, _, finding in FAULTS:
    assert any(path in line and finding in line for line in lines), (linter, path, lines)
    assert any(line.startswith(f"{linter}: FAILED") for line in lines), (linter, lines)
assert lint("tests/unused.py", status=1).endswith("1 of 8 linters failed\n"), "one fault is enough"
assert lint("--fast", status=1).endswith("5 of 5 linters failed\n")

OLDER_FILES.write_text("\n".join([*copied, *(fault[1] for fault in FAULTS)]))
assert lint(status=0).endswith("0 of 8 linters failed\n")

assert "tests/unused.py: skipped" in lint("tests/unused.py", status=0)

# clang-tidy skips a unit that has passed, until a header of it changes.
lint("--only", "clang-tidy", "src/user.cpp", status=0)
stamps = {path: path.stat().st_mtime_ns for path in (COPY / "build/cache/jotchain/lint").iterdir()}
lint("--only", "clang-tidy", "src/user.cpp", status=0)
assert stamps and stamps == {path: path.stat().st_mtime_ns for path in (COPY / "build/cache/jotchain/lint").iterdir()}
write("src/size.hpp", "#pragma once\nstruct Name { Name(const Name&); int size; };\n")
assert "performance-unnecessary-value-param" in lint("--only", "clang-tidy", "src/user.cpp", status=1)

# An include that only another file of the unit has is missed in a changed file, whether it is committed or not.
write("src/z_lacking.cpp", "Name* last = nullptr;\n")
assert "unknown type name 'Name'" in lint("--only", "includes", "src", status=1)
git = ["git", "-C", COPY, "-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"]
subprocess.run([*git, "init", "--quiet"], check=True)
for added in "src/user.cpp", "src":
    subprocess.run([*git, "add", added], check=True)
    subprocess.run([*git, "commit", "--quiet", "--message", "Add"], check=True)
    assert "z_lacking.cpp:1:1: error" in lint("--only", "includes", status=1)

write("src/null.hpp", "not C++")
output = lint("--only", "clang-tidy", "src/user.cpp", status=1)
assert "clang-diagnostic-error" in output, "a file that cannot be checked does not pass"

(COPY / "tests/unused.py").unlink()
output = lint(status=2)
assert "Update scripts/lint_tool/older_files.txt" in output and "tests/unused.py" in output, output
