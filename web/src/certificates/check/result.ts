// SPDX-License-Identifier: Apache-2.0
// Shows the verdict, then what the paper must say, and then how we know.
import {certificatePicture} from "jotchain/certificate_picture.js";
import {isTranscript} from "jotchain/credential.js";
import type {CertificateFacts, Check, PublishedSite, RecordFacts} from "jotchain/types";
import {formatDateIn} from "../../texts/locale_spelling";
import {type Child, type Kind, button, element, icon} from "../../ui/elements";
import {CertificateWording, type ShownRow, numberOf} from "../rows";
import type {Texts} from "./texts";

/** The page cannot read the code in a PDF or a photo.  Such a file gets the verdict "paper". */
export type Result = Omit<Check, "verdict"> & {verdict: Check["verdict"] | "paper" | "large"};

const KINDS: Record<Result["verdict"], Kind> = {
  genuine: "good", part: "good", withdrawn: "bad", forged: "bad", unlisted: "bad", expired: "bad",
  outdated: "warn", offline: "warn", foreign: "warn", unreadable: "warn", unreachable: "warn",
  paper: "warn", large: "warn",
};

const formatDay = (t: Texts, seconds = 0) =>
  new Date(seconds * 1000).toLocaleDateString(t.locale, {dateStyle: "long"});

function renderVerdict(t: Texts, {verdict, facts, record, withdrawnAt}: Result, site: PublishedSite) {
  const {title, says, advice} = {...t.verdicts, ...!facts && t.recordVerdicts}[verdict];
  const content = facts ?? record;
  const sentence = says({
    issuer: (content?.site ?? site).name, day: formatDay(t, withdrawnAt ?? content?.time),
    lastDay: formatDateIn(t.locale, record?.expires ?? ""),
    shown: facts?.grades.length, recorded: facts?.gradesRecorded,
  });
  return element("div", {class: "verdict", "data-kind": KINDS[verdict], role: "status"},
    icon(KINDS[verdict]),
    element("div", {}, element("h1", {tabindex: "-1"}, title),
      element("p", {class: "big"}, sentence), element("p", {}, advice)));
}

function renderFacts(t: Texts, {id, student, grades, gradesRecorded}: CertificateFacts) {
  const rows = grades.map(({course, name, grade}) => [`${course} ${name}`, grade]);
  const hidden = gradesRecorded - grades.length;
  if (hidden > 0) rows.push([t.otherGrades(hidden), t.notShown]);
  return element("section", {class: "holder"},
    element("h2", {}, student.name),
    element("p", {}, t.student(student.id, student.department)),
    element("dl", {}, ...rows.map(([name, value]) =>
      element("div", {}, element("dt", {}, name), element("dd", {}, value)))),
    element("p", {class: "under"}, `${t.number} ${numberOf(id)}`));
}

function renderValue({text, files, table}: ShownRow): Child[] {
  if (files) return files.map(({name, sha256}) =>
    element("p", {}, name, element("small", {}, `SHA-256 ${sha256}`)));
  return [!table ? text : element("table", {}, ...table.map((cells, line) =>
    element("tr", {}, ...cells.map((cell) => element(line === 0 ? "th" : "td", {}, cell)))))];
}

function renderRecord(t: Texts, record: RecordFacts) {
  const wording = new CertificateWording(record.kind, t);
  return element("section", {class: "holder"},
    element("h2", {}, wording.title),
    element("p", {}, wording.nameHolder(record)),
    record.rows && element("p", {class: "under"}, t.chosenRows),
    element("dl", {}, ...wording.listRows(record).map((row) =>
      element("div", {class: row.isLinked ? "listed-rows" : ""},
        element("dt", {}, row.label), element("dd", {}, ...renderValue(row))))),
    element("p", {class: "under"}, `${t.number} ${numberOf(record.id)}`));
}

function renderReasons(t: Texts, {verdict, facts, record}: Result, site: PublishedSite) {
  const failure = (t.failures as Partial<Record<string, string>>)[verdict];
  if (!facts && !record && !failure) return;
  const passed = facts ? [t.signed(facts.signer.name), t.recorded(facts.height), t.confirmed]
    : record ? [t.issuedBy(record.issuedBy, record.organisation?.name),
      t.signedFile(record.signer.name), t.recordedValues(record.height), t.confirmed] : [];
  const {signer} = facts ?? record ?? {};
  for (const name of new Set([record?.isIssuerHeld && record.issuedBy, signer?.held && signer.name]))
    if (name) passed.push(t.heldKey(name));
  return element("details", {}, element("summary", {}, t.howWeKnow),
    element("ul", {class: "proofs"}, ...passed.map((line) => element("li", {}, line)),
      element("li", {"data-state": failure ? "no" : "yes"}, failure ?? t.listed)),
    element("p", {class: "under"}, `${t.network} ${site.network}`));
}

function renderDownloads(t: Texts, facts: CertificateFacts | undefined, credential: string) {
  const save = (download: string, text: string) => {
    const href = URL.createObjectURL(new Blob([text], {type: "application/octet-stream"}));
    element("a", {href, download}).click();
  };
  const picture = facts && certificatePicture({facts, credential},
    {title: isTranscript(facts) ? t.transcript : t.certificate, date: formatDay(t, facts.time)});
  return element("div", {class: "buttons"},
    button(t.saveFile, () => save("certificate.jwt", credential)),
    picture && button(t.savePicture, () => save("certificate.svg", picture)));
}

export function renderResult(t: Texts, check: Result, site: PublishedSite) {
  const {facts, record, credential} = check;
  return [renderVerdict(t, check, site), facts && renderFacts(t, facts),
    record && renderRecord(t, record), renderReasons(t, check, site),
    (facts ?? record) && credential && renderDownloads(t, facts, credential)];
}
