// SPDX-License-Identifier: Apache-2.0
// What strangers will see, in the node's own texts.  Only a preview can switch it on.
import type {PublishedPage} from "jotchain/api";
import {apiPath} from "jotchain/transport";
import type {With} from "jotchain/types";
import type {ComponentChildren as Children, JSX} from "preact";
import {useState} from "preact/hooks";
import {reportFailure} from "../../records/failure";
import {useQuery} from "../../state/query";
import {client} from "../../state/session";
import {language, t} from "../../texts";
import {formatNumber} from "../../texts/format";
import {Button, Note} from "../../ui/basics";
import {FittedTable} from "../../ui/fitted_table";
import {Pager, type TableColumn} from "../../ui/table";
import {Loaded} from "../../widgets/loaded";
import {isPictureColumn} from "./pictures";
import {type PublishedView, switchView} from "./published";

const PAGE_ROWS = 25;

type PreviewPage = With<PublishedPage, "version" | "cells">;

/** The node serves the pictures only while the view is on. */
const Cells = ({
  table,
  page: {columns, cells},
}: {
  table: string;
  page: PreviewPage;
}): JSX.Element => (
  <FittedTable
    rows={cells.map((value, at) => ({key: String(at), value, height: 0}))}
    columns={columns.map(({name, label}, at): TableColumn<string[]> => ({
      title: label,
      cell: ({value}) =>
        value[at] && isPictureColumn(table, name) ? t.publishing.picture : <bdi>{value[at]}</bdi>,
    }))}
  />
);

/** `action` replaces the label of the button that switches it on. */
export type PreviewProps = {item: PublishedView; action?: string};
/** `version` is the one that the preview shows. */
type SwitchProps = PreviewProps & {version: number; title: string; children: Children};

export function SwitchOn(props: SwitchProps): JSX.Element {
  const {item, action = t.publishing.switchOn, version, title, children} = props;
  const run = (): Promise<unknown> =>
    switchView({...item, version}, true).catch(reportFailure(action));
  return (
    <Note
      kind="warn"
      title={title}
      buttons={
        <Button class="main" onClick={run}>
          {action}
        </Button>
      }
    >
      {children}
    </Note>
  );
}

export function Preview({item, action}: PreviewProps): JSX.Element {
  const {collection, view, version, state} = item;
  const [offset, setOffset] = useState(0);
  const query = {page: offset / PAGE_ROWS + 1, limit: PAGE_ROWS, lang: language.value};
  const preview = useQuery<PreviewPage>(
    [collection, ":final"],
    (signal) => client.request(apiPath("published", collection, view), {query, signal}),
    [query, version],
  );
  return (
    <section aria-label={t.publishing.preview}>
      <h2>{t.publishing.preview}</h2>
      <Loaded query={preview}>
        {(page) => (
          <>
            {state !== "on" && (
              <SwitchOn
                item={item}
                action={action}
                version={page.version}
                title={t.publishing.willSee(page.total, formatNumber(page.total))}
              >
                {t.publishing.staysCurrent}
              </SwitchOn>
            )}
            <Cells table={collection} page={page} />
            {page.total > 0 && (
              <Pager offset={offset} total={page.total} size={PAGE_ROWS} onMove={setOffset} />
            )}
          </>
        )}
      </Loaded>
    </section>
  );
}
