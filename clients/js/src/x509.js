// SPDX-License-Identifier: Apache-2.0
// Certificates of time-stamping authorities, with RSA or ECDSA.  If OpenSSL can check something
// that this file cannot, such as other curves or name constraints, it throws UnsupportedError.
import {DAMAGED, Der} from "./der.js";
import {fromHex, toBytes, toHex} from "./encoding.js";
import {verify} from "./errors.js";

const CHAIN_MAX = 8;
const RSA = "2a864886f70d0101";
const RSA_PSS = `${RSA}0a`;
const ECDSA = "2a8648ce3d0403";
/** By object identifier. @type {Record<string, string | undefined>} */
export const HASHES = {
  "608648016503040201": "SHA-256",
  "608648016503040202": "SHA-384",
  "608648016503040203": "SHA-512",
};
/** @type {Record<string, string | undefined>} */
const SIGNED_HASHES = {
  [`${RSA}0b`]: "SHA-256",
  [`${RSA}0c`]: "SHA-384",
  [`${RSA}0d`]: "SHA-512",
  [`${ECDSA}02`]: "SHA-256",
  [`${ECDSA}03`]: "SHA-384",
  [`${ECDSA}04`]: "SHA-512",
};
/** The name, and the bytes of a number. @type {Record<string, [string, number] | undefined>} */
const CURVES = {
  "2a8648ce3d030107": ["P-256", 32],
  "2b81040022": ["P-384", 48],
  "2b81040023": ["P-521", 66],
};
const [KEY_ID, KEY_USAGE, OTHER_NAMES, CONSTRAINTS, POLICIES, PURPOSES] = [
  "551d0e",
  "551d0f",
  "551d11",
  "551d13",
  "551d20",
  "551d25",
];
const NAME_CONSTRAINTS = "551d1e";
/** The last four are about revocation and policies, which the command does not check either. */
const KNOWN_EXTENSIONS = new Set([
  KEY_USAGE,
  OTHER_NAMES,
  CONSTRAINTS,
  POLICIES,
  PURPOSES,
  "551d1f",
  "551d21",
  "551d24",
  "551d36",
]);
const TIME_STAMPING = "2b06010505070308";
const [COMMON_NAME, ORGANISATION] = ["550403", "55040a"];
const [SIGNS, SIGNS_CERTIFICATES] = [0xc0, 0x04];

export class UnsupportedError extends Error {}

/** Web Crypto imports no key of the type RSASSA-PSS. @param {Der} key */
function asPlainRsaKey(key) {
  const content = toBytes(fromHex(`300d0609${RSA}010500`), key.at(1).bytes);
  return toBytes(fromHex(`3082${content.length.toString(16).padStart(4, "0")}`), content);
}

export class Certificate {
  /** @param {Der} der */
  constructor(der) {
    this.der = der;
    const body = der.at(0);
    const fields = body.items.slice(body.at(0).tag === 0xa0 ? 1 : 0);
    verify(fields.length >= 6, DAMAGED);
    this.serial = fields[0];
    this.issuer = fields[2];
    this.validity = fields[3];
    this.subject = fields[4];
    this.key = fields[5];
    this.extensions = new Map(
      (body.find(0xa3)?.at(0).items ?? []).map((one) => [
        one.at(0).hex,
        {isCritical: one.find(0x01)?.hex === "ff", value: one.at(-1)},
      ]),
    );
  }

  get name() {
    const parts = this.subject.items.flatMap((set) => set.items);
    return (
      [COMMON_NAME, ORGANISATION]
        .map((id) => parts.find((part) => part.at(0).hex === id)?.at(1).text)
        .find((name) => name && name.length <= 255 && !/\p{Cc}/u.test(name)) ??
      "an authority without a name"
    );
  }

