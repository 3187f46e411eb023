// The library agrees with tests/vectors/notary.
import assert from "node:assert/strict";
import {readFileSync} from "node:fs";
import {
  VerificationError,
  checkVouchers,
  extractFile,
  hashFile,
  verifyNotaryProof,
  verifyProof,
} from "jotchain";

const FOLDER = new URL("../../../tests/vectors/notary/", import.meta.url);
const read = (name) => JSON.parse(readFileSync(new URL(`${name}.json`, FOLDER)));

function ignoreRefusal(error) {
  if (!(error instanceof VerificationError)) throw error;
}

for (const {name, valid, network, content, proof, time, by} of read("files")) {
  const found = await verifyNotaryProof(JSON.stringify(proof), {network}).catch(ignoreRefusal);
  const hasFile = found && (await extractFile(found, await hashFile(new Blob([content]))));
  assert.equal(Boolean(hasFile), valid, name);
  if (valid) assert.deepEqual([found.time, found.name], [time, by], name);
}

for (const {name, valid, network, token, authorities, policy, ...expected} of read("vouchers")) {
  await verifyProof(token, {network});
  const found = await checkVouchers(token, {authorities, policy}).catch(ignoreRefusal);
  assert.equal(Boolean(found), valid, name);
  if (valid)
    assert.deepEqual(
      [found.stamps, found.witnesses, found.quorumTime],
      [expected.stamps, expected.witnesses, expected.quorum_time ?? undefined],
      name,
    );
}
