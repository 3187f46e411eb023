// SPDX-License-Identifier: Apache-2.0
// Whether the tables become a new register, or join one that exists.
import type {JSX} from "preact";
import {currentContracts, isDeclared, listTableNames} from "../../state/descriptions";
import {isOfEditor} from "../../state/editors";
import {nameRegister} from "../../state/registers";
import {t} from "../../texts";
import {labelOf} from "../../texts/format";
import type {Option} from "../controls";

export const labelRegister = (contract: string): string => labelOf(nameRegister(contract));

/** Returns one contract of each register that can get further tables. */
const listExtensible = (): string[] => [
  ...new Map(
    currentContracts.value
      .filter((contract) => listTableNames(contract).some(isDeclared))
      .filter(({name}) => !isOfEditor(name))
      .map(({name}) => [nameRegister(name), name]),
  ).values(),
];

type Props = {addTo?: string; onChange: (addTo?: string) => void};

export function Destination({addTo = "", onChange}: Props): JSX.Element | null {
  const texts = t.designer.destination;
  const options = listExtensible().map((name): Option => [
    name,
    texts.existing(labelRegister(name)),
  ]);
  if (options.length === 0) return null;
  return (
    <fieldset class="destination">
      <legend>{texts.title}</legend>
      <p class="under">{texts.advice}</p>
      <div class="row">
        {[["", texts.own], ...options].map(([contract, label]) => (
          <label key={contract} class="tickbox">
            <input
              type="radio"
              name="destination"
              checked={nameRegister(contract) === nameRegister(addTo)}
              onChange={() => onChange(contract || undefined)}
            />
            <bdi>{label}</bdi>
          </label>
        ))}
      </div>
    </fieldset>
  );
}
