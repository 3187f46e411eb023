// SPDX-License-Identifier: Apache-2.0
// What strangers will see, in the node's own texts.  Only here can a view be switched on.
import {apiPath} from "jotchain/transport";
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {reportFailure} from "../records/failure";
import {useQuery} from "../state/query";
import {client} from "../state/session";
import {language, t} from "../texts";
import {formatNumber} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {type Column, Pager, Table} from "../ui/table";
import {Loaded} from "../widgets/loaded";
import {type PublishedView, switchView} from "./published";

const PAGE_ROWS = 25;

type PreviewPage = {version: number; columns: {label: string}[]; cells: string[][]; total: number};

const Cells = ({page: {columns, cells}}: {page: PreviewPage}): JSX.Element => (
  <Table
    scrolls
    rows={cells.map((value, at) => ({key: String(at), value, height: 0}))}
    columns={columns.map(({label}, at): Column<string[]> => ({
      title: label,
      cell: ({value}) => <bdi>{value[at]}</bdi>,
    }))}
  />
);

function SwitchOn({item, page}: {item: PublishedView; page: PreviewPage}): JSX.Element {
  const words = t.publishing;
  const run = (): Promise<unknown> =>
    switchView({...item, version: page.version}, true).catch(reportFailure(words.switchOn));
  return (
    <Note
      kind="warn"
      title={words.willSee(page.total, formatNumber(page.total))}
      buttons={
        <Button class="main" onClick={run}>
          {words.switchOn}
        </Button>
      }
    >
      {words.staysCurrent}
    </Note>
  );
}

export function Preview({item}: {item: PublishedView}): JSX.Element {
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
            {state !== "on" && <SwitchOn item={item} page={page} />}
            <Cells page={page} />
            {page.total > 0 && (
              <Pager offset={offset} total={page.total} size={PAGE_ROWS} onMove={setOffset} />
            )}
          </>
        )}
      </Loaded>
    </section>
  );
}
