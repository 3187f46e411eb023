"""A node checks a spreadsheet with the rights of its caller, keeps nothing of it, and reads large bodies only from
members."""
# Threat: uploaded-file, upload-flood
import io
import json
import pathlib
import signal
import socket
import zipfile

from cases import run_tests
from harness import FOLDER, Node, fetch, read_files, student, wait_for
from previews import request_preview
from signin import Wallet, call

HEADER = "id,name,department,notes\n"
STUDENTS = "/v1/import/register_student"
reader, clerk, guest, other = (Wallet(name) for name in ("alice", "bob", "carol", "dave"))
node = Node("founder").create_network(
    "test", *reader.registration("registrar,reads_students"), *clerk.registration("registrar"),
    *guest.registration("teacher"), *other.registration("registrar")).start("--log-level", "trace")
node.cli("submit", student(1))
READER, CLERK, GUEST, OTHER = (wallet.log_in(node) for wallet in (reader, clerk, guest, other))


def announce(path: str, token: str, size: int = 30 << 20) -> tuple[int, socket.socket]:
    """Sends only a header.  Returns the status, which is 100 if the node wants the body."""
    connection = socket.create_connection(("127.0.0.1", int(node.api.rpartition(":")[2])), timeout=60)
    kind = "json" if path == "/v1/workbook" else "octet-stream"
    connection.sendall(f"POST {path} HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/{kind}\r\n"
                       f"Authorization: Bearer {token}\r\nContent-Length: {size}\r\n"
                       "Expect: 100-continue\r\n\r\n".encode())
    return int(connection.recv(4096).split()[1]), connection


def begin_large_check(token: str) -> socket.socket:
    """The answer does not fit into the buffers of the kernel, so the check cannot end before the client reads it."""
    body = b'{"check":true}\n' + (HEADER + "".join(f"L{i},Ann,Law,{'x' * 20_000}\n" for i in range(1_000))).encode()
    status, connection = announce(STUDENTS, token, len(body))
    assert status == 100
    connection.sendall(body)
    assert connection.recv(12) == b"HTTP/1.1 200"
    return connection


def wait_for_slot(token: str) -> None:
    wait_for("the slot", lambda: request_preview(node, token, "register_student", HEADER).status == 200)


def test_rows() -> None:
    text = HEADER + "S001,Jane Doe,CS,\nS2,Xanthippe,Law,Quokka\nS3,,Law,\nS4,Bo,Law,\nS5,Berg, Anna,Law,\n"
    preview = request_preview(node, READER, "register_student", text)
    assert [column.get("field") for column in preview.file["columns"]] == [
        "student.id", "student.name", "student.department", None]
    assert (preview.file["rows"], preview.rows, preview.last) == (5, [], {"done": True})
    rows = request_preview(node, READER, "register_student", text, check=True, left_out=[5]).rows
    assert [(row["status"], row.get("fault", {}).get("code")) for row in rows] == [
        ("corrected", None), ("new", None), ("faulty", "missing"), ("faulty", "left_out"), ("faulty", "too_many_cells")]
    assert rows[0]["changes"] == [{"member": "name", "before": "John Doe", "after": "Jane Doe"}]
    assert (rows[0]["given"]["action"], rows[0]["action"]["action"]) == ("register_student", "update_student")
    edits = [{"row": 4, "column": 1, "text": "Cy"}]
    edited = request_preview(node, READER, "register_student", text, check=True, edits=edits).rows[2]
    assert (edited["status"], edited["action"]["student"]["name"]) == ("new", "Cy")

    # A private value needs the role and the scope, although the node can read it.
    for token in CLERK, reader.log_in(node, scope="sessions"):
        rows = request_preview(node, token, "register_student", text, check=True).rows
        assert rows[0]["status"] == "corrected" and "John Doe" not in json.dumps(rows)
    for file, content in (read_files(node.home) | {"log": pathlib.Path(node.log.name).read_bytes()}).items():
        assert not any(word in content for word in (b"Xanthippe", b"Quokka")), file


