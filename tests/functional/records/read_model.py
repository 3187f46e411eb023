"""Lists, search and histories of a real node, and the SQL of docs/POSTGRESQL.md.  The file has no private values, and
is right again after `kill -9`, deletion and damage."""
# Threat: private-search
import contextlib
import json
import re
import sqlite3
import subprocess

from harness import TESTS, Node, course, create_network, fetch, student, wait_for, wait_until_idle
from wallets import Wallet, post

clerk = Wallet("alice")
node, = create_network("lists", 1, "--interval", "1", *clerk.registration("registrar"))
node.start("--alone")
file = node.home / "read_model.db"


def ask(path):
    """Returns status and document, as soon as the read model is ready."""
    headers = {"Authorization": f"Bearer {node.api_key()}"} if path.startswith("private") else None
    def answer():
        status, body = fetch(f"{node.api}/v1/{path}", headers=headers)
        return status != 503 and (status, json.loads(body))
    return wait_for(path, answer)


def get(path):
    status, document = ask(path)
    assert status == 200, document
    return document


def keys(path):
    return " ".join(record["key"] for record in get(path)["records"])


def sql(query):
    with contextlib.closing(sqlite3.connect(file, timeout=60, isolation_level=None)) as database:
        return database.execute(query).fetchall()


seat = {"course": "C001", "student": "S001"}
first = clerk.submit(
    node, *map(json.loads, [student(1, "Zoë Karlsdóttir"), student(2, "Łukasz O'Brien", "Fine Arts"),
                            student(3, "Ádám Zoetemelk"), course(1)]),
    {"action": "enrol_student", **seat}, {"action": "enrol_student", **seat, "student": "S002"},
    {"action": "issue_grade", **seat, "grade": "B"})
height = get(f"transactions/{first['id']}")["height"]
clerk.submit(node, json.loads(student(1, "Zoë Karlsdóttir", "Fine Arts")) | {"action": "update_student"},
             {"action": "issue_grade", **seat, "grade": "A"})

assert sql("SELECT name FROM members WHERE is_sorted AND name != ''") == []
for path, expected in {
        "private/students?q=zoe": "S001 S003", "private/students?q=%22zoe%22": "S001",
        "private/students?q=zoe+arts": "S001", "private/students?q=lukasz%20obr": "S002",
        "private/students?sort=name": "S003 S002 S001", "private/students?sort=-name&offset=1": "S002 S003",
        "private/grades?where.grade=A": "C001/S001", "private/grades?where.grade=B": "",
        "records/students?q=zoe": "", "records/students?q=%22*)+OR": "", "records/students?sort=-": "S003 S002 S001",
        "records/students?where.department=Fine+Arts": "S001 S002", "records/nfts": "",
        f"records/students?where.department=CS&at={height}": "S001 S003",
        f"records/students?key=S003&key=S009&at={height}": "S003", "records/students?key=S002": "S002"}.items():
    assert keys(path) == expected, (path, keys(path))
assert sql("SELECT name FROM members WHERE is_sorted AND name != ''") == [("department",)]
for query, message in {"sort=name": "is private", "where.name=x": "is private", "search=x": "no parameter `search`",
                       "limit=1001": "from 0 to 1000", "after=x": "`next`", "at=99999": "no block 99999",
                       "q=%ff": "UTF-8", "at=1&q=x": "cannot be combined"}.items():
    status, problem = ask(f"records/students?{query}")
    assert status == 400 and message in problem["detail"], (query, problem)
assert "`dept`" in get("records/students?where.dept=CS")["warning"]
assert fetch(node.api + "/v1/private/students/S001/history")[0] == 401
assert {one["name"]: one["count"] for one in get("collections")["collections"]}["students"] == 3

history = get("private/students/S001/history?limit=1")
assert [(v["name"], v["action"], v["changed"]) for v in history["versions"]] == [
    ("alice", "update_student", ["department"])], history
