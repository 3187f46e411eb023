// SPDX-License-Identifier: Apache-2.0
import {t} from "../texts";
import "../texts/en/designer";
import {labelOf} from "../texts/format";

/** Returns a type as people name it.  A reference is `ref:TARGET`. */
export function nameType(type: string, nameTarget: (target: string) => string = labelOf): string {
  const [kind, target] = type.split(":");
  const names: Record<string, string> = t.designer.types;
  return kind === "ref" ? t.designer.refersTo(nameTarget(target)) : (names[kind] ?? "");
}
