// SPDX-License-Identifier: Apache-2.0
// The ways into a retirement.  Its dialog loads only when it is opened.
import type {JSX} from "preact";
import {reportFailure} from "../../records/failure";
import {describeCollection} from "../../state/descriptions";
import {me} from "../../state/network";
import {t} from "../../texts";
import "../../texts/en/retiring";
import {Button, Note} from "../../ui/basics";
import {showDialog} from "../../widgets/dialog";
import {isClosed, listRegisterTables} from "./tables";

type Props = {tables: string[]; text: string; label?: string};

export function RetireButton({tables, text, label}: Props): JSX.Element {
  async function open(): Promise<void> {
    const {RetireSheet} = await import("./sheet");
    showDialog(<RetireSheet tables={tables} />);
  }
  return (
    <Button class="danger" label={label} onClick={() => open().catch(reportFailure(text))}>
      {text}
    </Button>
  );
}

export function RetiringNote({collection}: {collection: string}): JSX.Element | null {
  if (!isClosed(collection)) return null;
  const tables = listRegisterTables(describeCollection(collection).contract).filter(isClosed);
  if (!tables.includes(collection)) return <Note kind="lock" title={t.retiring.isRetired} />;
  return (
    <Note
      kind="warn"
      title={t.retiring.isClosed}
      buttons={me.value && <RetireButton tables={tables} text={t.retiring.resume} />}
    />
  );
}
