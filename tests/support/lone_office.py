"""The members of the usual register, in a network that `jotchain setup` has made on a desktop.  It has no organisation.

Anna is the only admin, and the node has a wallet of its own.  Ivo is a clerk, and Ines, a trainee, sees only the names.
The script serves a browser as usual_register.py does.  office.json has their access `tokens`, and the height
`beforeCorrection`."""
import json
import os
import pathlib

from archives import LAST_RELEASE
from archives import unpack
from browser.office import ANNA, INES, IVO
from browser.terminal import Setup
from harness import FOLDER, cache_passphrase_keys
from laboratories import sign_in
from releases.register import CORRECTED, wait_until_readable
from signin import Wallet
from usual_register import serve_browser

if __name__ == "__main__":
    cache_passphrase_keys()
    os.chdir(unpack(LAST_RELEASE, FOLDER / "released", "register"))
    node = Setup("office", "--no-open", "--alone", "--template", "club.jot", "--recovery-sheet", FOLDER / "sheet")
    node.create(name="Harbour Club", token=ANNA.registration_request(ANNA.name))
    wait_until_readable(node.wait_until_ready())
    node.cli("wallet", "import", ANNA.file, "--wallet", "anna")
    sign_in(node, ANNA).submit_and_follow(*(
        {"action": "register_wallet", "roles": roles, "token": person.registration_request(person.name, node.network)}
        for person, roles in ((IVO, ["clerk", "reads_members"]), (INES, ["trainee"]))))
    node.cli("import", "club.xlsx", "--sheet", "Members", "--action", "members", "--yes", "--wallet", "anna")
    source = pathlib.Path("club_2.jot")
    source.write_text(source.read_text().replace("erase by", "read name by trainee;\n    erase by", 1))
    node.cli("contract", "register", source, "--wallet", "anna")
    height = node.status()["height"]
    node.cli("submit", "update_member", f"id={CORRECTED}", "city=Århus", "reason=Typing error", "--wallet", "anna")
    people = {"anna": ANNA, "ivo": IVO, "ines": INES}
    tokens = {name: Wallet(person.file.stem).log_in(node) for name, person in people.items()}
    pathlib.Path("office.json").write_text(json.dumps({"tokens": tokens, "beforeCorrection": height}))
    serve_browser(wait_until_readable(node), ANNA.wallet_file, "members")
