"""The template `faculty`, the way to it from `university`, and the upgrade of `membership`."""
import http.client
import json
import pathlib
import re
import subprocess
import urllib.request
import zipfile

from attached import wait_for_files
from browser.attachments import write_png
from harness import ENV, JOTCHAIN, TESTS, Node, fetch, jotchain
from signin import call

ROOT = TESTS.parent
PLACE = b"Exif\0\x0060N 25E."


def find_commands(page: str, heading: str) -> str:
    section = (ROOT / "docs" / page).read_text().split(f"# {heading}\n")[1].split("\n#")[0]
    return "".join(re.findall(r"^```sh\n(.*?)^```$", section, re.DOTALL | re.MULTILINE))


def run_shell(commands: str) -> str:
    env = ENV | {"PATH": f"{pathlib.Path(JOTCHAIN).resolve().parent}:{ENV['PATH']}"}
    result = subprocess.run(["bash", "-ec", commands], env=env, capture_output=True, text=True, timeout=300,
                            check=False)
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout


def submit(node: Node, *actions: dict, code: int = 0) -> str:
    return node.cli("submit", "--final", json.dumps(actions), code=code)


def start_faculty() -> Node:
    return Node("faculty").create_network(key="founder", template="faculty").start("--alone")


def test_the_rules_of_the_contract() -> None:
    source = (ROOT / "contracts/faculty/faculty.jot").read_text()
    pathlib.Path("cases.jot").write_text(source + (TESTS / "contracts/faculty_cases.txt").read_text())
    assert "16 passed, 0 failed" in jotchain("contract", "test", "cases.jot")


def test_the_gallery_serves_only_files_whose_bytes_are_a_picture() -> None:
    node = start_faculty()
    node.cli("roles", node.status()["wallet"], "--give", "artist")
    files = {"dawn.png": write_png("dawn.png").read_bytes(), "poem.txt": b"A poem about the dawn",
             "script.png": b'<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>',
             "dusk.png": b"\xff\xd8\xff\xe0" + bytes(20), "noon.webp": b"RIFF\0\0\0\0WEBPVP8 " + bytes(20),
             "photo.jpg": b"\xff\xd8\xff\xe1\0\x10" + PLACE + b"\xff\xda\0\2" + b"pixels" * 50_000 + b"\xff\xd9"}
    for name, content in files.items():
        pathlib.Path(name).write_bytes(content)
        node.cli("submit", "--final", "generate_nft", f"nft.id={name}", f"nft.name={name}", "nft.metadata.artist=A",
                 "nft.metadata.creation_date=May", "nft.metadata.description=D", f"file=@{name}")
    wait_for_files(node, stored=len(files))
    switch = {"collection": "nfts", "view": "Gallery", "version": 4, "on": True}
    assert call(node, "/v1/published", node.api_key(), switch)[0] == 200
    listed = call(node, "/published/nfts/Gallery?format=json")[1]["records"]
    paths = {one["name"]: one["file"] for one in listed}
    assert paths.keys() == files.keys() - {"poem.txt"}
    for name, kind in ("dawn.png", "png"), ("dusk.png", "jpeg"), ("noon.webp", "webp"):
        with urllib.request.urlopen(node.api + paths[name]) as answer:
            assert (answer.headers["Content-Type"], answer.read()) == (f"image/{kind}", files[name])
            assert answer.headers["X-Content-Type-Options"] == "nosniff"
    assert fetch(node.api + paths["script.png"])[0] == 404
    with urllib.request.urlopen(node.api + paths["photo.jpg"]) as answer:
        assert answer.read() == files["photo.jpg"].replace(PLACE, bytes(len(PLACE)))

    # With HTTP/2, a browser asks for all pictures at once.  They leave the budget of pages alone.
    readers = [http.client.HTTPConnection(node.api.removeprefix("http://")) for _ in range(100)]
    for reader in readers:
        reader.connect()
    for reader in readers:
        reader.request("GET", paths["dawn.png"])
    assert fetch(node.api + "/published/nfts/Gallery")[0] == 200
    assert {reader.getresponse().status for reader in readers} == {200}
    assert call(node, "/v1/published", node.api_key(), switch | {"on": False})[0] == 200
    assert fetch(node.api + paths["dawn.png"])[0] == 404


