// SPDX-License-Identifier: Apache-2.0
import {fileDetails} from "jotchain/file_values";
import type {StoredFile} from "jotchain/types";
import type {VNode} from "preact";
import {showDirections} from "../texts/format";
import {Value} from "../widgets/untyped_value";
import {formatSize} from "./words";

export const NameAndSize = ({name, size}: {name: string; size: number}): VNode => (
  <>
    <bdi>{showDirections(name)}</bdi> <small>{formatSize(size)}</small>
  </>
);

/** For a private file that the user cannot read, it says why. */
export function FileName({file}: {file: StoredFile}): VNode {
  const details = fileDetails(file);
  return details ? (
    <NameAndSize name={details.name} size={file.size} />
  ) : (
    <Value value={Object(file).secret ?? []} isPrivate />
  );
}
