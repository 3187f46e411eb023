// SPDX-License-Identifier: Apache-2.0
import type {JSX} from "preact";
import {showKey} from "../registers/titles";
import {linkToRecord} from "../state/router";
import {t} from "../texts";
import {formatNumber} from "../texts/format";

const LINKS_MAX = 3;

/** A bare number would look like a count. */
export const RecordLink = ({collection, id}: {collection: string; id: string}): JSX.Element => (
  <a href={linkToRecord(collection, id)}>
    {/^\d+$/.test(id) && `${t.designer.numberLabel}\u00a0`}
    <bdi>{showKey(collection, id)}</bdi>
  </a>
);

type LinksProps = {collection: string; records: {key: string}[]};

/** Links the first records, and counts the others. */
export const RecordLinks = ({collection, records}: LinksProps): JSX.Element => (
  <span>
    {records.slice(0, LINKS_MAX).map(({key}, at) => (
      <>
        {at > 0 && ", "}
        <RecordLink collection={collection} id={key} />
      </>
    ))}
    {records.length > LINKS_MAX &&
      ` ${t.designer.conversion.andMore(formatNumber(records.length - LINKS_MAX))}`}
  </span>
);
