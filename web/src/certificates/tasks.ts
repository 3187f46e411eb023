// SPDX-License-Identifier: Apache-2.0
// What Home says about certificates.  The node compares them with the records, so that a visit to
// Home reads no private values.
import type {CheckPage} from "jotchain/api";
import {type DeclaredCertificate, certificateKinds, titleOfKind} from "../state/certificates";
import {looksAfterNode, mayCall} from "../state/network";
import {linkTo} from "../state/router";
import type {Task} from "../state/tasks";
import {t} from "../texts";
import {formatNumber} from "../texts/format";
import {readCheckPage} from "./check_page";
import {loadCertifiedTexts} from "./texts";

const linkToKind = (collection: string | undefined, ...rest: string[]): string =>
  collection ? linkTo("certified", collection, ...rest) : linkTo("certificates", ...rest);

function* listPageTasks({state, problem}: CheckPage): Generator<Task> {
  const {own} = t.certified;
  const place = {icon: "warn", link: linkToKind(certificateKinds.value[0]?.collection)};
  if (state === "restored") yield {...place, title: own.restored, text: own.repeatWithdrawals};
  if (state === "untested") yield {...place, title: own.untested};
  if (problem) yield {...place, title: own.cannotTell};
}

async function listKindTasks(
  kind: DeclaredCertificate,
  {kinds}: CheckPage,
  signal: AbortSignal,
): Promise<Task[]> {
  const {tasks} = t.certified;
  const place = {icon: "paper", link: linkToKind(kind.collection, "outdated")};
  const outdated = kinds.find(({collection}) => collection === kind.collection)?.outdated;
  if (outdated)
    return [{...place, title: tasks.outdated(formatNumber(outdated)), text: titleOfKind(kind)}];
  const isDue = !!kind.rows && (await (await import("./superseded")).hasSuperseded(kind, signal));
  return isDue ? [{...place, title: tasks.toReplace, text: titleOfKind(kind)}] : [];
}

export async function listCertificateTasks(signal: AbortSignal): Promise<Task[]> {
  const [page] = await Promise.all([readCheckPage(signal), loadCertifiedTexts()]);
  const {tasks} = t.certified;
  const issued = certificateKinds.value.filter(({actions}) => mayCall(actions.issue));
  const ofKinds = await Promise.all(issued.map((kind) => listKindTasks(kind, page, signal)));
  const unpublished = page.kinds.find(({published}) => !published);
  const ofPage = looksAfterNode() || page.kinds.length > 0 ? [...listPageTasks(page)] : [];
  if (unpublished && ofPage.length === 0)
    ofPage.push({
      icon: "warn",
      link: linkToKind(unpublished.collection),
      title: tasks.unpublished,
      text: tasks.runSite,
    });
  return [...ofPage, ...ofKinds.flat()];
}
