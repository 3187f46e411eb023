// SPDX-License-Identifier: Apache-2.0
// Saves a certificate for its holder.  Browsers keep the names of files, so they name nobody.
import {addCredentialToPng, certificatePicture} from "jotchain/certificate_picture";
import {isTranscript} from "jotchain/credential";
import {numberOf} from "../../certificates/rows";
import {formatDay} from "../../texts/format";
import {downloadFile} from "../../ui/basics";
import type {Verified} from "./paper";
import {titleOf} from "./status";

export const saveFile = ({facts, credential}: Verified) =>
  downloadFile(`certificate-${numberOf(facts.id)}.jwt`, credential);

async function drawPng(svg: string) {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = new OffscreenCanvas(image.width, image.height);
  canvas.getContext("2d")!.drawImage(image, 0, 0);
  return new Uint8Array(await (await canvas.convertToBlob()).arrayBuffer());
}

export async function savePicture({facts, credential}: Verified) {
  const texts = {title: titleOf(isTranscript(facts)), date: formatDay(facts.time)};
  const png = await drawPng(certificatePicture({facts, credential}, texts));
  downloadFile(`certificate-${numberOf(facts.id)}.png`, addCredentialToPng(png, credential));
}
