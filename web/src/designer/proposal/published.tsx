// SPDX-License-Identifier: Apache-2.0
// What becomes public.  The user must confirm it if it includes anything from the cells.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {describePermanence} from "../../registers/audience";
import {t} from "../../texts";
import {Tick} from "../controls";
import type {Proposal, Sheet} from "../requests";
import {listTakenColumns} from "./wording";

const listPublicColumns = (sheet: Sheet): string[] =>
  listTakenColumns(sheet).flatMap((one) => (one.public ? one.name : []));

const describeTable = (sheet: Sheet): string =>
  `${sheet.label}: ` +
  [...(sheet.number ? [t.designer.numberLabel] : []), ...listPublicColumns(sheet)].join(", ");

const describeChoices = (sheet: Sheet): string[] =>
  listTakenColumns(sheet).flatMap(({name, choices}) =>
    choices ? `${name} (${sheet.label}): ${choices.join(" · ")}` : [],
  );

const Lines = ({lines}: {lines: string[]}): JSX.Element => (
  <ul class="sentences">
    {lines.map((line) => (
      <li dir="auto">{line}</li>
    ))}
  </ul>
);

/** A confirmation ends when what it has confirmed changes. */
export function usePublished({order, sheets}: Proposal): {
  isConfirmed: boolean;
  section: JSX.Element;
} {
  const [confirmed, setConfirmed] = useState("");
  const {designer} = t;
  const tables = order.map((index) => sheets[index]);
  const columns = tables.map(describeTable);
  const lists = tables.flatMap(describeChoices);
  const shown = JSON.stringify([columns, lists]);
  const hasCells = lists.length + tables.flatMap(listPublicColumns).length > 0;
  const section = (
    <section class="published-columns">
      <h2>{designer.whatIsPublic}</h2>
      <p class="under">
        {describePermanence()} {designer.publicAdvice}
      </p>
      <Lines lines={columns} />
      {lists.length > 0 && (
        <>
          <p class="under after">{designer.listsArePublic}</p>
          <Lines lines={lists} />
        </>
      )}
      {hasCells && (
        <Tick
          label={designer.confirmPublic + (lists.length > 0 ? designer.confirmLists : "")}
          value={confirmed === shown}
          onChange={(isTicked) => setConfirmed(isTicked ? shown : "")}
        />
      )}
    </section>
  );
  return {isConfirmed: !hasCells || confirmed === shown, section};
}