def test_an_outsider_checks_a_result_and_its_ballots_offline() -> None:
    node = start_faculty()
    node.cli("submit", TESTS / "contracts/four_calls.json")
    voter, network = node.status()["wallet"], node.get("/v1/network")["id"]
    submit(node, {"action": "add_voter", "account": voter},
           {"action": "open_vote", "subject": "Dean", "closes": "2099-01-01T00:00:00Z", "quorum": 1,
            "majority": "simple", "candidates": ["Ada", "Bo"]},
           {"action": "cast_vote", "choice": '["1",2]'})
    make, verify = find_commands("TEMPLATES.md", "Votes").splitlines()
    run_shell(f"{make} --home {node.home}")
    assert "founder" in node.cli("export", "voters", "--view", "Present roll", "--labels")
    node.kill()
    verdict = run_shell(verify.replace("NETWORK_ID", network))
    assert verdict.startswith("VERIFIED") and "ballots. Rows: 1." in verdict, verdict
    with zipfile.ZipFile("votes.zip") as genuine, zipfile.ZipFile("forged.zip", "w") as forged:
        assert re.search(b'"state":"elected".*"winner":"Bo"', genuine.read("trails/votes.txt"))
        for name in genuine.namelist():
            content = genuine.read(name)
            forged.writestr(name, content.replace(b'",2]', b'",1]') if name == "trails/ballots.txt" else content)
    assert "ballots" in jotchain("verify", "forged.zip", "--network", network, code=1)


def test_a_university_moves_to_a_faculty_as_the_manual_says(node: Node) -> None:
    submit(node, {"action": "add_course", "course": {"id": "C/1", "name": "Law", "department": "Law", "capacity": 2}},
           {"action": "register_student", "student": {"id": "007", "name": "Zoë", "born": "2004-05-17",
                                                      "department": "Law"}},
           {"action": "register_student", "student": {"id": "008", "name": "Max", "department": "Law"}},
           *({"action": "enrol_student", "course": "C/1", "student": key} for key in ("007", "008")),
           {"action": "issue_grade", "course": "C/1", "student": "007", "grade": "1.3"})
    new = start_faculty()
    run_shell(find_commands("OLDER_NETWORKS.md", "From university to faculty")
              .replace("--home old", f"--home {node.home}").replace("--home new", f"--home {new.home}"))
    assert new.cli("export", "students", "--columns", "id,name,born,credits,average").splitlines()[1:] == [
        "007,Zoë,2004-05-17,5,1.30", "008,Max,,0,"]
    assert [row["state"] for row in new.records("results").values()] == ["final", "open"]
    assert "from 1.0 to 5.0" in new.cli("submit", "update_result", "course=C/1", "student=008", "attempt=1",
                                        "grade=6", "reason=Late", code=1)


def test_an_open_decision_of_membership_keeps_its_rules() -> None:
    released = map(json.loads, (TESTS / "released/6761c5f/sources.jsonl").read_text().splitlines())
    source = next(one["source"] for one in released if one["file"].endswith("membership.jot"))
    pathlib.Path("old.jot").write_text(source)
    node = Node("club").create_network(key="founder", template="old.jot").start("--alone")

    def add(number: str) -> dict:
        return {"action": "create_member", "record": {"number": number, "name": "A", "joined": "2020-01-01"}}

    def move(key: str) -> dict:
        return {"action": "create_decision", "record": {"id": key, "subject": "Roof", "motion": "Repair it."}}

    def vote(decision: str, member: str) -> dict:
        return {"action": "record_vote", "decision": decision, "member": member, "choice": "yes"}

    submit(node, add("M1"), move("old"), vote("old", "M1"))
    node.cli("contract", "register", "membership")
    submit(node, move("new"), add("M2"), vote("old", "M2"), vote("new", "M1"),
           {"action": "close_decision", "decision": "old"})
    assert "not on the roll" in submit(node, vote("new", "M2"), code=1)
    assert {key: (one["state"], one["yes"]) for key, one in node.records("decisions").items()} == {
        "old": ("accepted", 2), "new": ("open", 1)}
    submit(node, {"action": "create_member", "record": {"number": "M3", "name": "A", "joined": "2999-01-01"}})
    node.cli("submit", "--final", "update_member", "number=M1", "left=2999-01-01")
    node.cli("submit", "--final", "update_member", "number=M2", "left=2020-01-02")
    assert list(json.loads(node.cli("state", "members", "--view", "Current members"))) == ["M1"]
