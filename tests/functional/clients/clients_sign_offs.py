"""Both libraries give reasons, sign a record, keep the sign-off when they repeat a value, and withdraw it."""
import json

from browser.office import ANNA, INES
from harness import CLIENTS, ENV
from jotchain import ArgumentError, RefusedError
from laboratories import sign_in
from libraries import fails, run
from samples import find_last_reason, read_signed_actions, sample, start_samples

node = start_samples()
author, reviewer = sign_in(node, ANNA), sign_in(node, INES)
author.submit_and_follow(*map(sample, ["P1", "P2", "J1", "J2"]))

updates = [{"action": "update_sample", "record": {"id": key, "name": "Plasma"}, "revision": 1} for key in ("P1", "P2")]
assert fails(ArgumentError, author.submit, *updates).path == ("reason",)
author.submit_and_follow(*(update | {"reason": "Wrong label"} for update in updates))
assert [find_last_reason(node, key) for key in ("P1", "P2")] == ["Wrong label"] * 2
assert "Wrong label" not in read_signed_actions(node, "P1")

sign = {"action": "sign_sample_checked", "id": "P1", "revision": 2}
assert fails(RefusedError, author.submit, sign).failure["code"] == "signer_is_author"
reviewer.submit_and_follow(sign)
repeated = updates[0] | {"revision": 3, "reason": "Again"}
repeated["record"] = {"id": "P1", "name": "Plasma", "donor": "Another"}
fails(RefusedError, author.submit, repeated)  # The sign-off locks the record.
repeated["record"]["donor"] = "Donor of P1"
assert author.dry_run(repeated)["status"] == "applied"
author.submit_and_follow(repeated)
assert reviewer.record("samples", "P1")["checked"]["by"] == INES.id
reviewer.submit_and_follow({"action": "unsign_sample_checked", "id": "P1", "revision": 4, "reason": "Too early"})
assert "checked" not in reviewer.record("samples", "P1") and find_last_reason(node, "P1") == "Too early"

run("node", CLIENTS / "js/test/sign_offs.js", json.dumps({"url": node.api, "passphrase": ENV["JOTCHAIN_PASSPHRASE"],
                                                          "files": [str(ANNA.wallet_file), str(INES.wallet_file)]}))
assert [find_last_reason(node, key) for key in ("J1", "J2")] == ["Too early", "Wrong label"]
assert "Wrong label" not in read_signed_actions(node, "J2")
