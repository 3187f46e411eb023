"""Takes statements apart, packs them again, and shows them to the program, the offline page and the Python verifier."""
import itertools
import json
import subprocess
import sys
import zipfile
from pathlib import Path
from typing import Any

from harness import ENV, FOLDER, JOTCHAIN, TESTS
from verifypage import verify_in_page

sys.path.append(str(TESTS.parent / "verifiers"))
import verify_statement

Json = dict[str, Any]
Parts = dict[str, bytes]
# A report, or the reason of a refusal.
Outcome = Json | str

REPORTED = ["format", "network", "block", "at", "from", "owner", "begins", "complete", "files", "missing_files"]
REPORTED_OF_COLLECTIONS = ["rows", "changes", "totals", "signed", "undisclosed", "undisclosed_changes", "uncovered",
                           "erased", "outdated", "gaps", "fates", "private_values"]
numbers = itertools.count()


def unpack(statement: Path) -> Parts:
    with zipfile.ZipFile(statement) as file:
        return {name: file.read(name) for name in file.namelist()}


def new_path() -> Path:
    return FOLDER / f"statement{next(numbers)}.zip"


def pack(parts: Parts, method: int = zipfile.ZIP_DEFLATED) -> Path:
    """The sizes and CRCs are right, so a verifier cannot refuse the file for them."""
    with zipfile.ZipFile(path := new_path(), "w", method, compresslevel=1) as file:
        for name, content in parts.items():
            file.writestr(name, content)
    return path


def with_scope(parts: Parts, **members: object) -> Parts:
    """Changes statement.json.  None removes a member."""
    scope = json.loads(parts["statement.json"]) | members
    kept = {name: value for name, value in scope.items() if value is not None}
    return parts | {"statement.json": json.dumps(kept).encode()}


def without(parts: Parts, name: str) -> Parts:
    return {one: content for one, content in parts.items() if one != name}


def read_trail(parts: Parts, name: str) -> list[list[bytes]]:
    return [line.split(b"\t") for line in parts[f"trails/{name}.txt"].split(b"\n")[:-1]]


def with_trail(parts: Parts, name: str, lines: list[list[bytes]]) -> Parts:
    return parts | {f"trails/{name}.txt": b"".join(b"\t".join(fields) + b"\n" for fields in lines)}


def verify_in_program(statement: Path, known: str, earlier: Path | None = None,
                      authority: Path | None = None) -> Outcome:
    options = {"--pin" if "." in known else "--network": known, "--earlier": earlier, "--authority-cert": authority}
    words = [str(word) for pair in options.items() if pair[1] for word in pair]
    result = subprocess.run([JOTCHAIN, "verify", statement, "--json", *words], env=ENV, capture_output=True, text=True,
                            errors="replace", timeout=600)
    assert result.returncode in (0, 1), result
    return result.stdout + result.stderr if result.returncode else json.loads(result.stdout)


def verify_in_python(statement: Path, known: str, earlier: Path | None = None) -> Outcome:
    """Does what its `main` does, without the time that a new process takes."""
    try:
        return json.loads(verify_statement.verify_statement(str(statement), known, earlier and str(earlier)))
    except (Exception, SystemExit) as error:
        return repr(error)


def verify_with_all(statement: Path, known: str, earlier: Path | None = None) -> dict[str, Outcome]:
    return {"page": verify_in_page(statement, known, earlier=earlier),
            "Python": verify_in_python(statement, known, earlier),
            "program": verify_in_program(statement, known, earlier)}


def common_part(report: Json) -> Json:
    """A verifier may add members."""
    collections = {name: {member: table[member] for member in REPORTED_OF_COLLECTIONS} |
                   {member: table[member] for member in table.keys() & {"held", "named", "continues"}}
                   for name, table in report["collections"].items()}
    return {member: report[member] for member in REPORTED if member in report} | {"collections": collections}


def expect_report(statement: Path, known: str, earlier: Path | None = None) -> Json:
    """Returns the report on which all verifiers agree."""
    outcomes = verify_with_all(statement, known, earlier)
    refusals = {name: outcome for name, outcome in outcomes.items() if isinstance(outcome, str)}
    assert not refusals, refusals
    reports = {name: json.dumps(common_part(outcome), sort_keys=True) for name, outcome in outcomes.items()}
    assert len(set(reports.values())) == 1, reports
    return json.loads(reports["page"])


def expect_refusal(statement: Path, known: str, cause: str = "", earlier: Path | None = None) -> None:
    """The page must name the `cause`."""
    outcomes = verify_with_all(statement, known, earlier)
    accepting = [name for name, outcome in outcomes.items() if not isinstance(outcome, str)]
    assert not accepting, f"accepted by {accepting}"
    assert cause in outcomes["page"], outcomes
