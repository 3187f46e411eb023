// SPDX-License-Identifier: Apache-2.0
// The languages of documents.  They do not depend on the language of the application.
export const LOCALES = new Map<string, {yes: string; no: string; dir?: "rtl"}>([
  ["en-GB", {yes: "Yes", no: "No"}],
  ["en-US", {yes: "Yes", no: "No"}],
  ["de", {yes: "Ja", no: "Nein"}],
  ["de-CH", {yes: "Ja", no: "Nein"}],
  ["es", {yes: "Sí", no: "No"}],
  ["fr", {yes: "Oui", no: "Non"}],
  ["it", {yes: "Sì", no: "No"}],
  ["nl", {yes: "Ja", no: "Nee"}],
  ["pt", {yes: "Sim", no: "Não"}],
  ["ar", {yes: "نعم", no: "لا", dir: "rtl"}],
]);

export const directionOf = (locale: string): "ltr" | "rtl" => LOCALES.get(locale)?.dir ?? "ltr";
