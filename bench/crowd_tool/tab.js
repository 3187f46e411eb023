// SPDX-License-Identifier: Apache-2.0
// One open tab of the crowd.  It has its own HTTP/2 connection, and replays recorded requests.
import {createHash} from "node:crypto";
import {connect} from "node:http2";
import {Client} from "../../clients/js/src/client.js";
import {sleep} from "../../clients/js/src/time.js";
import {RS256} from "../../clients/js/src/tokens.js";
import {Wallet} from "../../clients/js/src/wallet.js";

/** @typedef {{method: string, target: string, body: string | null, at: number}} Recorded */
/** @typedef {{name: string, numbers: Record<string, string>}} Person */
/** @typedef {{status: number, text: string, retryAfter: string}} Answer */

/** Requests that began within this time were sent together. */
const TOGETHER_SECONDS = 0.008;
const PAUSE_SECONDS = 0.3;
/** It differs from the address of the proxy. */
const CAMPUS = {family: 4, localAddress: "127.0.0.2"};
const TIMEOUT_MS = 15_000;
/** The library makes these itself, because they depend on earlier answers. */
const SIGNED = /^\/v1\/(login|tokens|functions\/|transactions\/)/;

/** How often each status was answered.  0 stands for no answer. @type {Map<number, number>} */
export const statuses = new Map();

/** @param {Person} person */
async function makeWallet({numbers}) {
  const encode = (/** @type {string} */ hex) =>
    Buffer.from(hex.padStart(hex.length + (hex.length % 2), "0"), "hex").toString("base64url");
  const all = Object.fromEntries(Object.entries(numbers).map(([name, hex]) => [name, encode(hex)]));
  const jwk = {e: all.e, kty: "RSA", n: all.n};
  const key = await crypto.subtle.importKey("jwk", {...all, kty: "RSA"}, RS256, false, ["sign"]);
  return new Wallet(key, jwk, createHash("sha256").update(JSON.stringify(jwk)).digest("base64url"));
}

export class Tab {
  /** The step that follows an event, or none. */
  afterEvent = "";
  course = "";
  #isDue = false;
  #isReading = false;
  #position = "";
  #closeStream = () => {};

  /** @param {any} plan @param {Person} person */
  constructor(plan, person) {
    this.plan = plan;
    this.person = person;
    this.session = connect(plan.origin, /** @type {object} */ (CAMPUS)).on("error", () => {});
    this.client = new Client(plan.origin, {
      retrySeconds: TIMEOUT_MS / 1000,
      fetch: async (url, {method = "GET", headers, body} = {}) => {
        const target = String(url).slice(plan.origin.length);
        const {status, text, retryAfter} = await this.#send(method, target, headers, body);
        return new Response(text, {status: status || 502, headers: {"Retry-After": retryAfter}});
      },
    });
  }

  get #authorization() {
    const token = this.client.login?.access_token;
    return token ? {authorization: `Bearer ${token}`} : {};
  }

  /** @param {string} method @param {string} path @param {any} headers @param {any} body @returns {Promise<Answer>} */
  #send(method, path, headers, body, keepsText = true) {
    return new Promise((resolve) => {
      const answer = {status: 0, text: "", retryAfter: "0"};
      if (this.session.destroyed) return resolve(answer);
      const request = this.session.request({...headers, ":method": method, ":path": path});
      request.setTimeout(TIMEOUT_MS, () => request.close());
      request.on("response", (got) => {
        [answer.status, answer.retryAfter] = [got[":status"] ?? 0, got["retry-after"] ?? "0"];
      });
      request.on("data", (piece) => keepsText && (answer.text += piece));
      request.on("error", () => {});
      request.on("close", () => {
        statuses.set(answer.status, (statuses.get(answer.status) ?? 0) + 1);
        resolve(answer);
      });
      request.end(body ?? undefined);
    });
  }

  /** @param {string} text */
  #adapt(text) {
    const {wallet, student, course} = this.plan.recorded;
    const word = (/** @type {string} */ name) => new RegExp(`(?<=\\W|%22|%2F)${name}\\b`, "g");
    return text
      .replaceAll(wallet, this.client.login?.wallet ?? "")
      .replace(word(student), this.person.name)
      .replace(word(course), this.course || course);
  }

  /** Repeats a request while the node is busy, but not one for a file. @param {Recorded} request */
  async #request({method, target, body}) {
    if (target.startsWith("/v1/events")) return this.#listen(target);
    const headers = {...this.#authorization, ...(body && {"content-type": "application/json"})};
    const isStatus = target === "/v1/status";
    for (const end = Date.now() + TIMEOUT_MS; Date.now() < end && !this.session.destroyed; ) {
      const adapted = body && this.#adapt(body);
      const answer = await this.#send(method, this.#adapt(target), headers, adapted, isStatus);
      if (isStatus && answer.status === 200)
        this.#position ||= JSON.parse(answer.text).event_position ?? "";
      if (![0, 429, 502, 503].includes(answer.status) || !target.startsWith("/v1/")) return;
      await sleep(Math.max(Number(answer.retryAfter), 0.25 * (1 + Math.random())));
    }
  }

  /** @param {string} target */
  #listen(target) {
    this.#closeStream();
    if (this.session.destroyed) return;
    const path = this.#adapt(target).replace(/(?<=last_event_id=)[^&]*/, this.#position);
    const stream = this.session.request({...this.#authorization, ":path": path});
    this.#closeStream = () => stream.close();
    stream.on("error", () => {});
    stream.setEncoding("utf8").on("data", (/** @type {string} */ text) => {
      this.#position = [...text.matchAll(/^id: (.*)\n/gm)].at(-1)?.[1] ?? this.#position;
      if (/^event: record|"collections":\["/m.test(text)) void this.#follow();
    });
  }

  async #follow() {
    this.#isDue = true;
    if (this.#isReading) return;
    for (this.#isReading = true; this.#isDue && this.afterEvent; ) {
      this.#isDue = false;
      await Promise.all([this.replay(this.afterEvent), sleep(PAUSE_SECONDS)]);
    }
    this.#isReading = false;
  }

  /** @param {Recorded[]} requests */
  async send(requests) {
    for (const rest = requests.filter(({target}) => !SIGNED.test(target)); rest.length > 0; ) {
      const later = rest.findIndex(({at}) => at > rest[0].at + TOGETHER_SECONDS);
      await Promise.all(rest.splice(0, later < 0 ? Infinity : later).map((one) => this.#request(one)));
    }
  }

  /** @param {string} step */
  replay(step) {
    return this.send(this.plan.steps[step]);
  }

  async signIn() {
    await this.client.welcome();
    await this.client.signIn(await makeWallet(this.person));
  }

  /** Sends what an idle page does, until the tab is closed. */
  async idle() {
    const {steps, idleSeconds} = this.plan;
    /** @type {Recorded[]} */
    const requests = steps.idle.filter((/** @type {Recorded} */ one) => !one.target.includes("/events"));
    for (let next = 0; requests.length > 0 && !this.session.destroyed; ++next) {
      await sleep(idleSeconds / requests.length);
      await this.#request(requests[next % requests.length]);
    }
  }

  close() {
    this.afterEvent = "";
    this.session.destroy();
  }
}
