# SPDX-License-Identifier: Apache-2.0
"""The table of linters, and how each is called."""
import dataclasses
import json
import tomllib
from collections.abc import Callable
from pathlib import Path

from . import clang_tidy, includes
from .files import OLDER_FILES, ROOT, TOOL, read_list
from .processes import BUILD, keep_findings, run

PACKAGES = TOOL / "node_modules"


def _run_node(*command: str | Path) -> str:
    return run(ROOT / "web/install", TOOL) or run("node", *command)


def _run_ruff(paths: list[str]) -> str:
    return _run_node(TOOL / "ruff.mjs", json.dumps(tomllib.loads((ROOT / "ruff.toml").read_text())), *paths)


def _run_oxlint(paths: list[str]) -> str:
    return _run_node(PACKAGES / "oxlint/bin/oxlint", "--deny-warnings", "--format=unix", *paths)


def _run_shellcheck(paths: list[str]) -> str:
    return run("shellcheck", "--format=gcc", "--external-sources", "--", *paths)


def _group(paths: list[str], key: Callable[[str], Path]) -> dict[Path, list[str]]:
    return {one: [path for path in paths if key(path) == one] for one in sorted(set(map(key, paths)))}


def _find_import_root(path: str) -> Path:
    return next(folder for folder in Path(path).parents if not (ROOT / folder / "__init__.py").exists())


def _run_mypy(paths: list[str]) -> str:
    """Runs once for each folder from which modules are imported, because two of them can have the same name.
    The runs share a cache, so the standard library is checked once."""
    return "".join(
        run("env", f"MYPYPATH={folder}", "/usr/bin/mypy", "--cache-dir", BUILD / "mypy", *group)
        for folder, group in _group(paths, _find_import_root).items())


def _find_tsconfig(path: str) -> Path:
    """Everything but the web application runs in Node.js, as the library does."""
    return ROOT / ("web" if path.startswith("web/src/") else "clients/js") / "tsconfig.json"


def _check_project(settings: Path, paths: list[str]) -> str:
    project = BUILD / "tsconfig.json"
    project.write_text(json.dumps({
        "extends": str(settings), "include": [], "files": [str(ROOT / path) for path in paths],
        "compilerOptions": {"checkJs": True, "noEmit": True, "emitDeclarationOnly": False,
                            "rootDir": str(ROOT), "typeRoots": [str(PACKAGES / "@types")]}}))
    output = _run_node(PACKAGES / "typescript-7/bin/tsc", "--pretty", "false", "--project", project)
    # tsc also reports on the files that these import.
    older = tuple(f"{path}(" for path in read_list(OLDER_FILES))
    return keep_findings(output, r"(?:.+\(\d+,\d+\): )?error TS", lambda finding: not finding.startswith(older))


def _run_tsc(paths: list[str]) -> str:
    return run(ROOT / "web/install") or "".join(
        _check_project(settings, group) for settings, group in _group(paths, _find_tsconfig).items())


@dataclasses.dataclass(frozen=True)
class Linter:
    language: str
    check: Callable[[list[str]], str]
    checks_tests: bool = True
    checks_changes: bool = False  # It takes the changed files, older ones too, unless the user names paths.

    @property
    def is_fast(self) -> bool:
        """The linters for C++ take minutes, and the others seconds."""
        return self.language != "c"


LINTERS = {
    "ruff": Linter("python", _run_ruff),
    "mypy": Linter("python", _run_mypy, checks_tests=False),
    "oxlint": Linter("javascript", _run_oxlint),
    "tsc": Linter("javascript", _run_tsc, checks_tests=False),
    "shellcheck": Linter("shell", _run_shellcheck),
    "includes": Linter("c", includes.check, checks_changes=True),
    "clang-tidy": Linter("c", clang_tidy.check),
    "analyzer": Linter("c", clang_tidy.analyze),
}
