// Reads tests/vectors/jose/attacks.json from stdin, and prints the names of the tokens that `jose` accepts.
const jose = require("jose");

async function main() {
  const { alg, aud, jwe, jwk, now, tests, typ } = JSON.parse(require("fs").readFileSync(0, "utf8"));
  const key = await jose.importJWK(jwk, alg);
  const options = { algorithms: [alg], audience: aud, currentDate: new Date(now * 1000), typ };
  const accepted = [];
  for (const { name, token } of tests) {
    await jose.jwtVerify(token, key, options).then(() => accepted.push(name), () => {});
  }
  for (const [name, secret] of Object.entries(jwe.keys)) {
    const recipient = await jose.importJWK(secret, name);
    const allowed = { contentEncryptionAlgorithms: ["A256GCM"], keyManagementAlgorithms: [name] };
    for (const test of jwe.tests) {
      await jose.compactDecrypt(test.token, recipient, allowed).then(() => accepted.push(test.name), () => {});
    }
  }
  console.log(JSON.stringify(accepted));
}

main();
