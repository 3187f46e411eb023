"""A collection with `keep history` keeps replaced values, files and reasons for a year, also on a node that joins then.
After an erasure, or at the end of their period, they are in no file of any node."""
import json
import signal

from attached import operator, stored_path, upload, wait_for_files
from cases import run_tests
from disclosures import open_disclosure
from harness import ENV, Node, clock_ahead, fetch, read_files, wait_for, wait_until_idle
from jwe import decrypt_key_file, decrypt_private_log
from laboratories import register_contract

DAY = 86_400
CONTRACT = """contract staff version 1;
collection patients keep history {
    key id: string(1..9);
    name: private string(1..99);
    scan?: private file;
    create, update, delete, erase by admin;
}
collection visitors keep history 1 years {
    key id: string(1..9);
    name: private string(1..99);
    create, update, erase by admin;
}
"""
READER = "reads_patients,reads_visitors"
office, keeper, newcomer = Node("office"), Node("keeper"), Node("newcomer")
office.create_network("staff", *keeper.new_wallet("clerk"), *newcomer.new_wallet(READER), founder="office",
                      template="none")


def start(days, *readers):
    for node in office, keeper, *readers:
        node.kill(signal.SIGTERM)
        node.env = clock_ahead(days * DAY)
    office.start("--alone", port=office.port or -1)
    for node in keeper, *readers:
        node.start("--member", link=office.magnet, mine=False)
    wait_for("a member to confirm the time", lambda: "clock_jump" not in office.status())


def submit(action, **arguments):
    office.cli("submit", "--final", json.dumps({"action": action, **arguments}))


def history(node, collection, key):
    return [json.loads(line) for line in node.cli("history", collection, key, "--json").splitlines()]


def names(node, collection, key):
    return [version["value"]["name"] for version in history(node, collection, key) if version.get("value")]


def stored_texts(node):
    """Returns the texts and the names of the files that the key of this node opens."""
    keys = decrypt_key_file((node.home / "private.jwe").read_text(), ENV["JOTCHAIN_PASSPHRASE"])
    entries = decrypt_private_log((node.home / "private.log").read_bytes(), keys)
    values = [open_disclosure(entry["disclosure"]) for entry in entries if "disclosure" in entry]
    return {value["name"] if isinstance(value, dict) else value for value in values}


def private(node):
    return node.status()["private"]


start(0)
register_contract(office, CONTRACT)
office.cli("roles", "office", "--give", READER)
wait_for("the roles", lambda: "patients" in private(office)["reads"])
scans = {key: upload(office, key.encode() * 999, private=1, name=f"{key}.pdf") for key in ("kept", "erased")}
for key, scan in scans.items():
    submit("create_patient", record={"id": key, "name": f"First {key}", "scan": scan})
    submit("update_patient", record={"id": key, "name": f"Second {key}"}, revision=1, reason=f"Reason {key}")
    submit("delete_patient", id=key)
submit("create_visitor", record={"id": "v", "name": "First visitor"})
submit("update_visitor", record={"id": "v", "name": "Second visitor"}, revision=1)
KEPT, ERASED = ({f"First {key}", f"Second {key}", f"Reason {key}", f"{key}.pdf"} for key in scans)

start(365, newcomer)
submit("create_visitor", record={"id": "w", "name": "Later visitor"})
wait_for("the values", lambda: private(newcomer)["values"] == 11)
wait_for_files(newcomer, stored=2)


def test_a_newcomer_reads_the_earlier_values_and_files_after_a_year():
    assert names(newcomer, "patients", "kept") == ["Second kept", "First kept"]
    assert "Reason kept" in newcomer.cli("history", "patients", "kept")
    assert stored_path(newcomer, scans["kept"]).exists()


def test_no_search_finds_an_earlier_value():
    assert "Second visitor" in newcomer.cli("state", "visitors", "--search", "Second")
    assert "visitor" not in newcomer.cli("state", "visitors", "--search", "First", "--json")


def test_only_a_reader_gets_disclosures():
    version = office.get("/v1/history/patients/kept")["versions"][-1]
    wanted = {"key": "kept", "digest": version["value"]["name"][0]["..."], "height": version["height"]}

    def ask(node, *values):
        body = json.dumps({"collection": "patients", "values": values}).encode()
        headers = operator(node) | {"Content-Type": "application/json"}
        status, answer = fetch(f"{node.api}/v1/disclosures", body, headers)
        return json.loads(answer)["items"] if status == 200 else status
    found, unknown = ask(newcomer, wanted, wanted | {"key": "other"})
    assert found["value"] == "First kept" and "value" not in unknown
    wait_until_idle([office, keeper, newcomer])  # a node that is behind refuses for that reason
    assert (status := ask(keeper, wanted)) == 403, status
    assert ask(newcomer, {"key": "kept"}) == ask(newcomer, wanted | {"transaction": "x"}) == 400


def test_erased_and_expired_values_are_in_no_file():
    submit("erase_patient", id="erased", erased=["name", "scan"], reason="On request")
    wait_until_idle([office, keeper, newcomer])
    start(365 + 8, newcomer)
    submit("update_visitor", record={"id": "w"}, revision=1)
    for node in office, newcomer:
        wait_for("the deletion", lambda node=node: private(node)["values"] == 6)
        assert stored_texts(node) == KEPT | {"Second visitor", "Later visitor"}
    for node in office, keeper, newcomer:
        wait_for("the file to go", lambda node=node: not stored_path(node, scans["erased"]).exists())
    assert stored_path(newcomer, scans["kept"]).exists()
    contents = b"".join(content for node in (office, keeper, newcomer) for content in read_files(node.home).values())
    assert not [text for text in ERASED | {"First visitor"} if text.encode() in contents]
    assert names(newcomer, "patients", "erased") == [{"...": "deleted"}] * 2


run_tests()
