// SPDX-License-Identifier: Apache-2.0
// The certificates that contracts declare for the records of their tables.
import {computed} from "@preact/signals";
import type {RegisterCertificate, RegisterTable} from "jotchain/api";
import {nameCertificateParts} from "jotchain/certificate_kinds";
import {describeCollection, listDescriptions} from "./descriptions";

export type DeclaredCertificate = RegisterCertificate &
  ReturnType<typeof nameCertificateParts> & {collection: string};

export const listDeclaredCertificates = (tables: RegisterTable[]): DeclaredCertificate[] =>
  tables.flatMap(({name, singular, certificate}) =>
    certificate ? {...certificate, ...nameCertificateParts(name, singular), collection: name} : [],
  );

/** Also those of retired contracts, whose certificates stay valid. */
export const certificateKinds = computed(() => listDeclaredCertificates(listDescriptions()));
export const findCertificateKind = (collection: string): DeclaredCertificate | undefined =>
  certificateKinds.value.find((kind) => kind.collection === collection);
export const titleOfKind = ({issued, title}: {issued: string; title: string}): string =>
  describeCollection(issued).singular_label.trim() || title;
/** Whether a certificate has generated this collection or action.  It has its own pages. */
export const isOfCertificate = (name: string): boolean =>
  certificateKinds.value.some((kind) =>
    [kind.issued, kind.sites, kind.logos, ...Object.values(kind.actions)].includes(name),
  );
