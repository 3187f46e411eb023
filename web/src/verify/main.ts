// SPDX-License-Identifier: Apache-2.0
// The page verify.html: verifies the chosen file against what the user has typed.
import {VerificationError, verify} from "jotchain/errors";
import {
  NOTARY_PROOF_BYTES_MAX,
  hashFile,
  isNotaryProof,
  verifyNotaryProof,
} from "jotchain/notary_proof";
import {decodeSavedText, unwrapToken} from "jotchain/saved_text";
import type {Trust} from "jotchain/types";
import {PROOF_BYTES_MAX, verifyProof} from "jotchain/verify_proof";
import {verifyStatement} from "jotchain/verify_statement";
import {element} from "../ui/elements";
import {NO_QUORUM, findInput, readOutsiders, readStart, showOutsiders} from "./outsiders";
import {showError, showNotarised, showProven} from "./result";
import {showStatement} from "./statement";

/** Reads what the user knows: the id of a network, or HEIGHT.ID of a published block. */
function readKnownBlock(text: string): Trust {
  const match = /^(?:(0|[1-9][0-9]{0,15})\.)?([0-9a-f]{64})$/.exec(unwrapToken(text).toLowerCase());
  if (!match)
    throw new VerificationError(
      "Type the id of the network (64 characters), or a published block as HEIGHT.ID.",
    );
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

async function verifyNotarised(proofFile: Blob, known: string) {
  const saved = await readStart(proofFile, NOTARY_PROOF_BYTES_MAX + 1);
  const found = await verifyNotaryProof(saved, readKnownBlock(known));
  const outsiders = await showOutsiders(found.proof.proof);
  const file = findInput("notarised").files?.[0];
  if (!file) return [element("p", {}, "This is a proof of notarised files. Drop one of them too.")];
  const hash = await hashFile(file);
  verify(
    found.proof.files.some(({sha256}) => sha256 === hash),
    `${file.name} is not in this proof. It has changed, or it has another proof.`,
  );
  return [...showNotarised(file.name, found), ...outsiders];
}

async function verifyStatementFile(file: Blob, known: string) {
  const {authority, policy} = await readOutsiders();
  const statement = await verifyStatement(file, readKnownBlock(known), {
    earlier: findInput("earlier").files?.[0],
    authorities: authority.bytes,
    policy: policy.bytes,
  });
  for (const {name, hasStamp, hasQuorum} of statement.tables) {
    verify(
      hasStamp || !authority.isRequired,
      `The entries of ${name} have no time stamp from an authority that you trust.`,
    );
    verify(hasQuorum || !policy.isRequired, NO_QUORUM);
  }
  return showStatement(statement);
}

async function verifyFile(file: Blob, known: string) {
  // One byte more than the limit is enough for `verifyProof` to refuse the file.
  const bytes = await readStart(file, PROOF_BYTES_MAX + 1);
  const isZip = bytes[0] === 0x50 && bytes[1] === 0x4b; // PK
  verify(
    isZip || !findInput("earlier").files?.length,
    "This is not a statement. Choose another file, or remove the earlier statement.",
  );
  if (isNotaryProof(bytes)) return verifyNotarised(file, known);
  verify(
    isZip || !isCertificate(decodeSavedText(bytes)),
    "This is a certificate, not a proof. " +
      "Drop it on the check page of its issuer, at the address that the issuer publishes.",
  );
  // Otherwise "Verified" would seem to be about that file.
  verify(
    !findInput("notarised").files?.length,
    "This is not a proof of notarised files. " +
      "Choose another proof, or remove the notarised file.",
  );
  if (isZip) return verifyStatementFile(file, known);
  return [
    ...showProven(await verifyProof(bytes, readKnownBlock(known))),
    ...(await showOutsiders(bytes)),
  ];
}

let updates = 0;

async function update(file: Blob | undefined, known: HTMLInputElement, result: Element) {
  const number = ++updates;
  if (!file) return result.replaceChildren();
  if (known.value.trim() === "") {
    result.replaceChildren(
      element(
        "p",
        {},
        "Type the id of the network, or HEIGHT.ID of a block " +
          "that it has published. The file is verified against it.",
      ),
    );
    return;
  }
  result.replaceChildren("Verifying…");
  const shown = await verifyFile(file, known.value).catch(showError);
  // A large file must not overwrite the verdict about a later one.
  if (number === updates) result.replaceChildren(...shown);
}

function startPage() {
  const refresh = () =>
    update(findInput("file").files?.[0], findInput("known"), document.querySelector("#result")!);
  for (const input of document.querySelectorAll<HTMLInputElement>("#form input"))
    input.addEventListener(input.type === "text" ? "input" : "change", refresh);
  for (const drop of document.querySelectorAll<HTMLElement>(".drop")) {
    const input = drop.querySelector("input")!;
    drop.addEventListener("dragover", (event) => event.preventDefault());
    drop.addEventListener("drop", (event) => {
      event.preventDefault();
      const [file, chosen] = [event.dataTransfer?.files[0], new DataTransfer()];
      if (!file) return;
      chosen.items.add(file);
      input.files = chosen.files;
      refresh();
    });
  }
  for (const remove of document.querySelectorAll(".drop button"))
    remove.addEventListener("click", () => {
      remove.closest(".drop")!.querySelector("input")!.value = "";
      refresh();
    });
  for (const type of ["beforeprint", "afterprint"])
    addEventListener(type, () => {
      for (const grid of document.querySelectorAll(".grid")) grid.dispatchEvent(new Event(type));
    });
}

// `verifyProof(text, readKnownBlock(known))` needs only WebCrypto, so it also runs without a page.
if (typeof document !== "undefined") startPage();
