"""SQL and the JavaScript verifier read old records as tests/modules/current_forms.json says."""
import json

from harness import CLIENTS, FOLDER, TESTS, create_network, wait_for
from libraries import run
from postgres import Server, start_replicate

VECTORS = json.loads((TESTS / "modules/current_forms.json").read_text())
CURRENT = [case["current"] for case in VECTORS["cases"]]
READ_IN_JAVASCRIPT = """
const {readShownValues} = await import(process.argv[1]);
const [contract, cases] = JSON.parse(process.argv[2]);
console.log(JSON.stringify(cases.map(({stored}) => readShownValues({contract, collection: "things"},
  {record: stored.id, members: ["id", "name", "size", "revision"]}, () => stored))));
"""

node, copy = create_network("forms", 2, "--interval", 1)
node.start("--alone")
(FOLDER / "c.jot").write_text(VECTORS["source"])
node.cli("contract", "register", FOLDER / "c.jot")

arguments = CLIENTS / "js/src/shown_values.js", json.dumps([node.get("/v1/contracts/c"), VECTORS["cases"]])
assert json.loads(run("node", "--input-type=module", "-e", READ_IN_JAVASCRIPT, *arguments)) == CURRENT

server = Server(fsync="off")
start_replicate(copy, server.url, node.magnet)
wait_for("the view", lambda: server.sql("SELECT to_regclass('jotchain_views.things')"))
for stored in (case["stored"] for case in VECTORS["cases"]):
    server.sql(f"INSERT INTO jotchain.records VALUES ('things', '{stored['id']}', '{json.dumps(stored)}')")
rows = {row.pop("key"): row for row in server.rows("SELECT * FROM jotchain_views.things")}
assert rows == {current["id"]: {"name": None} | current for current in CURRENT}, rows
