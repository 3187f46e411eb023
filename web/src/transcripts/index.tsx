// SPDX-License-Identifier: Apache-2.0
// The transcripts of contracts/certificates.jot are signed credentials, which no ordinary form can
// make or show.  So they have pages of their own, although their network uses the ordinary ones.
import type {ComponentType} from "preact";
import {hasTranscripts} from "../state/network";
import type {PageProps} from "../state/router";
import {addTexts} from "../texts";
import {NotFound} from "../ui/basics";
import {IssuePage} from "./issue_page";
import {CertificatesPage} from "./page";
import english from "./texts_en";

const PAGES = {certificates: CertificatesPage, issue: IssuePage};

const loadTexts = async (language: string): Promise<object> =>
  language === "de" ? (await import("./texts_de")).default : english;

export async function loadTranscriptPage(
  name: keyof typeof PAGES,
): Promise<ComponentType<PageProps>> {
  await addTexts(loadTexts);
  const Page = PAGES[name];
  return ({args}) => (hasTranscripts() ? <Page args={args} /> : <NotFound />);
}
