// SPDX-License-Identifier: Apache-2.0
// The page #notarise.
import type {JSX} from "preact";
import {hasNotary} from "../state/collections";
import {mayCall} from "../state/network";
import {addTexts, t} from "../texts";
import {Heading, NotFound, Note} from "../ui/basics";
import {CheckFile} from "./check_file";
import {RecordFiles} from "./record_files";
import english from "./texts_en";

function NotaryPage(): JSX.Element {
  if (!hasNotary()) return <NotFound />;
  return (
    <div class="notary">
      <Heading title={t.navigation.notarise} under={t.notary.purpose} />
      <section>
        <h2>{t.notary.record}</h2>
        {mayCall("record_batch") ? (
          <RecordFiles />
        ) : (
          <Note kind="lock" title={t.notary.needsRole} />
        )}
      </section>
      <section>
        <h2>{t.notary.check}</h2>
        <CheckFile />
      </section>
    </div>
  );
}

const loadTexts = async (language: string): Promise<object> =>
  language === "de" ? (await import("./texts_de")).default : english;

export async function loadNotaryPage(): Promise<() => JSX.Element> {
  await addTexts(loadTexts);
  return NotaryPage;
}
