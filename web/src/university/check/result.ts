// SPDX-License-Identifier: Apache-2.0
// Shows the verdict, then what the paper must say, and then how we know.
import {certificatePicture} from "jotchain/certificate_picture.js";
import {isTranscript} from "jotchain/credential.js";
import type {CertificateFacts, Check, PublishedSite} from "jotchain/types";
import {type Kind, button, element, icon} from "../../ui/elements";
import type {Texts} from "./texts";

/** The page cannot read the code in a PDF or a photo.  Such a file gets the verdict "paper". */
export type Result = Omit<Check, "verdict"> & {verdict: Check["verdict"] | "paper" | "large"};

const KINDS: Record<Result["verdict"], Kind> = {
  genuine: "good", part: "good", withdrawn: "bad", forged: "bad", unlisted: "bad",
  outdated: "warn", offline: "warn", foreign: "warn", unreadable: "warn", unreachable: "warn",
  paper: "warn", large: "warn",
};

const formatDay = (t: Texts, seconds = 0) =>
  new Date(seconds * 1000).toLocaleDateString(t.locale, {dateStyle: "long"});

function renderVerdict(t: Texts, {verdict, facts, withdrawnAt}: Result, site: PublishedSite) {
  const {title, says, advice} = t.verdicts[verdict];
  const sentence = says({
    issuer: (facts?.site ?? site).name, day: formatDay(t, withdrawnAt ?? facts?.time),
    shown: facts?.grades.length, recorded: facts?.gradesRecorded,
  });
  return element("div", {class: "verdict", "data-kind": KINDS[verdict], role: "status"},
    icon(KINDS[verdict]),
    element("div", {}, element("h1", {tabindex: "-1"}, title),
      element("p", {class: "big"}, sentence), element("p", {}, advice)));
}

function renderFacts(t: Texts, {id, student, grades, gradesRecorded}: CertificateFacts) {
  const rows = grades.map(({name, grade}) => [name, grade]);
  const hidden = gradesRecorded - grades.length;
  if (hidden > 0) rows.push([t.otherGrades(hidden), t.notShown]);
  return element("section", {class: "holder"},
    element("h2", {}, student.name),
    element("p", {}, t.student(student.id, student.department)),
    element("dl", {}, ...rows.map(([name, value]) =>
      element("div", {}, element("dt", {}, name), element("dd", {}, value)))),
    element("p", {class: "under"}, `${t.number} ${id.replace("urn:uuid:", "").slice(0, 8)}`));
}

function renderReasons(t: Texts, {verdict, facts}: Result, site: PublishedSite) {
  const failure = (t.failures as Partial<Record<string, string>>)[verdict];
  if (!facts && !failure) return;
  const passed = facts ? [t.signed(facts.signer.name), t.recorded(facts.height), t.confirmed] : [];
  return element("details", {}, element("summary", {}, t.howWeKnow),
    element("ul", {class: "proofs"}, ...passed.map((line) => element("li", {}, line)),
      element("li", {"data-state": failure ? "no" : "yes"}, failure ?? t.listed)),
    element("p", {class: "under"}, `${t.network} ${site.network}`));
}

function renderDownloads(t: Texts, facts: CertificateFacts, credential: string) {
  const save = (download: string, text: string) => {
    const href = URL.createObjectURL(new Blob([text], {type: "application/octet-stream"}));
    element("a", {href, download}).click();
  };
  const title = isTranscript(facts) ? t.transcript : t.certificate;
  const picture = certificatePicture({facts, credential}, {title, date: formatDay(t, facts.time)});
  return element("div", {class: "buttons"},
    button(t.saveFile, () => save("certificate.jwt", credential)),
    button(t.savePicture, () => save("certificate.svg", picture)));
}

export function renderResult(t: Texts, check: Result, site: PublishedSite) {
  const {facts, credential} = check;
  return [renderVerdict(t, check, site), facts && renderFacts(t, facts),
    renderReasons(t, check, site), facts && credential && renderDownloads(t, facts, credential)];
}
