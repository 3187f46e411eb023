// SPDX-License-Identifier: Apache-2.0
// The entry for Node.js.  It adds pinned certificates and files, which a browser does not allow.
import {once} from "node:events";
import {request} from "node:http";
import {isIP} from "node:net";
import {connect} from "node:tls";
import {attemptFiles} from "./attempt_files.js";
import {attemptDefaults} from "./attempts.js";
import {CertificateError, InputError} from "./errors.js";

export * from "./index.js";

attemptDefaults.store = attemptFiles;

/** @param {string} fingerprint */
const normalize = (fingerprint = "") => fingerprint.replaceAll(":", "").toLowerCase();

/** @param {URL} url @param {string} fingerprint @param {AbortSignal | null} [signal] */
async function connectPinned(url, fingerprint, signal) {
  if (url.protocol !== "https:") throw new InputError("A pinned certificate needs https://.");
  const host = url.hostname.replace(/^\[|\]$/g, "");
  const socket = connect({host, port: Number(url.port || 443), minVersion: "TLSv1.2",
    servername: isIP(host) ? undefined : host, rejectUnauthorized: false});
  signal?.addEventListener("abort", () => socket.destroy());
  await once(socket, "secureConnect", {signal: signal ?? undefined});
  const shown = socket.getPeerCertificate().fingerprint256;
  if (shown && normalize(shown) === normalize(fingerprint)) return socket;
  socket.destroy();
  throw new CertificateError(`${url.origin} shows the certificate ${shown}, which is not the ` +
    "pinned one. Ask its operator whether the certificate has changed.");
}

/**
 * Returns a value for the option `fetch` of a client, which accepts only this certificate.
 * @param {string} fingerprint SHA-256, as `jotchain status` prints it
 * @returns {(url: string, options: RequestInit) => Promise<Response>}
 */
export function pinnedFetch(fingerprint) {
  return async (text, {method, headers, body, signal}) => {
    const url = new URL(text);
    const socket = await connectPinned(url, fingerprint, signal);
    const options = {method, path: url.pathname + url.search, createConnection: () => socket,
      headers: {...Object(headers), Host: url.host}};
    const answer = await new Promise((resolve, reject) =>
      request(options, resolve).on("error", reject).end(body));
    return new Response(answer, {status: answer.statusCode, headers: answer.headers});
  };
}
