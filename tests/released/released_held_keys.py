"""Auditors keep their verifiers.  Those of the last release verify proofs that have the record of a wallet whose key a
node holds, and a statement with a change by this wallet."""
import json
import sys

from archives import LAST_RELEASE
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
console.log(JSON.stringify([value.held, (await jot.verifyNotaryProof(read(notarised), {network})).name]));
"""
VERIFY_STATEMENT = """
import {readFileSync} from "node:fs";
const [library, file, network] = process.argv.slice(1), jot = await import(library);
console.log(JSON.stringify((await jot.verifyStatement(new Blob([readFileSync(file)]), {network})).report));
"""


def check_proofs(node):
    (FOLDER / "note.txt").write_text("Note")
    jotchain("notarise", FOLDER / "note.txt", "-o", FOLDER / "note.proof", "--home", IVO.home, "--node", node.api)
    node.cli("proof", f"wallets/{IVO.id}", "-o", FOLDER / "wallet.jwt")
    output = run("node", "--input-type=module", "-e", VERIFY, LIBRARY, node.network, FOLDER / "wallet.jwt",
                 FOLDER / "note.proof")
    assert json.loads(output) == [True, IVO.name], output


def check_statement(node):
    IVO.submit(node, {"action": "create_lot", "record": {"id": "L1"}})
    wait_until_idle([node])
    node.cli("statement", "lots", "-o", FOLDER / "lots.zip")
    for command in (("node", "--input-type=module", "-e", VERIFY_STATEMENT, LIBRARY),
                    (sys.executable, OLD / "verifiers/verify_statement.py")):
        lots = json.loads(run(*command, FOLDER / "lots.zip", node.network))["collections"]["lots"]
        assert list(lots["rows"]) == ["L1"] and lots["held"]["changes"] == 1, lots


OLD = extract_old_sources(LAST_RELEASE, FOLDER / "old", "clients", "verifiers")
LIBRARY = OLD / "clients/js/src/node.js"
node = start_held_keys()
check_proofs(node)
check_statement(node)
