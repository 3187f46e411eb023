"""The command and the programs in verifiers/ agree with tests/vectors/notary."""
import functools
import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

from cases import run_cases
from harness import FOLDER, TESTS, jotchain

Json = dict[str, Any]

VECTORS = TESTS / "vectors/notary"


def run_command(vector: Json, *arguments: str) -> Json:
    verdict = json.loads(jotchain("verify", *arguments, "--network", vector["network"], "--json",
                                  code=int(not vector["valid"])))
    assert verdict["verified"] == vector["valid"], verdict
    return verdict


def run_python(vector: Json, program: str, *files: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([sys.executable, "-B", TESTS.parent / "verifiers" / program, *files, vector["network"]],
                          capture_output=True, text=True, timeout=120, check=False)


def check_file(vector: Json) -> None:
    Path("file").write_text(vector["content"])
    Path("proof").write_text(json.dumps(vector["proof"]))
    verdict = run_command(vector, "file", "--proof", "proof")
    if vector["valid"]:
        assert (verdict["notarised"]["time"], verdict["notarised"]["name"]) == (vector["time"], vector["by"]), verdict
    python = run_python(vector, "verify_notarised.py", "file", "proof")
    if vector["valid"] and "path" in vector["proof"]:  # It reads only the proof of one file.
        assert (python.returncode, python.stdout) == (0, f"recorded at {vector['time']} by {vector['by']}\n"), python
    else:
        assert python.returncode == 1 and python.stderr.startswith("refused: "), python


def check_vouchers(vector: Json) -> None:
    Path("proof").write_text(vector["token"])
    options = []
    for member, option in ("authorities", "--authority-cert"), ("policy", "--witness-policy"):
        if member in vector:
            Path(member).write_text(vector[member])
            options += [option, member]
    verdict = run_command(vector, "proof", *options)
    if vector["valid"]:
        found = verdict["vouchers"]
        assert found["stamps"] == vector["stamps"], found
        assert found["witnesses"] == [one | {"trusted": True} for one in vector["witnesses"]], found
        assert found.get("quorum_time") == vector.get("quorum_time"), found
    # This program ignores vouchers.  So it shows that nothing else is wrong with a refused vector.
    python = run_python(vector, "verify_proof.py", "proof")
    assert python.returncode == 0, python


os.chdir(FOLDER)
run_cases({f"{name}: {vector['name']}": functools.partial(check, vector)
           for name, check in (("files", check_file), ("vouchers", check_vouchers))
           for vector in json.loads((VECTORS / f"{name}.json").read_text())})
