"""The code of the newest recovery sheet replaces a lost passphrase.  No other code does."""
# Threat: lost-passphrase
import json

from harness import ENV, FOLDER, TESTS, Node
from keyfiles import find_recovery_code, recover_passphrase, write_line

LOST, NEW = ENV["JOTCHAIN_PASSPHRASE"], "the new passphrase"
node = Node("clerk")
recovery = node.home / "clerk.recovery.jwe"


def run(*arguments):
    """Returns stdout and the sheet."""
    sheet = FOLDER / f"sheet_of_{arguments[0]}"
    return node.cli("wallet", *arguments, "--recovery-sheet", sheet), sheet.read_text()


def recover(typed, *options, code=0):
    return node.cli("wallet", "recover", "--wallet", "clerk", "--code-file", write_line("code", typed),
                    "--new-passphrase-file", write_line("new", NEW), *options, code=code)


# Scripts find neither the code nor the sheet in stdout.
output, sheet = run("new", "--json")
other_code = find_recovery_code(sheet)
assert set(json.loads(output)) == {"id", "jwk", "pem"}
assert recover_passphrase(node.home / "wallet.recovery.jwe", other_code) == LOST and LOST not in sheet
output, sheet = run("import", TESTS / "keys/alice.pem", "--wallet", "clerk")
first_code = find_recovery_code(sheet)
assert first_code not in output and output.splitlines()[-1].startswith("id "), output
assert "jotchain wallet recover --home DIR --wallet clerk" in sheet, sheet
assert recovery.stat().st_mode & 0o777 == 0o600

WRONG = ("wallet", "show", "--wallet", "clerk", "--passphrase-file", write_line("wrong", "forgotten"))
assert "If it is lost, take the recovery sheet and run `jotchain wallet recover`" in node.cli(*WRONG, code=1)
assert "not a recovery code" in recover(first_code[:-1] + ("2" if first_code[-1] == "3" else "3"), code=1)
assert "not a recovery code" in recover(first_code[5:], code=1)
assert "for another wallet" in recover(other_code, code=1)
assert "already exists" in recover(first_code, "--recovery-sheet", FOLDER / "wrong", code=2)

recover(first_code.lower().replace("-", " ").replace("0", "o").replace("1", "l"), "--recovery-sheet", FOLDER / "sheet")
second_code = find_recovery_code((FOLDER / "sheet").read_text())
assert (FOLDER / "sheet").stat().st_mode & 0o777 == 0o600
assert recover_passphrase(recovery, second_code) == NEW
assert "for an earlier passphrase" in recover(first_code, code=1)

# Without a new sheet, the old one must not remain valid.
recover(second_code, "--no-recovery-sheet")
assert not recovery.exists() and "no recovery code opens" in recover(second_code, code=1)
assert "it has no recovery sheet" in node.cli(*WRONG, code=1)
assert "cannot end with .recovery" in node.cli("wallet", "new", "--wallet", "wallet.recovery", code=2)
