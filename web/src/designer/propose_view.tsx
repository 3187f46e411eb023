// SPDX-License-Identifier: Apache-2.0
// Proposes the present state of a table as a view of its register.
import type {RegisterView} from "jotchain/api";
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {neededApprovals} from "../members/common";
import {describeCollection} from "../state/descriptions";
import type {Filter} from "../state/list_views";
import {t} from "../texts";
import {openDialog, showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {convertCondition} from "./conversion/convert_condition";
import {ViewNameFields} from "./edit_forms";
import type {Condition, Edit} from "./requests";
import {findObstacle, submitEdit, tryEdit} from "./submit";

export type ViewProposal = {
  collection: string;
  name: string;
  filters: Filter[];
  /** The view that the table shows.  Its conditions hold too. */
  base?: RegisterView;
  sort: string;
  group: string;
  columns: string[];
};

function convertFilter({member, from, to, oneOf, refers, isEmpty}: Filter): Condition[] {
  if (isEmpty !== undefined) return [{member, op: isEmpty ? "empty" : "not_empty"}];
  if (oneOf) return [{member, op: "in", values: oneOf.map(String)}];
  return (
    [
      ["eq", refers],
      ["ge", from],
      ["le", to],
    ] as const
  ).flatMap(([op, value]) => (value === undefined ? [] : {member, op, values: [String(value)]}));
}

export function convertView(view: ViewProposal): Edit {
  const {collection, base, sort, group, columns} = view;
  const where = [
    ...(base?.where.map(convertCondition) ?? []),
    ...view.filters.flatMap(convertFilter),
  ];
  return {
    verb: "add_view",
    collection,
    value: view.name,
    where,
    sort: /^-?key$/.test(sort) ? "" : sort,
    group,
    columns,
  };
}

function ViewSheet({first}: {first: Edit}): JSX.Element {
  const [edit, setEdit] = useState(first);
  const words = t.designer.view;
  const obstacle = findObstacle();
  if (obstacle) return <Sheet title={words.propose}>{obstacle}</Sheet>;
  const others = neededApprovals.value - 1;
  return (
    <Sheet
      title={words.propose}
      action={others > 0 ? t.designer.proposeChange : t.designer.apply}
      onSubmit={() => submitEdit(describeCollection(edit.collection).contract, edit)}
    >
      <div class="designer">
        <ViewNameFields edit={edit} change={(part) => setEdit({...edit, ...part})} />
        <p class="under after">
          {words.isPublic} {others > 0 && t.members.othersApprove(others)}
        </p>
      </div>
    </Sheet>
  );
}

/** Throws before it opens the dialog if, for example, a filter would publish a private value. */
export async function proposeView(view: ViewProposal): Promise<void> {
  const edit = convertView(view);
  const asking = openDialog.value;
  if (!findObstacle()) await tryEdit(describeCollection(view.collection).contract, edit);
  if (openDialog.value === asking) showDialog(<ViewSheet first={edit} />);
}
