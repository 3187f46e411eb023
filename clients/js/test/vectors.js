// The library accepts exactly the valid test vectors.
import assert from "node:assert/strict";
import {readFileSync} from "node:fs";
import {ArgumentError, Sealer, VerificationError, verifyProof} from "jotchain";
import {padDecimals} from "../src/decimals.js";
import {splitSdJwt} from "../src/disclosures.js";
import {canonicalJson, fromBase64url, fromHex, parseJson, toHex} from "../src/encoding.js";

const FOLDER = new URL("../../../tests/vectors/", import.meta.url);
const read = (name) => JSON.parse(readFileSync(new URL(`${name}.json`, FOLDER)));

async function checkAll(file, check) {
  for (const vector of read(file))
    if (vector.rule || vector.trusted === false)
      await assert.rejects(check(vector), VerificationError, vector.name);
    else await assert.doesNotReject(check(vector), vector.name);
}

await checkAll("proofs", ({token, network, pin}) => verifyProof(token, {network, pin}));
await assert.rejects(verifyProof(read("proofs")[0].token, {}), VerificationError);

await checkAll("disclosures", async ({text, values}) =>
  assert.deepEqual(Object.fromEntries((await splitSdJwt(text)).values), values));

await checkAll("encodings", async ({json, canonical, base64url, bytes}) => json === undefined
  ? assert.equal(toHex(fromBase64url(base64url)), bytes)
  : assert.equal(canonicalJson(parseJson(fromHex(json))), canonical));

const toPointer = ({path}) =>
  path.map((name) => `/${name.replaceAll("~", "~0").replaceAll("/", "~1")}`).join("");
for (const {name, schema, values = []} of read("schemas"))
  for (const {value, pointer} of values)
    assert.equal(await new Sealer().seal(schema, value).then(() => null, toPointer), pointer, name);

const {cases, schemas} = read("../value_cases");
const makePrivate = (plain) => ({type: "array", items: {properties: {"...": {}}},
  description: `private ${JSON.stringify(plain)}`});
for (const one of cases.filter(({locale}) => locale === "program")) {
  const schema = one.private ? makePrivate(schemas[one.schema]) : schemas[one.schema];
  const value = padDecimals(schema, one.text.repeat(one.repeat ?? 1));
  const sealing = new Sealer().seal(schema, value);
  if (one.mistake) await assert.rejects(sealing, ArgumentError, JSON.stringify(one));
  else assert.equal(await sealing.then(() => value), one.value.repeat(one.repeat ?? 1));
}
