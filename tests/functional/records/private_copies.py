"""A private value counts as saved only while somebody could recover it, and a restored node recovers its values."""
# Threat: lost-values
import json
import shutil

from harness import FOLDER, Node, clock_ahead, fetch, student, wait_for

DAY = 86_400
office, reader, keeper = Node("office"), Node("reader"), Node("keeper")
office.create_network("copies", "--interval", 1, *reader.new_wallet("reads_students"), *keeper.new_wallet("registrar"))


def private(node):
    return node.status()["private"]


def submit(number, name):
    """Returns what the node says about the copies when the transaction is in a block."""
    answer = json.loads(office.cli("submit", student(number, name), "--json"))
    return office.get(f"/v1/transactions/{answer['id']}")["private"]


def wait_for_members(count):
    wait_for("the members", lambda: len(private(office)["members"]) == count and office.status()["ready_peers"])


def expect_shortfall(count):
    wait_for("the report", lambda: f"copy on another node: {count}." in str(office.status()["advice"]))
    assert private(office)["only_here"] == count
    assert "without a recoverable copy" in office.cli("status", code=1)
    metrics = fetch(office.api + "/metrics", headers={"Authorization": f"Bearer {office.api_key()}"})[1]
    assert f"jotchain_private_values_only_here {count}\n" in metrics.decode()


def start(days):
    for node in office, keeper:
        node.kill()
        node.env = clock_ahead(days * DAY)
    office.start("--alone", port=office.port)
    keeper.start("--member", link=office.magnet, mine=False)


# The copy of a revoked reader does not count.
office.start("--alone")
reader.start("--member", link=office.magnet, mine=False)
wait_for_members(1)
submit(1, "Zoë")
wait_for("the copy", lambda: private(office)["only_here"] == 0)
office.cli("revoke", "reader")
expect_shortfall(1)
office.cli("reinstate", "reader")
office.cli("roles", "reader", "--give", "reads_students")
wait_for("the repair", lambda: private(office)["only_here"] == 0)

# Nor does a copy whose node has been gone for two days, or a deposit that only this node could open.
reader.kill()
start(days=2)
wait_for("the deposits", lambda: private(keeper)["held_for_others"])
assert submit(2, "Yan") == "only_here"
expect_shortfall(2)

# With a backup of its key, the node can open the deposits itself.
office.cli("backup", FOLDER / "backup")
wait_for("the deposits to count", lambda: private(office)["only_here"] == 0)
assert submit(3, "Ada") == "saved"
height = office.status()["height"]
wait_for("the keeper to have the block", lambda: keeper.status()["height"] >= height)
office.kill()
shutil.rmtree(office.home)
office.cli("restore", FOLDER / "backup", "--old-node-is-gone")
office.start("--member", "--peer", f"127.0.0.1:{keeper.port}", port=office.port, mine=False)
wait_for("the name", lambda: private(office)["values"] == 3 and private(office)["is_current"])
assert json.loads(office.cli("state", "students", "S003"))["name"] == "Ada"
