// SPDX-License-Identifier: Apache-2.0
// What the other pages know about documents.

/** This is also the name of the contract. */
export const WORDINGS = "document_wordings";
export const LOGOS = "document_logos";

/** Whether this collection or action belongs to documents, which have their own pages. */
export const isOfDocuments = (name: string): boolean =>
  [WORDINGS, LOGOS, "set_document_logo"].includes(name) ||
  /^(create|update|delete)_document_wording$/.test(name);
