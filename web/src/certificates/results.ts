// SPDX-License-Identifier: Apache-2.0
import type {CertifiedContent} from "jotchain/types";

type Results = CertifiedContent["derived"];

/** Whether the present formulas contradict a result on a certificate.  A further one does not. */
export const hasOtherResults = (shown: Results = {}, present: Results = {}): boolean =>
  Object.entries(shown).some(
    ([name, result]) => Object.hasOwn(present, name) && Number(present[name]) !== Number(result),
  );
