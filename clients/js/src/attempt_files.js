// SPDX-License-Identifier: Apache-2.0
// Keeps the attempts for idempotency keys in files.  Only Node.js loads this module.
/** @import {AttemptStore} from "./types.js" */
import {randomUUID} from "node:crypto";
import {link, mkdir, open, readFile, rm} from "node:fs/promises";
import {homedir} from "node:os";
import {isAbsolute, join} from "node:path";

function findFolder() {
  const state = process.env.XDG_STATE_HOME ?? "";
  return join(isAbsolute(state) ? state : join(homedir(), ".local/state"), "jotchain/attempts");
}

/** Without a text, only syncs. @param {string} path @param {string} [text] */
async function writeAndSync(path, text) {
  const file = await open(path, text ? "wx" : "r", 0o600);
  try {
    if (text) await file.writeFile(text);
    await file.sync();
  } finally {
    await file.close();
  }
}

/** @type {AttemptStore} */
export const attemptFiles = {
  read: (name) =>
    readFile(join(findFolder(), name), "utf8").catch((error) =>
      error.code === "ENOENT" ? undefined : Promise.reject(error),
    ),

  async create(name, text) {
    const folder = findFolder(),
      draft = join(folder, `draft.${randomUUID()}`);
    await mkdir(folder, {recursive: true, mode: 0o700});
    try {
      await writeAndSync(draft, text);
      await link(draft, join(folder, name)); // Unlike a rename, this replaces no file.
    } catch (error) {
      if (Object(error).code === "EEXIST") return false;
      throw error;
    } finally {
      await rm(draft, {force: true});
    }
    await writeAndSync(folder);
    return true;
  },
};
