// SPDX-License-Identifier: Apache-2.0
import {addTexts} from "../texts";
import english from "./texts_en";

const load = async (code: string): Promise<object> =>
  code === "de" ? (await import("./texts_de")).default : english;

/** Adds `t.documents`. */
export const loadDocumentTexts = (): Promise<void> => addTexts(load);
