// SPDX-License-Identifier: Apache-2.0
// Says which outsiders vouch for the block of a proof, and refuses it if required ones do not.
import {InputError, verify} from "jotchain/errors";
import {checkVouchers} from "jotchain/vouchers";
import {element} from "../ui/elements";
import {formatUtc} from "./result";

/** `checkVouchers` refuses a file that has more than 1 MiB. */
const TRUST_BYTES_READ = 1_048_577;
const UNTRUSTED =
  "The proof has a time stamp that does not count, because you have not chosen " +
  "the certificate of its authority.";
const UNCHECKED =
  "This page cannot check a time stamp in the proof, because it does not support " +
  "the certificates of its authority. The command jotchain verify can check it.";
export const NO_QUORUM =
  "The outside witnesses that your policy needs have not signed this history.";

export const findInput = (id: string): HTMLInputElement =>
  document.querySelector<HTMLInputElement>(`#${id}`)!;

export const readStart = async (file: Blob, bytes: number): Promise<Uint8Array> =>
  new Uint8Array(await file.slice(0, bytes).arrayBuffer());

type Trusted = {bytes?: Uint8Array; isRequired: boolean};

async function readTrusted(id: string, name: string): Promise<Trusted> {
  const [file, isRequired] = [findInput(id).files?.[0], findInput(`require-${id}`).checked];
  if (isRequired && !file) throw new InputError(`Choose ${name}, or do not require it.`);
  return {bytes: file && (await readStart(file, TRUST_BYTES_READ)), isRequired};
}

export const readOutsiders = async (): Promise<Record<"authority" | "policy", Trusted>> => ({
  authority: await readTrusted("authority", "the certificate of a time-stamping authority"),
  policy: await readTrusted("policy", "a policy for outside witnesses"),
});

export async function showOutsiders(proof: string | Uint8Array): Promise<HTMLElement[]> {
  const {authority, policy} = await readOutsiders();
  const {stamps, witnesses, quorumTime} = await checkVouchers(proof, {
    authorities: authority.bytes,
    policy: policy.bytes,
  });
  const noStamp = stamps.some(({unchecked}) => unchecked)
    ? UNCHECKED
    : "The proof has no time stamp from an authority that you trust.";
  const hasStamp = stamps.some(({trusted}) => trusted);
  verify(hasStamp || !authority.isRequired, noStamp);
  verify(quorumTime !== undefined || !policy.isRequired, NO_QUORUM);
  const vouch = (time: number, by: string): string =>
    `It was recorded no later than ${formatUtc(time)}, according to ${by}.`;
  const sentences = [
    ...stamps.map(({time, by, trusted, unchecked}) =>
      trusted ? vouch(time, `the authority “${by}”`) : unchecked ? UNCHECKED : UNTRUSTED,
    ),
    ...witnesses.map(({time, by}) => vouch(time, `the outside witness “${by}”`)),
    ...(authority.bytes && !hasStamp ? [noStamp] : []),
    ...(policy.bytes && quorumTime === undefined ? [NO_QUORUM] : []),
  ];
  return [...new Set(sentences)].map((sentence) => element("p", {}, sentence));
}
