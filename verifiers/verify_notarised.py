# SPDX-License-Identifier: Apache-2.0
"""python3 verify_notarised.py FILE PROOF ID_OR_PIN: verifies the proof of one notarised file without jotchain.

It needs verify_proof.py in the same folder.  The section "Proofs of notarised files" of SPEC.md has the format."""
import sys
from pathlib import Path

from verify_proof import Json, check, check_item, parse, sha256, verify


def verify_file(content: bytes, proof: Json, trusted: str) -> str:
    check(proof["format"] == "jotchain-notary-1", "unknown format")
    check([file["sha256"] for file in proof["files"]] == [sha256(content).hex()], "not a proof of only this file")
    _, facts = verify(proof["proof"], trusted)
    records = {(fact["collection"], fact["key"]): fact["value"] for fact in facts if "value" in fact}
    (batch,) = (value for (collection, _), value in records.items() if collection == "notarisations")
    leaf = f"{batch['wallet']}:{proof['files'][0]['salt']}:{sha256(content).hex()}"
    check_item(leaf.encode(), proof["index"], proof["count"], proof["path"], batch["root"],
               "the file is not in this proof")
    wallet = records["wallets", batch["wallet"]]
    was_held = "held" in wallet or batch.get("block", 0) <= wallet.get("held_until", -1)
    return f"recorded at {batch['time']} by {wallet['name']}" + " (signed by the organisation's node)" * was_held


def main() -> None:
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    try:
        print(verify_file(Path(sys.argv[1]).read_bytes(), parse(Path(sys.argv[2]).read_bytes()), sys.argv[3]))
    except Exception as error:
        sys.exit(f"refused: {type(error).__name__}: {error}")


if __name__ == "__main__":
    main()
