// SPDX-License-Identifier: Apache-2.0
// Says which values of a new record others will see.
import type {VNode} from "preact";
import {type PublishedView, usePublished} from "../designer/offers/published";
import {describePermanence} from "../registers/audience";
import type {Column} from "../registers/columns";
import {listInputs} from "../registers/derived";
import {listPathSteps} from "../registers/paths";
import {t} from "../texts";
import {formatList, labelOfView} from "../texts/format";
import {Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";

/** A view can also show a column through a reference or a formula. */
const shows = ({collection, columns}: PublishedView, column: Column): boolean =>
  columns
    .flatMap((columnName) => listPathSteps(collection, columnName).slice(-1))
    .flatMap((shown) => [shown, ...listInputs(shown)])
    .some(({name, scope}) => name === column.name && scope.name === column.scope.name);

const nameAll = (columns: Column[]): string => formatList(columns.map(({label}) => label));

/** A view that is off counts too, because another node can show it. */
export function Publicity({filled}: {filled: Column[]}): VNode {
  const published = usePublished();
  const open = filled.filter(({isPrivate}) => !isPrivate);
  function warnOf(view: PublishedView): VNode | false {
    const shown = filled.filter((column) => shows(view, column));
    const explain = view.state === "on" ? t.inbox.viewIsOn : t.inbox.viewIsOff;
    return (
      shown.length > 0 && (
        <Note key={view.path} kind="warn" title={t.inbox.published(nameAll(shown))}>
          {explain(labelOfView(view.view))}
        </Note>
      )
    );
  }
  return (
    <>
      {open.length > 0 && (
        <Note kind="warn" title={t.inbox.public(nameAll(open))}>
          {describePermanence()}
        </Note>
      )}
      <Loaded query={published}>{({views}) => views.map(warnOf)}</Loaded>
    </>
  );
}
