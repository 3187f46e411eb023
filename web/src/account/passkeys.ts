// SPDX-License-Identifier: Apache-2.0
// Wallets that this browser keeps, each locked with a passkey.
//
// The extension `prf` of WebAuthn gives 32 bytes that only the authenticator can compute, and only
// after it has verified its user.  They are the passphrase of a copy of the wallet file.  So the
// browser stores nothing that can be guessed, and the node knows nothing of passkeys.
import {computed} from "@preact/signals";
import {copyWalletFile, openWallet} from "jotchain";
import {fromBase64url, randomBytes, toBase64url, toBytes} from "jotchain/encoding";
import {reopeners} from "../state/session";
import {createPreference} from "./preferences";

const KEPT_WALLETS_MAX = 20;
/** Kept wallets open only with this input, so it must never change. */
const PRF = {prf: {eval: {first: toBytes("jotchain wallet")}}} as object;
const ES256 = -7,
  EDDSA = -8,
  RS256 = -257;

/** TypeScript 5.6 lacks the types of `prf`. */
type PrfOutputs = {prf?: {enabled?: boolean; results?: {first: ArrayBuffer}}};
export type KeptWallet = {wallet: string; name: string; credential: string; file: string};
/** Why there is no passkey. */
export type Obstacle = "address" | "certificate" | "browser" | "device" | "cancelled" | "tooMany";

export class PasskeyError extends Error {
  constructor(readonly obstacle: Obstacle) {
    super(obstacle);
  }
}

const stored = createPreference("passkey-wallets", "[]");
const isKeptWallet = (item?: Record<string, unknown>) =>
  ["wallet", "name", "credential", "file"].every((member) => typeof item?.[member] === "string");

export const keptWallets = computed((): KeptWallet[] => {
  try {
    return JSON.parse(stored.value).filter(isKeptWallet);
  } catch {
    return []; // The wallet file still opens.
  }
});

const othersThan = (wallet: string) => keptWallets.value.filter((one) => one.wallet !== wallet);

export function forgetKeptWallet({wallet}: KeptWallet) {
  stored.value = JSON.stringify(othersThan(wallet));
}

/** Returns the obstacle that is known before an attempt, if any. */
export function findObstacle(): Obstacle | undefined {
  if (/^([\d.]+|\[.*\])$/.test(location.hostname)) return "address";
  return "PublicKeyCredential" in window ? undefined : "browser";
}

/** Only the message tells a warning about the certificate from a user who cancels. */
function explainRefusal({name, message}: Error): never {
  if (/certificate|TLS/i.test(message) || name === "SecurityError")
    throw new PasskeyError("certificate");
  throw new PasskeyError(["NotAllowedError", "AbortError"].includes(name) ? "cancelled" : "device");
}

const prfOf = (credential: PublicKeyCredential) =>
  (credential.getClientExtensionResults() as PrfOutputs).prf;

async function requestSecret(credential: string) {
  const assertion = await navigator.credentials
    .get({
      publicKey: {
        challenge: randomBytes(32),
        userVerification: "required",
        extensions: PRF,
        allowCredentials: [{type: "public-key", id: fromBase64url(credential)}],
      },
    })
    .catch(explainRefusal);
  const secret = prfOf(assertion as PublicKeyCredential)?.results?.first;
  if (!secret) throw new PasskeyError("device");
  return toBase64url(new Uint8Array(secret));
}

/** The id of the user is random.  An equal one would replace the passkey of another browser. */
async function createPasskey(name: string) {
  const made = (await navigator.credentials
    .create({
      publicKey: {
        challenge: randomBytes(32),
        rp: {name: "jotchain"},
        extensions: PRF,
        user: {id: randomBytes(16), name, displayName: name},
        pubKeyCredParams: [ES256, EDDSA, RS256].map((alg) => ({type: "public-key", alg})),
        authenticatorSelection: {residentKey: "preferred", userVerification: "required"},
      },
    })
    .catch(explainRefusal)) as PublicKeyCredential;
  if (prfOf(made)?.enabled === false) throw new PasskeyError("device");
  // Some authenticators give the secret only at a sign-in, and some give it only now.
  return {credential: made.id, secret: await requestSecret(made.id)};
}

/** Makes a passkey, and keeps a copy of the file that it unlocks.  Throws PasskeyError. */
export async function keepWallet(
  {wallet, name}: {wallet: string; name: string},
  text: string,
  passphrase: string,
) {
  if (othersThan(wallet).length >= KEPT_WALLETS_MAX) throw new PasskeyError("tooMany");
  const {credential, secret} = await createPasskey(name);
  const file = await copyWalletFile(text, passphrase, secret);
  stored.value = JSON.stringify([...othersThan(wallet), {wallet, name, credential, file}]);
}

/** Throws PasskeyError, and the errors of `openWallet`. */
export async function openKeptWallet({credential, file}: KeptWallet) {
  async function open() {
    const passphrase = await requestSecret(credential);
    return {wallet: await openWallet(file, passphrase), file, passphrase};
  }
  const opened = await open();
  reopeners.set(opened.wallet, {needsPassphrase: false, open});
  return opened;
}
