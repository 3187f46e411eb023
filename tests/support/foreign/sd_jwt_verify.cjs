// Verifies an SD-JWT with npm @sd-jwt/core and a public key.  Prints the payload with the disclosed values.
const crypto = require('crypto');
const { SdJwtInstance } = require('@sd-jwt/core');
const { jwk, text } = JSON.parse(require('fs').readFileSync(0));
const key = crypto.createPublicKey({ key: jwk, format: 'jwk' });
new SdJwtInstance({
  hasher: (data, algorithm) => crypto.createHash(algorithm.replace('-', '')).update(data).digest(),
  verifier: (data, signature) => crypto.verify('sha256', Buffer.from(data), key, Buffer.from(signature, 'base64url')),
}).verify(text).then(({ payload }) => console.log(JSON.stringify(payload)));