  /** @param {string} id */
  #extension(id) {
    return this.extensions.get(id)?.value.inner;
  }

  /** @param {Der} id the issuer and the serial number, or the identifier of the key */
  isNamedBy(id) {
    return id.tag === 0x80
      ? id.hex === this.#extension(KEY_ID)?.hex
      : id.at(0).hex === this.issuer.hex && id.at(1).hex === this.serial.hex;
  }

  /** @param {number} time */
  isValidAt(time) {
    return this.validity.at(0).seconds <= time && time <= this.validity.at(1).seconds;
  }

  get mayStamp() {
    const usage = this.#extension(KEY_USAGE)?.content[1] ?? SIGNS;
    return (
      (usage & SIGNS) !== 0 &&
      (usage & ~SIGNS) === 0 &&
      this.extensions.get(PURPOSES)?.isCritical === true &&
      this.#extension(PURPOSES)
        ?.items.map((id) => id.hex)
        .join() === TIME_STAMPING
    );
  }

  /** @param {number} between how many authorities are between this one and the signer */
  #mayIssue(between) {
    const constraints = this.#extension(CONSTRAINTS);
    const usage = this.#extension(KEY_USAGE)?.content[1] ?? SIGNS_CERTIFICATES;
    return (
      constraints?.find(0x01)?.hex === "ff" &&
      (usage & SIGNS_CERTIFICATES) !== 0 &&
      between <= parseInt(constraints.find(0x02)?.hex ?? "ff", 16)
    );
  }

  /**
   * @param {Uint8Array} data @param {Der} algorithm @param {Uint8Array} signature
   * @param {string} [hash] for an algorithm that names none
   */
  async hasSigned(data, algorithm, signature, hash) {
    const id = algorithm.at(0).hex;
    const curve = CURVES[this.key.at(0, -1).hex];
    let saltLength = 20;
    hash = SIGNED_HASHES[id] ?? hash;
    if (id === RSA_PSS) {
      hash = HASHES[algorithm.at(1).find(0xa0)?.at(0, 0).hex ?? ""];
      saltLength = parseInt(algorithm.at(1).find(0xa2)?.at(0).hex ?? "14", 16);
    }
    const keyType = this.key.at(0, 0).hex;
    if (!hash || !(curve || keyType.startsWith(RSA))) throw new UnsupportedError();
    if (curve)
      signature = fromHex(
        new Der(signature).items
          .map((number) => number.hex.replace(/^(00)+/, "").padStart(2 * curve[1], "0"))
          .join(""),
      );
    const name = curve ? "ECDSA" : id === RSA_PSS ? "RSA-PSS" : "RSASSA-PKCS1-v1_5";
    const options = {name, hash, saltLength, namedCurve: curve?.[0]};
    const spki = keyType === RSA_PSS ? asPlainRsaKey(this.key) : this.key.bytes;
    return crypto.subtle
      .importKey("spki", spki, options, false, ["verify"])
      .then((key) => crypto.subtle.verify(options, key, signature.slice(), data.slice()))
      .catch(() => false);
  }

  /** @param {Certificate[]} candidates @param {number} between @param {number} time */
  async #findIssuer(candidates, between, time) {
    const [body, algorithm, signature] = [0, 1, 2].map((index) => this.der.at(index));
    for (const other of candidates)
      if (
        other.subject.hex === this.issuer.hex &&
        other.#mayIssue(between) &&
        other.isValidAt(time) &&
        (await other.hasSigned(body.bytes, algorithm, signature.content.subarray(1)))
      )
        return other;
    return undefined;
  }

  /**
   * The verifier may trust a root, an intermediate certificate, or this one.
   * @param {Certificate[]} trusted @param {Certificate[]} others @param {number} time
   * @returns {Promise<boolean>}
   */
  async leadsTo(trusted, others, time, between = 0) {
    if (this.extensions.has(NAME_CONSTRAINTS)) throw new UnsupportedError();
    if ([...this.extensions].some(([id, {isCritical}]) => isCritical && !KNOWN_EXTENSIONS.has(id)))
      return false;
    if (trusted.some(({der}) => toHex(der.bytes) === toHex(this.der.bytes))) return true;
    const issuer =
      between < CHAIN_MAX && (await this.#findIssuer([...trusted, ...others], between, time));
    return issuer ? issuer.leadsTo(trusted, others, time, between + 1) : false;
  }
}
