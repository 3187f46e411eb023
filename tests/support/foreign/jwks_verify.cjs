// Verifies tokens with npm jose and the address of a JWK Set.  Prints the payload of each, or an error code.
const { createRemoteJWKSet, compactVerify } = require('jose');
const { url, tokens } = JSON.parse(require('fs').readFileSync(0));
const keys = createRemoteJWKSet(new URL(url));
const verify = (token) => compactVerify(token, keys, { algorithms: ['RS256'] })
  .then(({ payload }) => JSON.parse(new TextDecoder().decode(payload)), (error) => error.code);
Promise.all(tokens.map(verify)).then((all) => console.log(JSON.stringify(all)));
