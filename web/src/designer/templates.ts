// SPDX-License-Identifier: Apache-2.0
// Registers a built-in template when a page first needs it.
import type {Action} from "jotchain/types";
import {register} from "./registration";
import {compileTemplate} from "./requests";

export async function registerTemplate(
  name: string,
  words: {addContract: string; needsProtocol: string},
  grants: Action[] = [],
): Promise<void> {
  const compiled = await compileTemplate(name);
  if (!compiled.draft) throw new Error(words.needsProtocol);
  const conflict = [...compiled.draft.coded_obstacles, ...compiled.draft.coded_takeovers].at(0);
  if (conflict) throw new Error(conflict.text);
  await register(compiled, grants, words.addContract);
}
