// SPDX-License-Identifier: Apache-2.0
import type {VNode} from "preact";
import {describeCollection} from "../state/descriptions";
import {t} from "../texts";
import "../texts/en_register";

/** Says what a generated `erase` of these collections removes besides the present values. */
export const ErasureEffects = ({collections}: {collections: string[]}): VNode | null =>
  collections.length === 0 ? null : (
    <p>
      {t.register.erasesEarlier}{" "}
      {collections.some((name) => describeCollection(name).signs.length > 0) &&
        t.signs.endWithErasure}
    </p>
  );
