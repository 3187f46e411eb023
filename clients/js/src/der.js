// SPDX-License-Identifier: Apache-2.0
// Reads as much of DER as time stamps and certificates need.
import {toHex} from "./encoding.js";
import {verify} from "./errors.js";

export const DAMAGED = "A time stamp or a certificate is damaged.";

export class Der {
  /** Reads the value at the beginning of the bytes. @param {Uint8Array} bytes */
  constructor(bytes) {
    const digits = bytes[1] > 0x80 ? bytes[1] - 0x80 : 0;
    const length = digits ? parseInt(toHex(bytes.subarray(2, 2 + digits)), 16) : bytes[1];
    const end = 2 + digits + length;
    verify(bytes[1] !== 0x80 && end <= bytes.length, DAMAGED);
    this.tag = bytes[0];
    this.bytes = bytes.slice(0, end);
    this.content = this.bytes.subarray(2 + digits);
  }

  get items() {
    const items = [];
    for (let at = 0; at < this.content.length;) {
      const item = new Der(this.content.subarray(at));
      items.push(item);
      at += item.bytes.length;
    }
    return items;
  }

  /** The content in hexadecimal, in which object identifiers and names are compared. */
  get hex() {
    return toHex(this.content);
  }

  /** Follows the indexes through nested values. @param {number[]} path @returns {Der} */
  at(...path) {
    if (path.length === 0) return this;
    const item = this.items.at(path[0]);
    verify(item, DAMAGED);
    return item.at(...path.slice(1));
  }

  /** @param {number} tag */
  find(tag) {
    return this.items.find((item) => item.tag === tag);
  }

  /** The value that an octet string contains. */
  get inner() {
    return new Der(this.content);
  }

  get text() {
    const encoding = {0x1e: "utf-16be", 0x14: "latin1"}[this.tag] ?? "utf-8";
    return new TextDecoder(encoding).decode(this.content);
  }

  /** A UTCTime or a GeneralizedTime, in whole seconds since 1970. */
  get seconds() {
    const century = this.tag !== 0x17 ? "" : this.text < "50" ? "20" : "19";
    const parts = /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)(\.\d+)?Z$/.exec(century + this.text);
    const time = Date.parse(`${parts?.slice(1, 4).join("-")}T${parts?.slice(4, 7).join(":")}Z`);
    verify(Number.isFinite(time), DAMAGED);
    return time / 1000;
  }
}
