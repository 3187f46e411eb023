// SPDX-License-Identifier: Apache-2.0
import type {Register} from "jotchain/api";
import type {JSX} from "preact";
import {findOwnZone, readTimeZone} from "../registers/time_zone";
import {t} from "../texts";
import {type Edits, withEdit} from "./collection_edits";
import {type Option, SelectField} from "./controls";

const VERB = "set_time_zone";

type Props = {contract: Register; edits: Edits; onChange: (edits: Edits) => void};

/** The user's own zone comes first. */
export function TimeZoneField({contract, edits, onChange}: Props): JSX.Element {
  const present = readTimeZone(contract.time_zone) ?? "";
  const zones = new Set([findOwnZone(), present, "UTC", ...Intl.supportedValuesOf("timeZone")]);
  const options = [...zones]
    .filter(Boolean)
    .map((zone): Option => [zone, zone.replaceAll("_", " ")]);
  const choose = (value: string): void =>
    onChange(
      withEdit(edits, VERB, value === present ? undefined : {verb: VERB, collection: "", value}),
    );
  return (
    <section>
      <SelectField
        label={t.designer.timeZone}
        value={edits.get(VERB)?.value ?? present}
        options={[["", t.designer.noTimeZone], ...options]}
        onChange={choose}
      />
      <p class="hint">{t.designer.timeZoneAdvice}</p>
    </section>
  );
}
