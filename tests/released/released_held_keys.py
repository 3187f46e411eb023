"""The libraries of earlier releases verify proofs that have the record of a wallet whose key a node holds.  Those
that know statements verify the trails of a change by this wallet, under the number of their own format."""
import json
import shutil
import sys

from archives import REGISTER_RELEASES, RELEASES
from auditing.verifiers import pack, unpack, with_scope
from browser.office import ANNA, IVO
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


def check_proofs(node):
    (FOLDER / "note.txt").write_text("Note")
    jotchain("notarise", FOLDER / "note.txt", "-o", FOLDER / "note.proof", "--home", IVO.home, "--node", node.api)
    node.cli("proof", f"wallets/{IVO.id}", "-o", FOLDER / "wallet.jwt")
    for release in RELEASES:
        library = extract_old_sources(release, FOLDER / release, "clients") / "clients/js/src/node.js"
        output = run("node", "--input-type=module", "-e", VERIFY, library, node.network, FOLDER / "wallet.jwt",
                     FOLDER / "note.proof")
        assert json.loads(output) == [True, None if release == "eab3a6f" else IVO.name], output


def check_statements(node, releases):
    IVO.submit(node, {"action": "create_lot", "record": {"id": "L1"}})
    wait_until_idle([node])
    node.cli("statement", "lots", "-o", node.home / "lots.zip")
    for release in releases:
        statement = pack(with_scope(unpack(node.home / "lots.zip"), statement=1 if release == "62f6275" else 2))
        extract_old_sources(release, FOLDER / f"{release}.{node.network}", "clients")
        old = extract_old_sources(release, FOLDER / f"{release}.{node.network}", "verifiers")
        for command in (("node", "--input-type=module", "-e", VERIFY_STATEMENT, old / "clients/js/src/node.js"),
                        (sys.executable, old / "verifiers/verify_statement.py")):
            lots = json.loads(run(*command, statement, node.network))["collections"]["lots"]
            assert list(lots["rows"]) == ["L1"] and lots["held"]["changes"] == 1, lots


shutil.copytree(ANNA.home, FOLDER / "only_wallet")
node = start_held_keys()
check_proofs(node)
check_statements(node, [release for release in REGISTER_RELEASES if release != "62f6275"])
node.kill()
shutil.rmtree(node.home)
(FOLDER / "only_wallet").rename(node.home)

# The script of 62f6275 reads only whole contracts.
check_statements(start_held_keys("--protocol-version", 3), REGISTER_RELEASES)
