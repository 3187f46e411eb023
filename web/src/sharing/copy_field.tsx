// SPDX-License-Identifier: Apache-2.0
import type {ComponentChildren as Children, JSX} from "preact";
import {Copyable} from "../ui/basics";

type Props = {label: string; text?: string; children?: Children};

/** A key, a command or a link under its heading. */
export const CopyField = ({label, text, children}: Props): JSX.Element => (
  <div class="copy-field" role="group" aria-label={label}>
    <h3>{label}</h3>
    {children}
    {text && <Copyable key={text} text={text} />}
  </div>
);