assert get(f"history/students/S001?after={history['next']}")["versions"][0]["transaction"] == first["id"]
own = f"transactions?wallet={clerk.signer.kid}&limit=1"
older = get(f"{own}&after={get(own)['next']}")
assert [(t["id"], t["actions"]) for t in older["transactions"]] == [(first["id"], 7)] and "next" not in older

# The manual's queries are about a faculty.
faculty = Node("faculty").create_network(founder="alice", template="faculty").start("--alone")
enrolments = [{"action": "enrol_student", **seat, "student": key} for key in ("S001", "S002")]
faculty.cli("submit", json.dumps([*map(json.loads, [student(1), student(2, department="Fine Arts"), student(3),
                                                    course(1)]), *enrolments]))
faculty.cli("submit", "update_student", "id=S001", "department=Fine Arts", "reason=Transfer")
faculty.cli("submit", "update_result", "course=C001", "student=S001", "attempt=1", "grade=1.3", "reason=Exam")
wait_for("the grade", lambda: faculty.get("/v1/records/results")["height"] == faculty.status()["height"])
commands = re.findall(r"```sh\n(.*?)```", (TESTS.parent / "docs/POSTGRESQL.md").read_text(), re.S)
results = ["CS|1\nFine Arts|2\n", "|alice|update_student\n", '["C001","S001",1]|1\n', '["C001","S002",1]\n',
           'alice|0|["admin"']
for command, result in zip(commands, results, strict=True):
    output = subprocess.check_output(command.replace("~/.jotchain", str(faculty.home)), shell=True, text=True)
    assert result in output, (command, output)
faculty.kill()
assert sql("SELECT count(*) FROM events WHERE text = 'Issued grade'") == [(2,)]

for part in [*node.home.glob("read_model.db*"), node.log.name]:
    with open(part, "rb") as opened:
        assert not re.search(rb"(?i)karlsd|etemelk|o'brien|lukasz", opened.read()), part
clerk.submit(node, {"action": "erase_student", "student": "S003"})
assert keys("private/students?q=zoe") == "S001"


def read_all_rows():
    assert get("records/courses?q=ledgers&where.department=CS")["total"] == 1 + 20 * 64
    assert sql("PRAGMA integrity_check") == [("ok",)]
    return sql("SELECT * FROM history ORDER BY position, collection, key")


for batch in range(1, 21):
    assert post(node, *clerk.sign(node, *(json.loads(course(batch * 64 + i)) for i in range(64))))["status"] == "pending"
wait_until_idle([node])
node.kill()
node.start(mine=False)
rows = read_all_rows()

# The node is killed while it makes the file again, each time when it has written more.
for size in (1, 100_000, 400_000):
    node.kill()
    for part in node.home.glob("read_model.db*"):
        part.unlink()
    process = subprocess.Popen(node.process.args, env=node.env, stdout=subprocess.DEVNULL)
    log = node.home / "read_model.db-wal"
    while process.poll() is None and not (log.exists() and log.stat().st_size >= size):
        pass
    process.kill()
    assert process.wait() == -9
    node.start(mine=False)
    assert read_all_rows() == rows
assert not node.event("read_model"), "a kill must not damage the file"

file.unlink()
assert read_all_rows() == rows
sql("UPDATE stored_versions SET value = replace(value, 'Ledgers', 'Forgery')")
assert read_all_rows() == rows
node.kill()
(node.home / "read_model.db-wal").unlink()
file.write_bytes(b"damaged" * 1000)
node.start(mine=False)
assert read_all_rows() == rows

# One bit is flipped in each copy of a word, also in the search index.
node.process.terminate()
node.process.wait()
assert b"edgers" in file.read_bytes()
file.write_bytes(file.read_bytes().replace(b"edgers", b"edgerr"))
node.start(mine=False)
assert read_all_rows() == rows

node.kill()
node.start("--read-model", "off", mine=False)
assert ask("trails/courses")[0] == ask("change-log")[0] == 501
assert ask("records/courses")[0] == 501 and get("state/courses/C001")["name"] == "Ledgers"
