// SPDX-License-Identifier: Apache-2.0
import {addTexts} from "../../texts";
import english from "./en";

const load = async (language: string): Promise<object> =>
  language === "de" ? (await import("./de")).default : english;

/** Adds `t.certified`. */
export const loadCertifiedTexts = (): Promise<void> => addTexts(load);
