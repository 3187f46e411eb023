// Decrypts the key files of jotchain with npm jose, and writes a new key in the forms that jotchain reads.
const crypto = require("crypto");
const jose = require("jose");

async function main({ code, recovery, wallet, exported, dataKeys }) {
    const codeKey = crypto.createHash("sha256").update(code).digest();
    const secret = (await jose.compactDecrypt(recovery, codeKey)).plaintext;
    const alg = "PBES2-HS512+A256KW";
    const decrypt = async (jwe) => {
        const options = { keyManagementAlgorithms: [alg], maxPBES2Count: 600000 };
        return JSON.parse(Buffer.from((await jose.compactDecrypt(jwe, secret, options)).plaintext));
    };
    const encrypt = (json, cty) => new jose.CompactEncrypt(Buffer.from(JSON.stringify(json)))
        .setProtectedHeader({ alg, enc: "A256GCM", cty })
        .setKeyManagementParameters({ p2c: 600000 })
        .encrypt(secret);
    const importKey = (jwk, algorithm) => jose.importJWK(jwk, algorithm, { extractable: true });
    const idOf = async (jwe) =>
        jose.calculateJwkThumbprint(await jose.exportJWK(await importKey(await decrypt(jwe), "RS256")));

    const [store, agreement] = (await decrypt(dataKeys)).keys;
    const keys = [await importKey(agreement, "ECDH-ES+A256KW"), await importKey(store)];
    const jwk = await jose.exportJWK((await jose.generateKeyPair("RS256", { extractable: true })).privateKey);
    return {
        ids: [await idOf(wallet), await idOf(exported)],
        dataKeys: await encrypt({ keys: await Promise.all(keys.map(jose.exportJWK)) }, "jwk-set+json"),
        id: await jose.calculateJwkThumbprint(jwk),
        jwk,
        passphrase: Buffer.from(secret).toString(),
        wallet: await encrypt(jwk, "jwk+json"),
    };
}

main(JSON.parse(require("fs").readFileSync(0))).then((result) => console.log(JSON.stringify(result)));
