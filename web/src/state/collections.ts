// SPDX-License-Identifier: Apache-2.0
import {labelOf, labelOfView} from "../texts/format";
import {certificateKinds, isOfCertificate, titleOfKind} from "./certificates";
import {contracts, describeCollection, isDeclared, savedViews} from "./descriptions";
import {isOfEditor} from "./editors";
import {collections, hasRole} from "./network";
import {concealedViews} from "./rights";
import {addressOfList} from "./router";
import {template, traitsOf} from "./template";

/** The collections that the navigation offers.  `to` is the address of a list. */
export function listCollections() {
  const own = template.value.collections;
  const iconOf = (name: string) => traitsOf(name).icon;
  return [...new Set([...own.keys(), ...collections.value])]
    .filter((name) => !isOfEditor(name) && describeCollection(name).prominence !== "programs")
    .filter((name) => isDeclared(name) || (own.has(name) ? iconOf(name) : !isOfCertificate(name)))
    .map((name) => ({name, label: labelOf(name), icon: iconOf(name) ?? "table",
      to: addressOfList(name), group: describeCollection(name).menu_group}));
}

export const hasNotary = () => contracts.value.some((one) => one.name === "notary" && !one.retired);

export const listSearched = () =>
  listCollections().filter(({name}) => !traitsOf(name).readableMembers);

export const listCertificates = (collection: string) => certificateKinds.value
  .filter((kind) => kind.collection === collection)
  .map((kind) => ({label: titleOfKind(kind), icon: "paper", to: ["certified", collection]}));

export const listViews = (collection: string) => savedViews.value
  .filter(({table, roles}) => table === collection && (!roles.length || roles.some(hasRole)))
  .filter(({name}) => !concealedViews.value.includes(`${collection}/${name}`))
  .map(({name}) =>
    ({name, label: labelOfView(name), icon: "filter", to: ["views", collection, name]}));
