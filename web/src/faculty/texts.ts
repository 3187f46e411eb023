// SPDX-License-Identifier: Apache-2.0
import {addTexts} from "../texts";

const load = async (code: string): Promise<object> =>
  (await (code === "de" ? import("./texts_de") : import("./texts_en"))).default;

/** Adds `t.faculty`. */
export const loadFacultyTexts = (): Promise<void> => addTexts(load);
