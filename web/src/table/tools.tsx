// SPDX-License-Identifier: Apache-2.0
// The buttons above the grid.
import type {VNode} from "preact";
import {useLayoutEffect} from "preact/hooks";
import {mayChangeColumns} from "../designer/column_tasks";
import {openCall} from "../forms/call";
import {findCreate} from "../forms/revisions";
import {findImport} from "../import/targets";
import {listAdding} from "../records/actions";
import {AsOfButton} from "../records/days";
import {reportFailure} from "../records/failure";
import {StatementButton} from "../records/statement";
import {stepsOf} from "../records/steps";
import type {Direction} from "../records/undo_stacks";
import {describeCollection} from "../state/descriptions";
import {hasDocuments, listForButtons} from "../state/documents";
import {offlineSince} from "../state/events";
import {hasRole, mayCall} from "../state/network";
import type {OwnView} from "../state/own_views";
import {linkTo, navigate} from "../state/router";
import {t} from "../texts";
import "../texts/en/grid";
import {labelOf} from "../texts/format";
import {Button} from "../ui/basics";
import {readShortcut} from "../ui/keyboard";
import {Menu} from "../ui/menu";
import {openDialog} from "../widgets/dialog";
import {listGroupings} from "./groups";
import {isInIdleField} from "./input_method";
import {hasCommandKey} from "./keys";
import {ListOutput} from "./list_output";
import {openCreation} from "./save_row";
import {removeOwnView} from "./save_view";
import type {ShownList} from "./shown_list";
import {reverseStep} from "./undo";
import type {Worksheet} from "./worksheet";

const openRequests = async ({collection}: ShownList): Promise<void> =>
  (await import("../sharing")).showRequests(collection);

const openOutsideForm = async ({collection}: ShownList): Promise<void> =>
  (await import("../sharing")).showFormSheet(collection);

async function openPublishing({
  collection,
  view,
  filters,
  gridColumns: columns,
  options,
}: ShownList): Promise<void> {
  const {showPublishSheet} = await import("../sharing");
  await showPublishSheet({
    collection,
    filters,
    base: view,
    sort: options.sort ?? "",
    columns: columns.flatMap(({column}) => column?.name ?? []),
    hasSearch: !!options.q,
  });
}

function openButtons({collection, view, filters}: ShownList): void {
  listForButtons.value = {table: collection, when: {view: view?.name ?? "", filters}};
  navigate(linkTo("buttons", collection));
}

type HeadProps = {list: ShownList; own?: OwnView};

export function HeadButtons({list, own}: HeadProps): VNode {
  const {collection} = list;
  const {singular, contract} = describeCollection(collection);
  const adding = listAdding(collection).filter(({name}) => mayCall(name));
  const create = adding.find((called) => called === findCreate(collection));
  const main = create ?? (adding.length === 1 ? adding[0] : undefined);
  const imported = singular && findImport(collection);
  return (
    <>
      <Menu label={t.navigation.more} icon="dots" class="compact">
        {imported && (
          <Button icon="import" href={linkTo("import", imported.name)}>
            {t.navigation.import}
          </Button>
        )}
        <ListOutput list={list} />
        {hasDocuments(collection) && (
          <Button icon="paper" href={linkTo("documents", collection)}>
            {t.navigation.documents}
          </Button>
        )}
        {hasDocuments(collection) && (
          <Button icon="function" onClick={() => openButtons(list)}>
            {t.navigation.buttons}
          </Button>
        )}
        <hr />
        <AsOfButton collection={collection} />
        <Button icon="book" href={linkTo("change-log", collection)}>
          {t.navigation["change-log"]}
        </Button>
        <StatementButton collection={collection} />
        {singular && (
          <Button
            icon="token"
            onClick={() => openRequests(list).catch(reportFailure(t.grid.useFromProgram))}
          >
            {t.grid.useFromProgram}
          </Button>
        )}
        {mayChangeColumns(collection) && (
          <Button
            icon="view"
            onClick={() => openPublishing(list).catch(reportFailure(t.grid.publish))}
          >
            {t.grid.publish}
          </Button>
        )}
        {mayChangeColumns(collection) && (
          <Button
            icon="plus"
            onClick={() => openOutsideForm(list).catch(reportFailure(t.grid.outsideForm))}
          >
            {t.grid.outsideForm}
          </Button>
        )}
        {singular && hasRole("admin") && (
          <Button icon="settings" href={linkTo("design", contract)}>
            {t.register.change}
          </Button>
        )}
        {own && (
          <Button icon="close" onClick={() => removeOwnView(own)}>
            {t.grid.views.remove}
          </Button>
        )}
      </Menu>
      {adding.map((called) =>
        called === create ? (
          <Button class="main compact" icon="plus" onClick={() => openCreation(called)}>
            <span>{labelOf(called.name)}</span>
          </Button>
        ) : (
          <Button
            class={called === main ? "main" : undefined}
            onClick={() => openCall(called.name)}
          >
            {labelOf(called.name)}
          </Button>
        ),
      )}
    </>
  );
}

