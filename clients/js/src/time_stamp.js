// SPDX-License-Identifier: Apache-2.0
// Checks a time stamp of RFC 3161 as src/vouchers/time_stamp.cpp does.
import {DAMAGED, Der} from "./der.js";
import {toBytes, toHex} from "./encoding.js";
import {verify} from "./errors.js";
import {Certificate, HASHES} from "./x509.js";

const STAMP_BYTES_MAX = 16_384;
const STAMP_INFO = "2a864886f70d0109100104";
const MESSAGE_DIGEST = "2a864886f70d010904";

/** @param {Der} signature @param {Certificate} signer @param {Der} content */
async function verifySignature(signature, signer, content) {
  const hash = HASHES[signature.at(2, 0).hex];
  verify(hash, "A time stamp is not signed with SHA-256, SHA-384 or SHA-512.");
  const attributes = signature.at(3);
  const digest = attributes.items.find((one) => one.at(0).hex === MESSAGE_DIGEST)?.at(1, 0).hex;
  // The attributes are signed with the tag of a set.
  const signed = toBytes(Uint8Array.of(0x31), attributes.bytes.subarray(1));
  verify(digest === toHex(new Uint8Array(await crypto.subtle.digest(hash, content.bytes))) &&
    await signer.hasSigned(signed, signature.at(4), signature.at(5).content, hash),
  "The signature of a time stamp is wrong.");
}

/**
 * Certificates are checked at the time of the stamp, so it outlives them.
 * @param {Uint8Array} token @param {string} hash in hexadecimal @param {Certificate[]} authorities
 */
export async function checkStamp(token, hash, authorities) {
  verify(token.length <= STAMP_BYTES_MAX, "A time stamp has more than 16 KiB.");
  const data = new Der(token).at(1, 0);
  verify(data.at(2, 0).hex === STAMP_INFO && data.at(-1).items.length === 1, DAMAGED);
  const [info, signature] = [data.at(2, 1, 0).inner, data.at(-1, 0)];
  const included = (data.find(0xa0)?.items ?? []).filter(({tag}) => tag === 0x30)
    .map((der) => new Certificate(der));
  const signer = included.find((one) => one.isNamedBy(signature.at(1)));
  verify(signer, "A time stamp lacks the certificate of its signer.");
  await verifySignature(signature, signer, info);
  verify(HASHES[info.at(2, 0, 0).hex] === "SHA-256" && info.at(2, 1).hex === hash,
    "A time stamp is not about this block.");
  const time = info.at(4).seconds;
  verify(signer.mayStamp && signer.isValidAt(time),
    "The certificate in a time stamp was not valid for that purpose.");
  const trusted = authorities.length > 0 && await signer.leadsTo(authorities, included, time);
  return {time, by: signer.name, trusted};
}
