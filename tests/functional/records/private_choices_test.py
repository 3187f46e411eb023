"""Each way to a private column refuses a value that is not one of its choices."""
import json
import pathlib
import subprocess

import pytest

from disclosures import seal_value
from harness import TESTS, Node
from jotchain import ArgumentError
from jotchain.schema import Sealer
from wallets import Wallet, post

SOURCE = """contract office version 1;
collection licences keep history {
    key id: string(1..9);
    status: private string("Applied", "Granted");
    create, update, erase by admin;
}"""
SEAL_IN_JAVASCRIPT = """const [library, schema, value] = process.argv.slice(1);
const {Sealer} = await import(library);
await new Sealer().seal(JSON.parse(schema), JSON.parse(value)).catch(({path}) => console.log(path.join(".")));"""


def test_a_misspelt_choice_is_refused(node: Node) -> None:
    pathlib.Path("office.jot").write_text(SOURCE)
    node.cli("contract", "register", "office.jot")
    assert "Granted" in node.cli("submit", "create_licence", "id=L1", "status=Grnated", code=1)
    pathlib.Path("licences.csv").write_text("id,status\nL1,Grnated\n")
    assert "Granted" in node.cli("import", "licences.csv", "--action", "licences", "--yes", code=1)

    schema = node.get("/v1/functions/create_licence")["params"]
    arguments = {"record": {"id": "L1", "status": "Grnated"}}
    with pytest.raises(ArgumentError, match="status"):
        Sealer().seal(schema, arguments)
    assert subprocess.check_output(
        ["node", "--input-type=module", "-e", SEAL_IN_JAVASCRIPT, TESTS.parent / "clients/js/src/index.js",
         json.dumps(schema), json.dumps(arguments)], text=True) == "record.status\n"

    record = {"id": "L1", "status": seal_value("Grnated", disclosures := [])}
    token, _ = Wallet("founder").sign(node, {"action": "create_licence", "record": record})
    refusal = post(node, token, disclosures)
    assert refusal["name"] == "bad_arguments" and "status" in refusal["detail"], refusal
