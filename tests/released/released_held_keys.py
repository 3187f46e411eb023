"""The libraries of earlier releases verify proofs that have the record of a wallet whose key a node holds."""
import json

from archives import RELEASES
from browser.office import IVO
from harness import FOLDER, jotchain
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

node = start_held_keys()
(FOLDER / "note.txt").write_text("Note")
jotchain("notarise", FOLDER / "note.txt", "-o", FOLDER / "note.proof", "--home", IVO.home, "--node", node.api)
node.cli("proof", f"wallets/{IVO.id}", "-o", FOLDER / "wallet.jwt")
for release in RELEASES:
    library = extract_old_sources(release, FOLDER / release, "clients") / "clients/js/src/node.js"
    output = run("node", "--input-type=module", "-e", VERIFY, library, node.network, FOLDER / "wallet.jwt",
                 FOLDER / "note.proof")
    assert json.loads(output) == [True, None if release == "eab3a6f" else IVO.name], output
