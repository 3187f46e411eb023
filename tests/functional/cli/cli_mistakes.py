"""Mistakes that would look like success are errors with a suggestion, and names that the user gave are
used later.  Wrong answers of a server, and texts of a contract, cannot harm the user."""
import json

from harness import ENV, FOLDER, Node, jotchain, student

from servers import QuietHandler, serve
founder, member = Node("alice"), Node("bob")
founder.cli("wallet", "new", "--name", "alice")
member.cli("wallet", "new", "--name", "bob")
assert "1 to 64 characters" in jotchain("wallet", "new", "--name", "x" * 65, "--home",
                                        FOLDER / "long", code=2)
founder.create_network("registry").start("--alone")
wallets = founder.get("/v1/state/wallets")
assert [wallet["name"] for wallet in wallets.values()] == ["alice"], wallets

# A node without peers does not know whether it is up to date.
output = founder.cli("status")
assert "up to date" not in output and "no peer is connected" in output, output

# A collection that does not exist is an error, not an empty collection.
founder.cli("submit", student(1))
assert "Did you mean students?" in founder.cli("state", "student", code=1)
assert "Did you mean students?" in founder.cli("state", "student", "S001", code=1)
assert founder.cli("state", "grades") == "{}"

# A role that no function uses was probably mistyped.
token = FOLDER / "bob.token"
token.write_text(member.cli("wallet", "token", "--network", founder.network) + "\n")
output = founder.cli("admit", token, "--role", "registar", code=2)
assert "Did you mean registrar?" in output and "--new-role" in output, output
founder.cli("admit", token, "--role", "registrar")
assert "Did you mean miner?" in founder.cli("roles", "bob", "minr", code=2)
founder.cli("roles", "bob", "registrar,teacher")
founder.cli("roles", "bob", "archivist,registrar", "--new-role")
roles = {wallet["name"]: wallet["roles"] for wallet in founder.get("/v1/state/wallets").values()}
assert roles["bob"] == ["archivist", "registrar"], roles

# Ids can begin with a hyphen.  They are not options.
identity = "-" + "A" * 42
for arguments in (("roles", identity, "miner"), ("revoke", identity), ("wallet", "set-key", "x", "--of", identity)):
    output = founder.cli(*arguments, code=2)
    assert f"No registered wallet has the id or name {identity}." in output, output
assert "There is no such record" in founder.cli("state", "wallets", identity, code=1)

# An NFT cannot be lost by transferring it to an id that no wallet has.
nft = {"id": "N1", "name": "Rare", "metadata": {"artist": "Alice", "creation_date": "2024-11-23",
                                                "description": "A rare piece"}}
founder.cli("submit", json.dumps({"action": "generate_nft", "nft": nft}))
ids = {wallet["name"]: identity for identity, wallet in founder.get("/v1/state/wallets").items()}
for identity, code in (("A" * 43, 1), (ids["bob"], 0)):
    output = founder.cli("submit", json.dumps({"action": "transfer_nft", "id": "N1", "to": identity}),
                         code=code)
    assert code == 0 or "no registered wallet has this id" in output, output
assert founder.get("/v1/state/nfts/N1")["owner"] == ids["bob"]

# Links, directories and blocks that do not exist.
assert "The link may be incomplete" in jotchain("join", founder.magnet[:60], "--home", FOLDER / "cut", code=1)
assert "alic does not exist" in jotchain("network", "link", "--home", FOLDER / "alic", code=2)
output = founder.cli("block", "export", "0", "9999", code=1)
assert output.startswith("error: The chain has only blocks 0 to "), output

# Nothing is lost, so `resubmit` does not need a passphrase.
no_passphrase = {name: value for name, value in ENV.items() if name != "JOTCHAIN_PASSPHRASE"}
assert "No transaction" in jotchain("resubmit", "--home", founder.home, env=no_passphrase)

# A contract cannot send commands to the terminal of the user who calls it.
contract = FOLDER / "escape.jot"
contract.write_text(r'''version 1;
collection notes: int;
action write_note(text: string(1..9)) { require(text == "ok", "\u001b[31mred"); notes[text] = 1; }
''')
founder.cli("contract", "register", contract)
output = founder.cli("submit", '{"action":"write_note","text":"no"}', code=1)
assert "\x1b" not in output and r"\u001b[31mred" in output, output

# Mistakes in arguments that are JSON.
for arguments, code, message in [(("submit", '{"action":"x",}'), 1, "line 1, column 15"),
                                 (("submit", "students.json"), 2, "is not an action, a file or JSON"),
                                 (("submit", "{}"), 2, "has no name"),
                                 (("contract", "run", contract, "write_note", "[1]"), 2, "a JSON object"),
                                 (("history", "students", "S009"), 1, "never been a record")]:
    output = founder.cli(*arguments, code=code)
    assert message in output, output

# `status` says how to start a node that does not run.
founder.kill()
(founder.home / "node.log").touch()
output = founder.cli("status", code=1)
assert "jotchain node --detach --home" in output and "node.log" in output, output


class WrongServer(QuietHandler):
    """Answers every request in the same way, as a server could that is not a node."""
    answer = (200, "")

    def do_GET(self):
        self.read_body()
        self.reply(self.answer[0], self.answer[1].encode())

    do_POST = do_GET


url = serve(WrongServer)
for WrongServer.answer in ((200, "{}"), (200, "[]"), (200, "not JSON"), (200, '{"name":1,"id":1}'),
                           (200, '{"now":1,"lost":{"count":"1"},"witnesses":[1],"advice":{}}'),
                           (422, '{"detail":"x","failure":{}}')):
    for command in ("status", "chain", "network show", "network link", "network trust", "network params",
                    "wallet list", "resubmit", "proposals", "block", "block export 0 1", "history students S001",
                    "actions", "state students"):
        output = founder.cli(*command.split(), "--node", url, code=1)
        assert output.startswith("error: The answer of the node is not valid: "), (command, output)
