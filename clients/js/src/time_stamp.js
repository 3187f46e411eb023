// SPDX-License-Identifier: Apache-2.0
// Checks a time stamp of RFC 3161 as src/protocol/vouchers/time_stamp.cpp does.
import {DAMAGED, Der} from "./der.js";
import {toBytes, toHex} from "./encoding.js";
import {verify} from "./errors.js";
import {Certificate, HASHES, UnsupportedError} from "./x509.js";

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
  verify(
    digest === toHex(new Uint8Array(await crypto.subtle.digest(hash, content.bytes))) &&
      (await signer.hasSigned(signed, signature.at(4), signature.at(5).content, hash)),
    "The signature of a time stamp is wrong.",
  );
}

/** Returns the seconds to add, so that the true time is not later. @param {Der} info */
function readMargin(info) {
  const accuracy = info.items[5]?.tag === 0x30 ? info.at(5) : undefined;
  const number = accuracy?.find(0x02);
  const seconds = parseInt(number?.hex ?? "0", 16);
  verify(
    seconds <= 86_400 && (number?.content[0] ?? 0) < 0x80,
    "A time stamp is not accurate to a day.",
  );
  const parts = [info.at(4).text.includes("."), accuracy?.items.some(({tag}) => tag !== 0x02)];
  return seconds + parts.filter(Boolean).length;
}

/**
 * A stamp that this file cannot check is `unchecked`, and not trusted.  Certificates are
 * checked at the time of the stamp, so it outlives them.
 * @param {Uint8Array} token @param {string} hash in hexadecimal @param {Certificate[]} authorities
 */
export async function checkStamp(token, hash, authorities) {
  verify(token.length <= STAMP_BYTES_MAX, "A time stamp has more than 16 KiB.");
  const data = new Der(token).at(1, 0);
  verify(data.at(2, 0).hex === STAMP_INFO && data.at(-1).items.length === 1, DAMAGED);
  const [info, signature] = [data.at(2, 1, 0).inner, data.at(-1, 0)];
  const included = (data.find(0xa0)?.items ?? [])
    .filter(({tag}) => tag === 0x30)
    .map((der) => new Certificate(der));
  const signer = included.find((one) => one.isNamedBy(signature.at(1)));
  verify(signer, "A time stamp lacks the certificate of its signer.");
  verify(
    HASHES[info.at(2, 0, 0).hex] === "SHA-256" && info.at(2, 1).hex === hash,
    "A time stamp is not about this block.",
  );
  const time = info.at(4).seconds;
  verify(
    signer.mayStamp && signer.isValidAt(time),
    "The certificate in a time stamp was not valid for that purpose.",
  );
  const stamp = {time: time + readMargin(info), by: signer.name};
  try {
    await verifySignature(signature, signer, info);
    const trusted = authorities.length > 0 && (await signer.leadsTo(authorities, included, time));
    return {...stamp, trusted};
  } catch (error) {
    if (!(error instanceof UnsupportedError)) throw error;
    return {...stamp, trusted: false, unchecked: true};
  }
}
