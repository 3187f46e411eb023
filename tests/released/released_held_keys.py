"""The libraries of earlier releases verify proofs that have the record of a wallet whose key a node holds.  Those
that know statements verify the trails of a change by this wallet, under the number of their own format."""
import json
import sys

from archives import REGISTER_RELEASES, RELEASES
from auditing.verifiers import pack, unpack, with_scope
from browser.office import IVO
from harness import FOLDER, jotchain, wait_until_idle
from held_keys import start_held_keys
from libraries import run
from releases.packages import extract_old_sources

VERIFY = """
import {readFileSync} from "node:fs";
const [library, network, proof, notarised] = process.argv.slice(1);
const jot = await import(library), read = (path) => readFileSync(path, "utf8").trim();
const {records: [{value}]} = await jot.verifyProof(read(proof), {network});
console.log(JSON.stringify([value.held, (await jot.verifyNotaryProof?.(read(notarised), {network}))?.name]));
"""
VERIFY_STATEMENT = """
import {readFileSync} from "node:fs";
const [library, file, network] = process.argv.slice(1), jot = await import(library);
console.log(JSON.stringify((await jot.verifyStatement(new Blob([readFileSync(file)]), {network})).report));
"""

# The script of 0.4.0 reads only whole contracts.  released_parts_test.py has those in parts.
node = start_held_keys("--protocol-version", 3)
(FOLDER / "note.txt").write_text("Note")
jotchain("notarise", FOLDER / "note.txt", "-o", FOLDER / "note.proof", "--home", IVO.home, "--node", node.api)
node.cli("proof", f"wallets/{IVO.id}", "-o", FOLDER / "wallet.jwt")
for release in RELEASES:
    library = extract_old_sources(release, FOLDER / release, "clients") / "clients/js/src/node.js"
    output = run("node", "--input-type=module", "-e", VERIFY, library, node.network, FOLDER / "wallet.jwt",
                 FOLDER / "note.proof")
    assert json.loads(output) == [True, None if release == "eab3a6f" else IVO.name], output

IVO.submit(node, {"action": "create_lot", "record": {"id": "L1"}})
wait_until_idle([node])
node.cli("statement", "lots", "-o", FOLDER / "lots.zip")
for release in REGISTER_RELEASES:
    statement = pack(with_scope(unpack(FOLDER / "lots.zip"), statement=1 if release == "62f6275" else 2))
    old = extract_old_sources(release, FOLDER / release, "verifiers")
    for command in (("node", "--input-type=module", "-e", VERIFY_STATEMENT, old / "clients/js/src/node.js"),
                    (sys.executable, old / "verifiers/verify_statement.py")):
        lots = json.loads(run(*command, statement, node.network))["collections"]["lots"]
        assert list(lots["rows"]) == ["L1"] and lots["held"]["changes"] == 1, lots
