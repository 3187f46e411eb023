// SPDX-License-Identifier: Apache-2.0
// The browser keeps the salts from before the transaction until the proof is saved.
import {createWallet} from "jotchain";
import {type Batch, makeBatch, proveBatch, recordBatch} from "jotchain/notarise";
import type {TokenSigner} from "jotchain/types";
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {save} from "../state/changes";
import {waitUntil} from "../state/wait_until";
import {describeError} from "../state/errors";
import {network} from "../state/network";
import {client, walletId} from "../state/session";
import {findTokenSigner} from "../state/signer";
import {t} from "../texts";
import {formatNumber} from "../texts/format";
import {Button, Copyable, Note, downloadFile} from "../ui/basics";
import {Chooser, DropZone, hashChosenFile} from "./chosen_files";

/** So many salts fit into the browser's storage. */
const FILES_MAX = 10_000;

const storageKey = (): string => `notary ${network.value.id} ${walletId.value}`;
const loadBatch = (): Batch | null => JSON.parse(localStorage.getItem(storageKey()) ?? "null");

/** A terminal signs no proofs.  Any key will do, because the ledger says who has notarised. */
const findSigner = async (): Promise<TokenSigner> =>
  findTokenSigner() ?? (await createWallet(crypto.randomUUID())).wallet;

async function recordAndProve(batch: Batch): Promise<string> {
  const change = await save(recordBatch(batch), {title: t.notary.change});
  await waitUntil(() => !change.isOpen);
  if (change.state.value === "refused") throw new Error(change.note.value);
  return proveBatch(client, await findSigner(), batch);
}

export function RecordFiles(): JSX.Element {
  const [batch, setBatch] = useState(loadBatch);
  const [progress, setProgress] = useState("");
  const [refusal, setRefusal] = useState("");
  const [proof, setProof] = useState<{name: string; text: string}>();
  const {notary} = t;

  async function storeBatch(files: File[]): Promise<Batch> {
    if (files.length > FILES_MAX) throw new Error(notary.tooMany);
    const [key, wallet, hashes] = [storageKey(), walletId.value!, [] as string[]];
    for (const file of files) {
      setProgress(notary.reading(formatNumber(hashes.length + 1), formatNumber(files.length)));
      hashes.push(await hashChosenFile(file));
    }
    const made = await makeBatch(hashes, wallet);
    localStorage.setItem(key, JSON.stringify(made));
    setBatch(made);
    return made;
  }
  async function notarise(files?: File[]): Promise<void> {
    setRefusal("");
    setProof(undefined);
    try {
      const stored = files ? await storeBatch(files) : batch!;
      setProgress(notary.waiting);
      const name = `${files?.length === 1 ? files[0].name : "batch"}.proof`;
      setProof({name, text: await recordAndProve(stored)});
    } catch (error) {
      setRefusal(describeError(error));
    }
    setProgress("");
  }
  function forgetBatch(): void {
    // Another tab may have stored a later one.
    if (loadBatch()?.root === batch?.root) localStorage.removeItem(storageKey());
    setBatch(null);
  }
  function saveProof(): void {
    downloadFile(proof!.name, proof!.text);
    forgetBatch();
  }

  if (progress)
    return (
      <div class="drop" role="status">
        <h3>{progress}</h3>
      </div>
    );
  return (
    <>
      {refusal && <Note kind="bad" title={refusal} />}
      {proof && (
        <>
          <Note
            kind="good"
            title={notary.recorded}
            buttons={
              <Button class="main" icon="export" onClick={saveProof}>
                {notary.save}
              </Button>
            }
          >
            {notary.keep}
          </Note>
          <p>{notary.networkId}</p>
          <Copyable text={network.value.id} />
        </>
      )}
      {batch && !proof && (
        <Note
          kind="warn"
          title={notary.unfinished}
          buttons={
            <>
              <Button class="main" onClick={() => notarise()}>
                {notary.finish}
              </Button>
              <Button onClick={forgetBatch}>{notary.discard}</Button>
            </>
          }
        >
          {notary.unfinishedAdvice}
        </Note>
      )}
      {!batch && (
        <DropZone icon="import" title={notary.drop} advice={notary.dropAdvice} onFiles={notarise}>
          <Chooser
            id="notary-files"
            class="main"
            label={notary.chooseFiles}
            takes="files"
            onFiles={notarise}
          />
          <Chooser
            id="notary-folder"
            label={notary.chooseFolder}
            takes="folder"
            onFiles={notarise}
          />
        </DropZone>
      )}
    </>
  );
}
