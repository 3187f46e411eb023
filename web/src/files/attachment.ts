// SPDX-License-Identifier: Apache-2.0
// The file in one field of a form.  It is sent when the user saves, because only then are its
// readers known, and a form that is cancelled leaves nothing on the node.
import {signal} from "@preact/signals";
import {checkRoom, uploadFile} from "jotchain/files";
import type {FileLimits, UploadOptions} from "jotchain/types";
import {client} from "../state/session";
import {describeUploadFailure, findMisfit} from "./words";

export class Attachment {
  /** The file of the record, or the one that was uploaded. */
  readonly value = signal<unknown>(undefined);
  /** A file that is not uploaded yet. */
  readonly chosen = signal<File | undefined>(undefined);
  /** The bytes that were sent, while the upload runs. */
  readonly sent = signal<number | undefined>(undefined);
  #upload = new AbortController();

  constructor(
    readonly limits: FileLimits,
    initial: unknown,
  ) {
    this.value.value = initial;
  }

  get isEmpty(): boolean {
    return !this.chosen.value && this.value.value === undefined;
  }

  /** Returns why the file is refused, or "".  After a refusal, the field has its earlier file. */
  async choose(file: File): Promise<string> {
    const misfit = findMisfit(file, this.limits);
    if (misfit) return misfit;
    const earlier = this.chosen.value;
    this.chosen.value = file;
    try {
      await checkRoom(client, file.size);
    } catch (error) {
      if (this.chosen.value !== file) return "";
      this.chosen.value = earlier;
      return describeUploadFailure(error);
    }
    return "";
  }

  remove(): void {
    this.cancel();
    this.chosen.value = this.value.value = undefined;
  }

  cancel(): void {
    this.#upload.abort();
  }

  /** Returns "" when `value` has the chosen file, a sentence after a failure, or else nothing. */
  async send(target: UploadOptions): Promise<string | undefined> {
    const {signal: ended} = (this.#upload = new AbortController());
    const onProgress = (bytes: number): unknown => (this.sent.value = bytes);
    onProgress(0);
    try {
      const value = await uploadFile(client, this.chosen.value!, {
        ...target,
        signal: ended,
        onProgress,
      });
      ended.throwIfAborted();
      this.value.value = value;
      this.chosen.value = undefined;
      return "";
    } catch (error) {
      return ended.aborted ? undefined : describeUploadFailure(error);
    } finally {
      this.sent.value = undefined;
    }
  }
}
