// SPDX-License-Identifier: Apache-2.0
// Only a network with functions of the university loads anything else from this folder.
import type {Register} from "jotchain/api";
import type {LedgerFunction} from "jotchain/types";
import {findTable} from "../state/descriptions";
import type {Template} from "../state/template";

/** The functions that show that a collection is that of the university.  Its name does not. */
const MARKS = {
  students: ["register_student", "update_student"],
  certificates: ["continue_certificate", "withdraw_certificate"],
  courses: ["add_course", "enrol_student"],
  proposals: ["vote_proposal", "close_proposal"],
  nfts: ["generate_nft", "transfer_nft"],
};

export async function loadUniversity(
  functions: LedgerFunction[],
  contracts: Register[],
): Promise<Template | undefined> {
  const parts = Object.entries(MARKS)
    .filter(
      ([collection, marks]) =>
        !contracts.some((one) => findTable(one, collection)?.declared) &&
        functions.some((one) => marks.includes(one.name) && one.collections.includes(collection)),
    )
    .map(([collection]) => collection)
    .filter((collection, _, all) => collection !== "certificates" || all.includes("students"));
  if (parts.length > 0) return (await import("./template")).makeTemplate(parts);
}
