// SPDX-License-Identifier: Apache-2.0
import {labelOf, labelOfView} from "../texts/format";
import {certificateKinds, isOfCertificate, titleOfKind} from "./certificates";
import {contracts, describeCollection, isDeclared, savedViews} from "./descriptions";
import {isOfEditor} from "./editors";
import {collections, hasRole, isUniversityHelper, isTranscriptTable} from "./network";
import {concealedViews} from "./rights";

/** The collections that the navigation offers.  `to` is the address of a list. */
export function listCollections() {
  return collections.value
    .filter((name) => !isOfEditor(name) && describeCollection(name).prominence !== "programs")
    .filter((name) => isDeclared(name) || !(isOfCertificate(name) || isUniversityHelper(name)))
    .map((name) => ({name, label: labelOf(name), group: describeCollection(name).menu_group,
      ...isTranscriptTable(name) ? {icon: "paper", to: [name]} : {icon: "table", to: ["records", name]}}));
}

export const hasNotary = () => contracts.value.some((one) => one.name === "notary" && !one.retired);

/** The records of transcripts contain whole files. */
export const listSearched = () =>
  listCollections().filter(({name}) => !isTranscriptTable(name));

export const listCertificates = (collection: string) => certificateKinds.value
  .filter((kind) => kind.collection === collection)
  .map((kind) => ({label: titleOfKind(kind), icon: "paper", to: ["certified", collection]}));

export const listViews = (collection: string) => savedViews.value
  .filter(({table, roles}) => table === collection && (!roles.length || roles.some(hasRole)))
  .filter(({name}) => !concealedViews.value.includes(`${collection}/${name}`))
  .map(({name}) =>
    ({name, label: labelOfView(name), icon: "filter", to: ["views", collection, name]}));
