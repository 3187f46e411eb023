// SPDX-License-Identifier: Apache-2.0
// Registers a built-in template when a page first needs it.
import type {Action} from "jotchain/types";
import {describeNeededSwitch, needsSwitch} from "../members/protocol_switch";
import {register} from "./registration";
import {compileTemplate} from "./requests";

export async function registerTemplate(
  name: string,
  words: {addContract: string},
  grants: Action[] = [],
): Promise<void> {
  if (needsSwitch()) throw new Error(describeNeededSwitch());
  const compiled = await compileTemplate(name);
  const conflict = [...compiled.draft!.coded_obstacles, ...compiled.draft!.coded_takeovers].at(0);
  if (conflict) throw new Error(conflict.text);
  await register(compiled, grants, words.addContract);
}
