// SPDX-License-Identifier: Apache-2.0
// SHA-256 (FIPS 180-4) for statements.  WebCrypto cannot hash a stream, and each of its calls waits
// for another thread, which takes far longer than to hash one entry of a trail.

export const HASH_BYTES = 32;
const BLOCK_BYTES = 64;
const LENGTH_BYTES = 8;

const INITIAL_STATE = [
  0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19,
];
const ROUND_CONSTANTS = /* @__PURE__ */ Int32Array.from([
  0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
  0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
  0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
  0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
  0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
  0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
  0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
  0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2,
]);

/** @param {number} word @param {number} bits */
const rotate = (word, bits) => (word >>> bits) | (word << (32 - bits));

export class Sha256 {
  #state = Int32Array.from(INITIAL_STATE);
  #schedule = new Int32Array(ROUND_CONSTANTS.length);
  #block = new Uint8Array(BLOCK_BYTES);
  #length = 0;

  /** @param {Uint8Array} bytes @returns {this} */
  update(bytes, start = 0, end = bytes.length) {
    let filled = this.#length % BLOCK_BYTES;
    this.#length += end - start;
    for (let at = start; at < end;) {
      if (filled === 0 && end - at >= BLOCK_BYTES) {
        this.#compress(bytes, at);
        at += BLOCK_BYTES;
        continue;
      }
      while (at < end && filled < BLOCK_BYTES) this.#block[filled++] = bytes[at++];
      if (filled < BLOCK_BYTES) break;
      this.#compress(this.#block, 0);
      filled = 0;
    }
    return this;
  }

  /** Writes the hash to `target`, and begins a new one. @param {Uint8Array} [target] */
  finish(target = new Uint8Array(HASH_BYTES), offset = 0) {
    const [block, filled] = [this.#block, this.#length % BLOCK_BYTES];
    block.fill(0, filled)[filled] = 0x80;
    if (filled >= BLOCK_BYTES - LENGTH_BYTES) {
      this.#compress(block, 0);
      block.fill(0);
    }
    for (let bits = this.#length * 8, at = BLOCK_BYTES; bits > 0; bits = Math.floor(bits / 256))
      block[--at] = bits % 256;
    this.#compress(block, 0);
    for (let at = 0; at < HASH_BYTES; at++)
      target[offset + at] = this.#state[at >> 2] >>> (24 - 8 * (at & 3));
    this.#state.set(INITIAL_STATE);
    this.#length = 0;
    return target;
  }

  /** The variables have the names that the standard gives them. @param {Uint8Array} bytes */
  #compress(bytes, at = 0) {
    const w = this.#schedule,
      state = this.#state;
    for (let t = 0; t < 16; t++, at += 4)
      w[t] = (bytes[at] << 24) | (bytes[at + 1] << 16) | (bytes[at + 2] << 8) | bytes[at + 3];
    for (let t = 16; t < 64; t++) {
      const x = w[t - 15],
        y = w[t - 2];
      w[t] =
        w[t - 16] +
        (rotate(x, 7) ^ rotate(x, 18) ^ (x >>> 3)) +
        w[t - 7] +
        (rotate(y, 17) ^ rotate(y, 19) ^ (y >>> 10));
    }
    let a = state[0],
      b = state[1],
      c = state[2],
      d = state[3];
    let e = state[4],
      f = state[5],
      g = state[6],
      h = state[7];
    for (let t = 0; t < 64; t++) {
      const t1 =
        (h +
          (rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25)) +
          ((e & f) ^ (~e & g)) +
          ROUND_CONSTANTS[t] +
          w[t]) |
        0;
      const t2 =
        ((rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)) + ((a & b) ^ (a & c) ^ (b & c))) | 0;
      h = g;
      g = f;
      f = e;
      e = (d + t1) | 0;
      d = c;
      c = b;
      b = a;
      a = (t1 + t2) | 0;
    }
    state[0] += a;
    state[1] += b;
    state[2] += c;
    state[3] += d;
    state[4] += e;
    state[5] += f;
    state[6] += g;
    state[7] += h;
  }
}
