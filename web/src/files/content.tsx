// SPDX-License-Identifier: Apache-2.0
// Shows the content of a file, which anyone may have written.  It must never become a document with
// the origin of this page.  A blob: URL has that origin, so:
//
// - A picture gets a data: URL.  An <img> runs no script of an SVG, and a tab that the user opens
//   with such a URL has no origin.
// - A blob has only the type application/pdf, which browsers give to their viewer without guessing.
// - All else, HTML too, is inserted as text, or only downloaded.
import {fileDetails} from "jotchain/file_values";
import {downloadFile} from "jotchain/files";
import type {StoredFile} from "jotchain/types";
import type {VNode} from "preact";
import {useEffect, useMemo, useState} from "preact/hooks";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/files";
import {describeDownloadFailure} from "./words";

const PICTURE = /^image\/(avif|bmp|gif|jpeg|png|svg\+xml|webp)$/;
const TEXT = /^text\/|^application\/(json|xml)$/;
const PREVIEW_BYTES_MAX = 50_000_000;
/** A picture of up to this size is loaded without a click. */
const PICTURE_BYTES_MAX = {alone: 20_000_000, listed: 5_000_000, cell: 1_000_000};
const TEXT_BYTES_MAX = 200_000;
export const FETCH_SECONDS = 120;

export function findPreviewKind(file: StoredFile): "picture" | "pdf" | "text" | undefined {
  const {type = ""} = fileDetails(file) ?? {};
  if (file.size > PREVIEW_BYTES_MAX) return;
  if (type === "application/pdf") return Object(navigator).pdfViewerEnabled ? "pdf" : undefined;
  return PICTURE.test(type) ? "picture" : TEXT.test(type) ? "text" : undefined;
}

export type Content = {bytes?: Uint8Array; received?: number; failure?: string};

/** Loads the file while `isWanted`, and again when that changes. */
export function useContent(file: StoredFile, isWanted: boolean): Content {
  const key = isWanted ? JSON.stringify(file) : "";
  const [state, setState] = useState<Content & {key?: string}>({});
  useEffect(() => {
    if (!key) return;
    const ended = new AbortController();
    const show = (content: Content): unknown => ended.signal.aborted || setState({...content, key});
    show({received: 0});
    downloadFile(client, file, {
      signal: ended.signal,
      retrySeconds: FETCH_SECONDS,
      onProgress: (received) => show({received}),
    }).then(
      (bytes) => show({bytes}),
      (error) => show({failure: describeDownloadFailure(error)}),
    );
    return () => {
      ended.abort();
      setState({});
    };
  }, [key]);
  return state.key === key ? state : {};
}

type Props = {file: StoredFile; bytes: Uint8Array};

type PictureProps = {name: string; type: string; bytes: Uint8Array; fallback?: VNode};

/** Requires: `type` is that of a picture. */
export function PictureOfBytes({name, type, bytes, fallback}: PictureProps): VNode | null {
  const [url, setUrl] = useState<string>();
  useEffect(() => {
    const reader = new FileReader();
    reader.addEventListener("load", () => setUrl(String(reader.result)));
    reader.readAsDataURL(new Blob([bytes as BlobPart], {type}));
    return () => reader.abort();
  }, [bytes]);
  if (url === "") return fallback ?? null;
  return url ? <img src={url} alt={name} onError={() => setUrl("")} /> : null;
}

export const Picture = ({file, ...props}: Props & {fallback?: VNode}): VNode => (
  <PictureOfBytes {...fileDetails(file)!} {...props} />
);

function Pdf({file, bytes}: Props): VNode {
  const url = useMemo(
    () => URL.createObjectURL(new Blob([bytes as BlobPart], {type: "application/pdf"})),
    [bytes],
  );
  useEffect(() => () => URL.revokeObjectURL(url), [url]);
  return <iframe src={url} title={fileDetails(file)!.name} />;
}

function decodeText(bytes: Uint8Array): string {
  const start = bytes.subarray(0, TEXT_BYTES_MAX);
  const mark = start.subarray(0, 2).join();
  const encoding = mark === "255,254" ? "utf-16le" : mark === "254,255" ? "utf-16be" : "utf-8";
  try {
    return new TextDecoder(encoding, {fatal: true}).decode(start, {stream: true});
  } catch {
    return new TextDecoder("windows-1252").decode(start);
  }
}

export const NoPreview = (): VNode => <p class="under">{t.files.noPreview}</p>;

export function Preview(props: Props): VNode {
  const {file, bytes} = props;
  const kind = findPreviewKind(file);
  if (kind === "picture") return <Picture {...props} fallback={<NoPreview />} />;
  if (kind === "pdf") return <Pdf {...props} />;
  return kind !== "text" ? (
    <NoPreview />
  ) : (
    <>
      {bytes.length > TEXT_BYTES_MAX && <p class="under">{t.files.shortened}</p>}
      <pre tabIndex={0}>{decodeText(bytes)}</pre>
    </>
  );
}

export type Place = keyof typeof PICTURE_BYTES_MAX;

/** Loads the file if it is a picture that is small enough for its place. */
export const usePicture = (file: StoredFile, place: Place): Content =>
  useContent(file, findPreviewKind(file) === "picture" && file.size <= PICTURE_BYTES_MAX[place]);

type ThumbnailProps = {file: StoredFile; place?: Place; fallback?: VNode};

/** Shows `fallback` for a file that is no small picture, and until it has arrived. */
export function Thumbnail({file, place = "listed", fallback}: ThumbnailProps): VNode | null {
  const {bytes} = usePicture(file, place);
  return bytes ? <Picture {...{file, bytes, fallback}} /> : (fallback ?? null);
}