type GroupProps = {list: ShownList; onChoose: (group: string) => void};

export function GroupMenu({list, onChoose}: GroupProps): VNode | null {
  const {key} = describeCollection(list.collection);
  const all = listGroupings(list.columns);
  // Nearly each record has its own key, day, amount or long text.
  const offered = all.filter(
    ({period, column: {name, kind, type}}) =>
      period ||
      ["choice", "ref", "organisation", "wallet"].includes(kind) ||
      (!key.includes(name) && (!type.cellClass || kind === "int")),
  );
  const chosen = all.find(({name}) => name === list.group);
  return !offered.length ? null : (
    <Menu
      icon="group"
      class={chosen ? "compact chosen" : "compact"}
      label={chosen ? `${t.grid.groupBy}: ${chosen.label}` : t.grid.groupBy}
    >
      {chosen && (
        <>
          <Button onClick={() => onChoose("")}>{t.grid.noGroups}</Button>
          <hr />
        </>
      )}
      {offered.map(({name, label}) => (
        <Button onClick={() => onChoose(name)}>{label}</Button>
      ))}
    </Menu>
  );
}

/** Entries that are not sent are the newest step. */
async function reverse(sheet: Worksheet, direction: Direction): Promise<void> {
  const unsent =
    direction === "undo" && (sheet.edits.findOpen(sheet.line.id) ?? sheet.edits.held.at(-1));
  if (unsent) return sheet.edits.remove(unsent);
  await sheet.settle();
  if (offlineSince.value) throw new Error(t.errors.noAnswer);
  await reverseStep(sheet.collection, direction);
}

/** They also take their keys, unless a field has the focus. */
export function UndoButtons({sheet}: {sheet: Worksheet}): VNode {
  const run = (direction: Direction): Promise<void> =>
    reverse(sheet, direction).catch(reportFailure(t.grid[direction]));
  useLayoutEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      const key = readShortcut(event);
      if (
        !hasCommandKey(event) ||
        (key !== "z" && key !== "y") ||
        openDialog.value ||
        ((event.target as Element).matches("input:not([type=checkbox]), textarea, select") &&
          !isInIdleField(event))
      )
        return;
      event.preventDefault();
      if (!event.repeat) void run(key === "z" && !event.shiftKey ? "undo" : "redo");
    }
    addEventListener("keydown", onKeyDown);
    return () => removeEventListener("keydown", onKeyDown);
  }, [sheet]);
  return (
    <>
      {(["undo", "redo"] as const).map((direction) => {
        const step = stepsOf(sheet.collection)[direction].value.at(-1);
        return (
          <Button
            class={step ? "quiet" : "quiet wide"}
            icon={direction}
            disabled={!step}
            label={step ? t.grid.reversed[direction](step.title) : t.grid[direction]}
            onClick={() => run(direction)}
          />
        );
      })}
    </>
  );
}
