// SPDX-License-Identifier: Apache-2.0
// A file in a table and on the page of its record.
import {fileDetails} from "jotchain/file_values";
import type {StoredFile} from "jotchain/types";
import type {VNode} from "preact";
import {useEffect, useState} from "preact/hooks";
import {t} from "../texts";
import "../texts/en/files";
import {showDirections} from "../texts/format";
import {Button, Icon, Note, downloadFile} from "../ui/basics";
import {Dialog, closeDialog, showDialog} from "../widgets/dialog";
import {CheckSheet} from "./check_sheet";
import {
  type Content,
  NoPreview,
  Picture,
  type Place,
  Preview,
  Thumbnail,
  findPreviewKind,
  useContent,
  usePicture,
} from "./content";
import {FileName} from "./file_name";
import {formatSize} from "./words";

type Props = {file: StoredFile};

const nameOf = (file: StoredFile): string => showDirections(fileDetails(file)?.name ?? "");

/** Returns the content, and a function that saves it.  It is loaded when it is needed. */
function useDownload(file: StoredFile, isShown: boolean): [Content, () => void] {
  const [isAsked, setAsked] = useState(false);
  const [failure, setFailure] = useState<string>();
  const content = useContent(file, isShown || isAsked);
  useEffect(() => {
    if (!isAsked || !(content.bytes || content.failure)) return;
    if (content.bytes) downloadFile(nameOf(file), content.bytes as BlobPart);
    setFailure(content.failure);
    setAsked(false);
  }, [isAsked, content.bytes, content.failure]);
  return [{...(!isAsked && {failure}), ...content}, () => setAsked(true)];
}

/** The bar has no value while the node itself still fetches the file. */
const Transfer = ({file, content: {received, failure}}: Props & {content: Content}): VNode => (
  <>
    {received !== undefined && (
      <progress
        key={received > 0}
        {...(received > 0 && {value: received})}
        max={file.size}
        aria-label={t.files.receiving(nameOf(file))}
      />
    )}
    {failure && <Note kind="bad" title={failure} />}
  </>
);

function FileDialog({file}: Props): VNode {
  const hasPreview = !!findPreviewKind(file);
  const [content, download] = useDownload(file, hasPreview);
  return (
    <Dialog class="file-preview" label={nameOf(file)}>
      <header>
        <h2>
          <FileName file={file} />
        </h2>
        <Button icon="import" onClick={download}>
          {t.files.download}
        </Button>
        <Button class="quiet" icon="close" label={t.common.close} onClick={closeDialog} />
      </header>
      <div class="body">
        <Transfer file={file} content={content} />
        {!hasPreview ? (
          <NoPreview />
        ) : (
          content.bytes && <Preview file={file} bytes={content.bytes} />
        )}
      </div>
      <footer class="under">
        {content.bytes && (
          <span>
            <Icon name="check" /> {t.files.isChecked}
          </span>
        )}
        <code>SHA-256 {fileDetails(file)?.sha256}</code>
      </footer>
    </Dialog>
  );
}

const showFile = (file: StoredFile): void => showDialog(<FileDialog file={file} />);

/** The name opens the preview. */
export const FileLink = ({file}: Props): VNode =>
  !fileDetails(file) ? (
    <FileName file={file} />
  ) : (
    <>
      <button type="button" class="file-link" onClick={() => showFile(file)}>
        <span aria-hidden="true">
          <Thumbnail file={file} place="cell" />
        </span>
        <bdi>{nameOf(file)}</bdi>
      </button>{" "}
      <small>{formatSize(file.size)}</small>
    </>
  );

export function FileCard({file, place}: Props & {place: Place}): VNode {
  const {bytes, failure} = usePicture(file, place);
  const icon = <Icon name="paper" />;
  const [content, download] = useDownload(file, false);
  if (!fileDetails(file))
    return (
      <div>
        <FileName file={file} />
      </div>
    );
  const button = (label: string, onClick: () => void): VNode => (
    <Button label={`${label}: ${nameOf(file)}`} onClick={onClick}>
      {label}
    </Button>
  );
  return (
    <div class="file-card">
      {bytes ? <Picture {...{file, bytes}} fallback={icon} /> : icon}
      <span>
        <FileName file={file} />
      </span>
      <div class="buttons">
        {findPreviewKind(file) && button(t.files.preview, () => showFile(file))}
        {button(t.files.download, download)}
        {button(t.files.compare, () => showDialog(<CheckSheet file={file} />))}
      </div>
      <Transfer file={file} content={{...content, failure: content.failure ?? failure}} />
    </div>
  );
}
