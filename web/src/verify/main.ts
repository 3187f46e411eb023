// SPDX-License-Identifier: Apache-2.0
// The page verify.html: verifies the chosen file against what the user has typed.
import {VerificationError, verify} from "jotchain/errors";
import {decodeSavedText, unwrapToken} from "jotchain/saved_text";
import type {Trust} from "jotchain/types";
import {PROOF_BYTES_MAX, verifyProof} from "jotchain/verify_proof";
import {element} from "../ui/elements";
import {showError, showProven} from "./result";

/** Reads what the user knows: the id of a network, or HEIGHT.ID of a published block. */
function readKnownBlock(text: string): Trust {
  const match = /^(?:(0|[1-9][0-9]{0,15})\.)?([0-9a-f]{64})$/
    .exec(unwrapToken(text).toLowerCase());
  if (!match) throw new VerificationError(
    "Type the id of the network (64 characters), or a published block as HEIGHT.ID.");
  const [, height, id] = match;
  return height ? {pin: {height: Number(height), id}} : {network: id};
}

/** A certificate is a token with this member, or a picture that contains such a token. */
function isCertificate(text: string) {
  if (/iTXtopenbadgecredential|<openbadges:credential/.test(text)) return true;
  try {
    const payload = unwrapToken(text).split(".")[1].replaceAll("-", "+").replaceAll("_", "/");
    return "credentialSubject" in JSON.parse(atob(payload));
  } catch {
    return false;
  }
}

async function verifyFile(file: Blob, known: string) {
  // One byte more than the limit is enough for `verifyProof` to refuse the file.
  const bytes = new Uint8Array(await file.slice(0, PROOF_BYTES_MAX + 1).arrayBuffer());
  verify(!isCertificate(decodeSavedText(bytes)), "This is a certificate, not a proof. Drop it on " +
    "the check page of its issuer, at the address that the issuer publishes.");
  return verifyProof(bytes, readKnownBlock(known));
}

async function update(file: Blob | undefined, known: HTMLInputElement, result: Element) {
  if (!file) return;
  if (known.value.trim() === "") {
    result.replaceChildren(element("p", {}, "Type the id of the network, or HEIGHT.ID of a block " +
      "that it has published. The file is verified against it."));
    return;
  }
  result.replaceChildren("Verifying…");
  const shown = await verifyFile(file, known.value).then(showProven, showError);
  result.replaceChildren(...shown);
}

function startPage() {
  const known = document.querySelector<HTMLInputElement>("#known")!;
  const input = document.querySelector<HTMLInputElement>("#file")!;
  const drop = document.querySelector<HTMLElement>("#drop")!;
  const result = document.querySelector("#result")!;
  let file: File | undefined;
  const choose = (files?: FileList | null) => {
    file = files?.[0] ?? file;
    update(file, known, result);
  };
  known.addEventListener("input", () => update(file, known, result));
  input.addEventListener("change", () => choose(input.files));
  drop.addEventListener("dragover", (event) => event.preventDefault());
  drop.addEventListener("drop", (event) => {
    event.preventDefault();
    choose(event.dataTransfer?.files);
  });
}

// `verifyProof(text, readKnownBlock(known))` needs only WebCrypto, so it also runs without a page.
if (typeof document !== "undefined") startPage();
