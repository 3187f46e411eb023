"""record_sites.py PROGRAM SOURCES RELEASE: continues the faculty of record_faculty.py a year later, and adds it to the
folder of record.py.

The faculty gets a second site, `second`, which is a witness and reads all but the confidential ballots.  The first site
serves the check page.  The registrar defines a button with a condition, and stays signed in on her own computer; the
facts have what her browser has stored.  `backup`, `download` and `place` are the three kinds of backup, and `place` has
the last grade only as an increment."""
import json
import pathlib
import shutil
import signal
import subprocess
import sys
import time

from harness import ENV, FOLDER, TESTS, Node, wait_for, wait_until_idle
from laboratories import sign_in
from releases.increments import record_increments, wait_for_increment
from releases.recorded import ask, download_backup, run_certificate_script, write_recovery_code
from releases.register import open_register, pack_register, set_clock, wait_until_readable
from releases.sites import API_OPTIONS, BUTTON, ORIGIN, start_sites, wait_for_check_page
from signin import Wallet, request

TEACHER, STUDENT = Wallet("alice"), Wallet("carol")
ROLES = "witness,reads_students,reads_results,reads_students_certificates,reads_degree_awards_certificates"
COMMANDS = [*(("state", table) for table in ("students", "courses", "results", "study_terms", "course_runs",
                                             "students_certificates", "record_buttons")),
            ("history", "results", '["C5","S1",1]'), ("contract", "list"), ("wallet", "list"), ("chain",)]


def submit(node: Node, *actions: object) -> None:
    node.cli("submit", "--final", json.dumps(actions))


def add_second_site(first: Node) -> Node:
    second = Node("out/second")
    second.cli("wallet", "new", "--name", "Second site")
    (FOLDER / "token").write_text(second.cli("wallet", "token", "--network", first.network))
    first.cli("admit", FOLDER / "token", "--role", ROLES)
    second.start("--vote", link=first.magnet, mine=False)
    wait_for("the second witness", lambda: first.status()["finality"]["voters"] == 2)
    return wait_until_readable(second, "results")


def begin_second_year(node: Node) -> None:
    submit(node, {"action": "begin_term", "name": "Winter 2"},
           {"action": "create_course", "record": {"id": "C5", "name": "Fields", "department": "Science", "credits": 4}},
           {"action": "offer_course", "course": "C5", "teacher": TEACHER.id, "capacity": 2},
           {"action": "enrol_student", "course": "C5", "student": "S2"})
    sign_in(node, STUDENT).submit_and_follow({"action": "enrol_student", "course": "C5", "student": "S1"})
    sign_in(node, TEACHER).update("results", '["C5","S1",1]', {"grade": "1.7", "state": "final"})
    wait_until_idle([node])


def serve_transcript(node: Node) -> object:
    """Returns what the library of the release reads in it."""
    node.cli("roles", "Registrar", "--give", "publisher")
    submit(node, {"action": "set_student_site", "url": f"{ORIGIN}/check", "name": "Faculty of Science"})
    made = run_certificate_script("certify", node.api, node.home / "wallet.jwe", "students", "S1", sources=sources)
    pathlib.Path("certificate.json").write_text(json.dumps(made))
    wait_until_idle([node])
    request(node, "/v1/check-page", node.api_key(), {"on": True, "address": f"{ORIGIN}/check"})
    wait_for_check_page(node)
    return run_certificate_script("show", ".", node.home / "site", sources=sources)


def use_page(node: Node) -> object:
    """Returns the browser's storage."""
    login = {"url": node.api, "walletFile": str(node.home / "wallet.jwe"), "passphrase": ENV["JOTCHAIN_PASSPHRASE"],
             "timeMs": int(time.time() * 1000)}
    subprocess.run([TESTS.parent / "web/install", TESTS / "playwright"], check=True)
    return json.loads(subprocess.check_output(
        ["node", TESTS / "playwright/record_own_computer.js", json.dumps(login), BUTTON]))


sources, release = pathlib.Path(sys.argv[2]).resolve(), sys.argv[3]
faculty, _ = open_register(release, "faculty", FOLDER / "out")
for earlier in set(pathlib.Path().iterdir()) - {pathlib.Path("home")}:
    shutil.rmtree(earlier) if earlier.is_dir() else earlier.unlink()
set_clock(time.time() + 365 * 86_400)
write_recovery_code(faculty)
faculty.start("--alone", "--api-rate", 0, *API_OPTIONS).cli("resume")  # it does not believe a jump of its clock
wait_until_readable(faculty, "results")
site = add_second_site(faculty)
begin_second_year(faculty)
transcript = serve_transcript(faculty)
storage = use_page(faculty)
with record_increments(faculty):
    sign_in(faculty, TEACHER).update("results", '["C5","S2",1]', {"grade": "2.3", "state": "final"})
    wait_for_check_page(faculty)
    wait_until_idle([faculty, site])
    wait_for_increment(faculty)
site.kill(signal.SIGTERM)

# The commands give the same answers as long as nobody mines.  The restart drops the votes that are in no block.
start_sites(faculty, site, is_mining=False)
facts = {"network": faculty.network, "head": faculty.head(), "transcript": transcript, "storage": storage,
         "answers": [[command, ask(faculty, command)] for command in COMMANDS], "session": STUDENT.log_in(faculty)}
faculty.cli("backup", "backup")
pathlib.Path("download").write_bytes(download_backup(faculty))
for node in faculty, site:
    node.kill(signal.SIGTERM)
(faculty.home / "site/index.html").unlink()  # it is large, and the node writes it again
pack_register(release, "sites", facts)