def test_questions_and_refusals() -> None:
    text = "id,name,department,born\nS7,Ann,Law,01/02/2004\n"
    preview = request_preview(node, READER, "register_student", text, check=True)
    assert [question["option"] for question in preview.file["questions"]] == ["date-order"] and not preview.rows
    (row,) = request_preview(node, READER, "register_student", text, check=True, date_order="mdy").rows
    assert row["action"]["student"]["born"] == "2004-01-02"
    for content, code in ("", "unreadable"), (text, "bad_choice"):
        last = request_preview(node, READER, "register_student", content, maps=["#9=id"]).last
        assert last["refusal"]["code"] == code
    for options in {"other": 1}, {"check": 1}, {"left_out": [-1]}, {"edits": [{"row": 2, "column": 256, "text": ""}]}:
        assert request_preview(node, READER, "register_student", text, **options).status == 400, options


def test_workbook() -> None:
    def write(rows: object, **more: object) -> tuple[int, bytes]:
        return fetch(node.api + "/v1/workbook",
                     json.dumps({"name": "a", "rows": rows, **more}, separators=(",", ":")).encode(),
                     {"Authorization": f"Bearer {READER}", "Content-Type": "application/json"})
    status, workbook = write([["id", "name", "department"], ["007", "Zoë", "Law"]])
    assert status == 200 and zipfile.is_zipfile(io.BytesIO(workbook))
    assert request_preview(node, READER, "register_student", workbook, check=True).rows[0]["record"] == "students/007"
    workbook = write([["id", "name", "department"], ["1.50", "Zoë", "1.50"]], formats=["decimal:2", 7])[1]
    with zipfile.ZipFile(io.BytesIO(workbook)) as parts:
        assert parts.read("xl/worksheets/sheet1.xml").count(b"<v>1.50</v>") == 1
    assert (write(1)[0], write([1])[0], write([[0] * 3_000_001])[0]) == (400, 400, 413)
    assert write([["id"], ["1"]], labels="de") == write([["id"], ["1"]])
    for rows, language in ([["id"], []], "de"), ([], "de"), ([1], "de"), ([["id"]], 1):
        assert write(rows, labels=language)[0] == 400, rows


def test_large_bodies() -> None:
    for path, token, status in [(STUDENTS, "", 401), (STUDENTS, READER[:-4] + "AAAA", 401), ("/v1/workbook", "", 401),
                                (STUDENTS, GUEST, 422), (STUDENTS, node.api_key(), 403),
                                ("/v1/import/none", READER, 404), ("/v1/dry-run", READER, 413)]:
        assert announce(path, token)[0] == status, (path, status)
    assert announce(STUDENTS, READER, 37 << 20)[0] == 413
    waiting = [announce(STUDENTS, token) for token in (READER, CLERK, OTHER)]
    assert [status for status, _ in waiting] == [100] * 3
    assert (announce(STUDENTS, READER)[0], announce("/v1/workbook", GUEST)[0]) == (429, 503)
    for _, connection in waiting:
        connection.close()
    for token in READER, CLERK, OTHER:
        wait_for_slot(token)


def test_token_that_ends_during_the_upload() -> None:
    token, body = reader.log_in(node), b"{}\n" + HEADER.encode() + b"\n" * 200_000
    status, connection = announce(STUDENTS, token, len(body))
    assert (status, call(node, "/v1/logout", token, {})[0]) == (100, 200)
    connection.sendall(body)
    assert json.loads(connection.makefile("rb").readlines()[-1])["code"] == "unauthorized"


def test_records_that_differ_only_in_their_keys() -> None:
    contract = FOLDER / "seats.jot"
    contract.write_text("""version 1;
        type Seat { room: string(1..32); }
        collection seats: Seat;
        action take(id: string(1..32), room: string(1..32)) {
            require(!exists(seats[id]), "This seat is taken.");
            seats[id] = { room };
        }""")
    node.cli("contract", "register", contract)
    for key in "a", "b/1":
        node.cli("submit", "take", f"id={key}", "room=Hall")
    rows = request_preview(node, READER, "take", "id,room\nb/1,Hall\nc,Hall\na,Attic\n", check=True).rows
    assert [row["status"] for row in rows] == ["unchanged", "new", "faulty"], rows


def test_client_that_leaves() -> None:
    with begin_large_check(READER):
        assert request_preview(node, READER, "register_student", HEADER).status == 429
        assert call(node, "/v1/dry-run", READER, {"wallet": reader.id, "actions": [json.loads(student(2))]})[0] == 200
    wait_for_slot(READER)


def test_stop() -> None:
    """This case must be the last one."""
    with begin_large_check(READER):
        node.kill(signal.SIGTERM)
        assert node.process.returncode == 0


run_tests()
