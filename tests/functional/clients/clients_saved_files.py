"""Both libraries verify a proof that an editor or a mail program has changed, as bytes and as text."""
import json
import subprocess

from harness import CLIENTS, FOLDER, TESTS
from jotchain import verify_proof
from saved_files import send_in_mails

VERIFY_IN_NODE = """const [, library, network, ...files] = process.argv;
import(library).then(async ({verifyProof}) => {
  for (const file of files)
    for (const encoding of [null, "utf8"])
      console.log((await verifyProof(require("fs").readFileSync(file, encoding), {network})).height);
});"""

proof = next(one for one in json.loads((TESTS / "vectors/proofs.json").read_text()) if one["name"] == "several records")
network = proof["network"]
clean = verify_proof(proof["token"], network=network)
variants = send_in_mails(proof["token"])
for name, saved in variants.items():
    (FOLDER / name).write_bytes(saved)
    for content in saved, saved.decode(errors="replace"):
        assert verify_proof(content, network=network) == clean, name
heights = subprocess.run(["node", "-e", VERIFY_IN_NODE, CLIENTS / "js/src/node.js", network, *variants], cwd=FOLDER,
                         capture_output=True, text=True, timeout=120, check=True).stdout.split()
assert heights == [str(clean["height"])] * 2 * len(variants), heights
