// SPDX-License-Identifier: Apache-2.0
// The types of columns, as the node's edits name them and as people do.
import type {Schema} from "jotchain/types";
import {t} from "../texts";
import "../texts/en/designer";
import {labelOf} from "../texts/format";

const KINDS_BY_FORMAT = new Map([
  ["text", "text"],
  ["date", "date"],
  ["instant", "time"],
  ["decimal", "decimal"],
  ["ref", "ref"],
  ["organisation", "organisation"],
  ["wallet", "wallet"],
]);
const KINDS_BY_TYPE = new Map([
  ["integer", "int"],
  ["boolean", "bool"],
  ["string", "string"],
]);

/** Returns "" for a list or an object. */
export function findKind({type, format, title, enum: choices}: Schema): string {
  if (choices) return "choice";
  if (title === "email") return title;
  return KINDS_BY_FORMAT.get(String(format).split(":")[0]) ?? KINDS_BY_TYPE.get(type ?? "") ?? "";
}

/** A reference is `ref:TARGET`. */
export function nameType(type: string, nameTarget: (target: string) => string = labelOf): string {
  const [kind, target] = type.split(":");
  const names: Record<string, string> = t.designer.types;
  return kind === "ref" ? t.designer.refersTo(nameTarget(target)) : (names[kind] ?? "");
}
