// A new RSA key pair.  It is read back from PEM, because Node.js 20 can deadlock with the key objects that
// generateKeyPairSync returns: they share a lock with their generator, which the garbage collector takes too.
const crypto = require('crypto');
const pem = crypto.generateKeyPairSync('rsa', {
  modulusLength: 2048,
  publicKeyEncoding: { type: 'spki', format: 'pem' },
  privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
});
exports.privateKey = crypto.createPrivateKey(pem.privateKey);
exports.publicKey = crypto.createPublicKey(pem.publicKey);
