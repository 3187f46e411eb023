// SPDX-License-Identifier: Apache-2.0
import type {JSX} from "preact";
import {type Option, Tick} from "../designer/controls";

type Props = {options: Option[]; value: string[]; onChange: (value: string[]) => void};

/** The result has the order of the options. */
export function Ticks({options, value, onChange}: Props): JSX.Element {
  const names = options.map(([name]) => name);
  return (
    <div class="ticks">
      {options.map(([name, label]) => (
        <Tick
          key={name}
          label={label}
          value={value.includes(name)}
          onChange={(to) =>
            onChange(names.filter((one) => (one === name ? to : value.includes(one))))
          }
        />
      ))}
    </div>
  );
}
