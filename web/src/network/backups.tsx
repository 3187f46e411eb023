// SPDX-License-Identifier: Apache-2.0
// Says whether the node has a recent backup, and lets an admin or a manager download one.
import type {ReceivedBackup} from "jotchain/api";
import {toBase64url} from "jotchain/encoding";
import {hasStatus} from "jotchain/errors";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {describeError} from "../state/errors";
import {notify} from "../state/events";
import {hasRole, isManager, status} from "../state/network";
import {client} from "../state/session";
import {rethrow, upload} from "../state/upload";
import {t} from "../texts";
import "../texts/en/backups";
import {formatTime} from "../texts/format";
import {Button, Note, downloadFile} from "../ui/basics";
import {useValuesWithoutCopy} from "./second_copy";

type Outcome = ReceivedBackup | {error: unknown} | "running" | undefined;

const END_BYTES = 16;

/** A body that was cut off looks complete, so the file is saved only if the node confirms it. */
async function downloadBackup(): Promise<ReceivedBackup> {
  const response = await upload("/v1/backup", new Blob(["{}"], {type: "application/json"}));
  const file = await response.blob().catch((cause: unknown) => rethrow(cause));
  const end = toBase64url(new Uint8Array(await file.slice(-END_BYTES).arrayBuffer()));
  const received: ReceivedBackup = await client.request("/v1/backup/receipt", {
    body: {bytes: file.size, end},
  });
  const day = new Date(received.created * 1000).toISOString().slice(0, 10);
  downloadFile(`${location.hostname}-${day}.backup`, file);
  notify([":status"]);
  return received;
}

const describeFailure = (error: unknown): string =>
  hasStatus(error, 403)
    ? t.backups.forbidden
    : hasStatus(error, 409)
      ? t.backups.incomplete
      : describeError(error);

function CopyWarning({count}: {count: number}): VNode {
  const backup = status.value.private?.backup;
  return (
    <Note kind="warn" title={t.backups.alone(count)}>
      {backup && t.backups.sinceBackup(formatTime(backup.time))} {t.backups.aloneAdvice}
    </Note>
  );
}

/** With `isQuiet`, it shows nothing while all is well. */
export function Backups({isQuiet}: {isQuiet?: boolean}): VNode | null {
  const [outcome, setOutcome] = useState<Outcome>(undefined);
  const {backups} = status.value;
  const uncopied = useValuesWithoutCopy();
  const warning = uncopied > 0 ? <CopyWarning count={uncopied} /> : null;
  if (!backups) return warning;
  if (isQuiet && !backups.problem && !warning && !outcome) return null;
  const texts = t.backups;
  const download = (): void => {
    setOutcome("running");
    downloadBackup().then(setOutcome, (error: unknown) => setOutcome({error}));
  };
  const ended = typeof outcome === "object" ? outcome : undefined;
  const saved = ended && "created" in ended ? ended : undefined;
  const last = saved?.created ?? backups.last;
  // The status learns of the download a moment later.
  const isSolved = saved && ["missing", "old"].includes(backups.problem ?? "");
  const isSaid = warning && backups.problem === "missing";
  const problem = backups.problem && !isSolved && !isSaid && texts.problems[backups.problem];
  const mayDownload = backups.has_key && (hasRole("admin") || isManager(status.value.organisation));
  return (
    <section>
      <h2>{texts.title}</h2>
      {problem && (
        <Note kind="warn" title={problem[0]}>
          {problem[1]}
        </Note>
      )}
      {warning}
      {saved && (
        <Note kind="good" title={texts.saved}>
          {saved.damaged > 0 ? texts.lacksFiles : texts.keep}
        </Note>
      )}
      {ended && "error" in ended && (
        <Note kind="bad" title={texts.failed}>
          {describeFailure(ended.error)}
        </Note>
      )}
      <p>
        {last ? texts.last(formatTime(last)) : texts.none} {mayDownload && texts.about}{" "}
        <a href="docs/STORAGE.md" target="_blank">
          {texts.help}
        </a>
      </p>
      {mayDownload && (
        <div class="buttons after">
          <Button icon="export" disabled={outcome === "running"} onClick={download}>
            {outcome === "running" ? texts.downloading : texts.download}
          </Button>
        </div>
      )}
    </section>
  );
}
