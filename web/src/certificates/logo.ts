// SPDX-License-Identifier: Apache-2.0
// A logo is what a user has uploaded, or any text that an action has stored.  Pages show it only as
// a raster picture in <img>, so nothing in it can run or ask another server.
import {readAsUrl} from "../files/pictures";

const FILE_BYTES_MAX = 5_000_000;
const CHARACTERS_MAX = 14_000; // the limit of the contracts
const HEIGHTS = [240, 192, 160, 128, 96, 64, 32];
const WIDTH_PER_HEIGHT = 3;

export const isLogo = (text: unknown): text is string =>
  typeof text === "string" &&
  text.length <= CHARACTERS_MAX &&
  /^data:image\/(png|jpeg|webp);base64,[\w+/]+=*$/.test(text);

/** Draws the picture again, as large as the limit allows.  Fails if the file is no picture. */
export async function shrinkLogo(file: File): Promise<string> {
  if (file.size > FILE_BYTES_MAX) throw new RangeError("The file is too large.");
  const image = Object.assign(new Image(), {src: await readAsUrl(file)});
  await image.decode();
  const canvas = document.createElement("canvas");
  for (const height of HEIGHTS) {
    const scale = Math.min(height / image.height, (WIDTH_PER_HEIGHT * height) / image.width);
    [canvas.width, canvas.height] = [image.width, image.height].map((one) =>
      Math.ceil(one * scale),
    );
    const context = Object.assign(canvas.getContext("2d")!, {imageSmoothingQuality: "high"});
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    const logo = [canvas.toDataURL(), canvas.toDataURL("image/webp", 0.85)].find(isLogo);
    if (logo) return logo;
  }
  throw new RangeError("The picture has too much detail.");
}
