// SPDX-License-Identifier: Apache-2.0
// #members/invite/COLLECTION/KEY has the link for the person of a record, and then their request.
import type {VNode} from "preact";
import {isActiveWallet} from "../records/invite_button";
import {type OwnRecord, readOwnRecords} from "../registers/own_records";
import {hasRole, isManager, me} from "../state/network";
import {useQuery} from "../state/query";
import {type PageProps, linkTo, linkToRecord} from "../state/router";
import {t} from "../texts";
import "../texts/en/own_record";
import {isValidName} from "../texts/names";
import {Heading, NotFound, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {SharedLink, TerminalNote, findInvitingOrganisation} from "./common";
import {JoinRequests} from "./requests";

function Progress({record}: {record: OwnRecord}): VNode {
  if (isActiveWallet(record.wallet)) return <Note kind="good" title={t.ownRecord.hasWallet} />;
  if (!isValidName(record.key)) return <Note kind="warn" title={t.ownRecord.longKey} />;
  const organisation = findInvitingOrganisation();
  const mayAnswer = hasRole("admin") || isManager(me.value?.organisation);
  return (
    <>
      {mayAnswer && <TerminalNote />}
      {mayAnswer && <JoinRequests record={record} />}
      <section>
        <SharedLink
          link={linkTo("welcome", "record", record.key, ...(organisation ? [organisation] : []))}
        >
          {`${t.ownRecord.send} ${mayAnswer ? t.ownRecord.youCompare : t.ownRecord.othersCompare}`}
        </SharedLink>
      </section>
    </>
  );
}

export function InvitePage({args: [, collection = "", key = ""]}: PageProps): VNode {
  const query = useQuery([collection], () => readOwnRecords([key], collection), [key]);
  return (
    <Loaded query={query}>
      {([record]) =>
        !record ? (
          <NotFound />
        ) : (
          <>
            <Heading
              title={t.ownRecord.invitation}
              back={[linkToRecord(collection, key), record.title]}
            />
            <Progress record={record} />
          </>
        )
      }
    </Loaded>
  );
}
