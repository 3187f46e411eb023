// SPDX-License-Identifier: Apache-2.0
import type {JSX} from "preact";
import {t} from "../../texts";
import {Icon} from "../../ui/basics";

type Props = {subject: string; isOpen: boolean; onToggle: (isOpen: boolean) => void};

export const AdjustButton = ({subject, isOpen, onToggle}: Props): JSX.Element => (
  <button
    type="button"
    class="adjust"
    aria-label={`${t.designer.adjust}: ${subject}`}
    aria-expanded={isOpen}
    onClick={() => onToggle(!isOpen)}
  >
    <Icon name="settings" />
    {t.designer.adjust}
  </button>
);
