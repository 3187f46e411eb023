// Uses npm jose to create a wallet token, a valid vote, and votes with options that nodes refuse.
const jose = require('jose');
const { network, proposal } = JSON.parse(require('fs').readFileSync(0));
(async () => {
  const { privateKey, publicKey } = require('./new_key.cjs');
  const { kty, n, e } = await jose.exportJWK(publicKey);
  const kid = await jose.calculateJwkThumbprint({ kty, n, e });
  const claims = (payload) =>
    new jose.SignJWT(payload).setAudience(network).setIssuedAt().setExpirationTime('10m');
  const sign = (typ, jwt) => jwt.setProtectedHeader({ kid, typ, alg: 'RS256' }).sign(privateKey);
  const votePayload = { seq: 1, actions: [{ action: 'vote_proposal', proposal }] };
  const wallet = await sign('wallet+jwt', claims({ name: 'npm jose', jwk: { kty, n, e } }));
  const vote = await sign('transaction+jwt', claims(votePayload));

  const voteWithHeader = (header) => claims(votePayload).setProtectedHeader(header).sign(privateKey);
  const typ = 'transaction+jwt';
  const now = Math.floor(Date.now() / 1000);
  const pitfalls = {
    'only alg': ['2.03', await voteWithHeader({ alg: 'RS256' })],
    'an additional member': ['2.03', await voteWithHeader({ alg: 'RS256', kid, typ, cty: 'json' })],
    'no iat': ['2.05', await sign(typ,
      new jose.SignJWT(votePayload).setAudience(network).setExpirationTime('10m'))],
    setNotBefore: ['2.05', await sign(typ, claims(votePayload).setNotBefore('0s'))],
    setJti: ['2.05', await sign(typ, claims(votePayload).setJti('one'))],
    'list of audiences': ['2.06', await sign(typ, claims(votePayload).setAudience([network]))],
    'iat with a fraction': ['1.05', await sign(typ, claims({ ...votePayload }).setIssuedAt(now + 0.5))],
  };
  console.log(JSON.stringify({ kid, wallet, vote, pitfalls }));
})();
