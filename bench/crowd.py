#!/usr/bin/python3
"""Measures a day of enrolment: many students from one address, through the Caddy of the archive.

Chromium records what the page requests for one student and one clerk.  crowd_tool/replay.js sends the same for all."""
import argparse
import json
import os
import pathlib
import subprocess
import sys
from typing import Any

# Both folders have a module usual_register.
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from browser.devtools import Browser
from browser.office import IVO
from browser.traffic import OWN_COURSE, Recorder, record_clerk, record_student
from caddy import run_shipped_caddy
from campus import COURSES, Campus, QuickKey
from harness import FOLDER, wait_for
from usual_register import restart  # type: ignore[attr-defined]  # mypy finds the one of this folder

HERE = pathlib.Path(__file__).resolve().parent
RECORDED_STUDENTS = 5  # they have enrolled during the recording
STEPS = ["home after another's change", "enrolment", "idle", "sign-in", "grid after another's change"]


def describe_person(name: str, key: QuickKey) -> dict[str, Any]:
    return {"name": name, "numbers": {part: f"{number:x}" for part, number in key.numbers.items()}}


def measure(options: argparse.Namespace) -> dict[str, float | None]:
    students = options.students + RECORDED_STUDENTS
    campus, recorder = Campus(students, with_results=students, clerks=options.clerks), Recorder()
    for record in record_student, record_clerk:
        extra = [options.idle_seconds] if record is record_student else []
        record(campus, Browser(), recorder, *extra).call("Page.close")
    figures: dict[str, float | None] = {f"requests: {step}": recorder.count(step) for step in STEPS}
    figures |= {"files: reload": recorder.count("reload", files=True),
                "sign-in, kB": recorder.count_bytes("sign-in") / 1000,
                "new wallet, kB": recorder.received["new wallet"] / 1000}
    authority = FOLDER / ".local/share/caddy/pki/authorities/local/root.crt"
    with run_shipped_caddy(campus.node, FOLDER) as origin:
        restart(campus.node, "students", "--api-proxy", "--api-origin", origin, "--api-origin", campus.node.api)
        wait_for("the authority of Caddy", authority.exists)
        plan = {"origin": origin, "pid": campus.node.process.pid, "steps": recorder.steps, "courses": COURSES,
                "recorded": {"wallet": IVO.key_id, "student": "S1", "course": OWN_COURSE},
                "students": [describe_person(*one) for one in campus.keys.items()][RECORDED_STUDENTS - 1:],
                "clerks": [describe_person(*one) for one in campus.clerks.items()],
                "rate": options.rate, "seconds": options.seconds, "idleSeconds": options.idle_seconds}
        replayed = subprocess.check_output(["node", HERE / "crowd_tool/replay.js"], input=json.dumps(plan), text=True,
                                           env=os.environ | {"NODE_EXTRA_CA_CERTS": str(authority)})
    figures |= json.loads(replayed)
    return figures


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
    parser.add_argument("--before", help="an older program, which is measured afterwards")
    parser.add_argument("--students", type=int, default=1_000)
    parser.add_argument("--clerks", type=int, default=100)
    parser.add_argument("--rate", type=float, default=10, help="sign-ins, and later enrolments, per second")
    parser.add_argument("--seconds", type=float, default=45, help="of enrolments; the other phases take a third")
    parser.add_argument("--idle-seconds", type=float, default=30)
    options = parser.parse_args()
    os.chdir(FOLDER)
    print(options.program)
    for title, figure in measure(options).items():
        shown = "never" if figure is None else f"{figure:.{0 if figure == int(figure) else 2}f}"
        print(f"{title:48}{shown:>10}", flush=True)
    if options.before:
        sizes = [f"--{name.replace('_', '-')}={value}" for name, value in vars(options).items()
                 if name not in ("program", "before")]
        subprocess.run([HERE / "crowd.py", options.before, *sizes], check=True)


main()
