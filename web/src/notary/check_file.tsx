// SPDX-License-Identifier: Apache-2.0
import {VerificationError} from "jotchain/errors";
import {NOTARY_PROOF_BYTES_MAX, extractFile, verifyNotaryProof} from "jotchain/notary_proof";
import type {JSX} from "preact";
import {useEffect, useState} from "preact/hooks";
import {describeError} from "../state/errors";
import {network} from "../state/network";
import {t} from "../texts";
import {showDirections} from "../texts/format";
import {Button, Loading, Note, downloadFile} from "../ui/basics";
import {markSigner} from "../widgets/held_keys";
import {Chooser, DropZone, hashChosenFile, showName} from "./chosen_files";

const formatMoment = (time: number): string =>
  new Date(time * 1000).toLocaleString(t.locale, {dateStyle: "long", timeStyle: "long"});

async function checkFile(file: File, proofFile: File): Promise<JSX.Element> {
  const {notary} = t;
  const saved = new Uint8Array(await proofFile.slice(0, NOTARY_PROOF_BYTES_MAX + 1).arrayBuffer());
  const found = await verifyNotaryProof(saved, {network: network.value.id});
  const single = await extractFile(found, await hashChosenFile(file));
  if (!single)
    return (
      <Note kind="bad" title={notary.notIncluded(showName(file))}>
        {notary.notIncludedAdvice}
      </Note>
    );
  const {name, organisation, held, time, proven, proof} = found;
  const who = markSigner(
    showDirections(organisation ? notary.staff(name, organisation) : name),
    held,
  );
  const hasOthers = proof.files.length > 1;
  const extract = (): void => downloadFile(`${file.name}.proof`, single);
  return (
    <Note
      kind="good"
      title={notary.verified(showName(file), formatMoment(time), who)}
      buttons={
        hasOthers && (
          <Button icon="export" onClick={extract}>
            {notary.extract}
          </Button>
        )
      }
    >
      {proven.time !== time && notary.asOf(formatMoment(proven.time))}{" "}
      {hasOthers && notary.listsOthers}
    </Note>
  );
}

const showFailure = (error: unknown): JSX.Element =>
  error instanceof VerificationError ? (
    <Note kind="bad" title={t.notary.invalid}>
      <span lang="en">{error.message}</span>
    </Note>
  ) : (
    <Note kind="bad" title={describeError(error)} />
  );

export function CheckFile(): JSX.Element {
  const [file, setFile] = useState<File>();
  const [proof, setProof] = useState<File>();
  const [result, setResult] = useState<{file: File; proof: File; verdict: JSX.Element}>();
  useEffect(() => {
    let isCurrent = true;
    if (file && proof)
      checkFile(file, proof)
        .catch(showFailure)
        .then((verdict) => isCurrent && setResult({file, proof, verdict}));
    return () => (isCurrent = false);
  }, [file, proof]);
  const {notary} = t;
  const zones = [
    ["file", file, setFile, notary.dropFile, notary.chooseFile],
    ["proof", proof, setProof, notary.dropProof, notary.chooseProof],
  ] as const;
  return (
    <>
      <div class="zones">
        {zones.map(([id, chosen, set, title, label]) => (
          <DropZone
            icon={id === "file" ? "paper" : "approve"}
            onFiles={([first]) => set(first)}
            title={chosen ? showName(chosen) : title}
          >
            <Chooser id={`notary-${id}`} label={label} onFiles={([first]) => set(first)} />
          </DropZone>
        ))}
      </div>
      <div class="after" aria-live="polite">
        {file &&
          proof &&
          (result?.file === file && result.proof === proof ? result.verdict : <Loading />)}
      </div>
    </>
  );
}
