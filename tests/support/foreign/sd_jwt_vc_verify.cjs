// Verifies credentials with npm @sd-jwt/sd-jwt-vc, which does not know jotchain.  It fetches the status list itself, and
// leaves finding the key to its user.  Prints the values of each credential, or the reason for its refusal.
const assert = require("node:assert/strict");
const crypto = require("node:crypto");
const {SdJwtVcInstance} = require("@sd-jwt/sd-jwt-vc");

const {issuer, credentials, currentDate} = JSON.parse(require("node:fs").readFileSync(0));

async function verifier(input, signature) {
  const [header, payload] = input.split(".").map((part) => JSON.parse(Buffer.from(part, "base64url")));
  const metadata = await (await fetch(`${issuer}/.well-known/jwt-vc-issuer`)).json();
  assert.deepEqual([payload.iss, metadata.issuer, header.alg], [issuer, issuer, "RS256"]);
  assert.equal(header.typ, payload.status_list ? "statuslist+jwt" : "dc+sd-jwt");
  const key = metadata.jwks.keys.find(({kid}) => kid === header.kid);
  assert(key, "unknown key");
  return crypto.verify("sha256", Buffer.from(input), {key, format: "jwk"}, Buffer.from(signature, "base64url"));
}

const hasher = (data, algorithm) => crypto.createHash(algorithm.replace("-", "")).update(data).digest();
const library = new SdJwtVcInstance({verifier, hasher});
Promise.all(credentials.map((text) => library.verify(text, {currentDate})
  .then(({payload}) => payload.values, ({message}) => message)))
  .then((results) => console.log(JSON.stringify(results)));
