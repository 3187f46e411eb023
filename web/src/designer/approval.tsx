// SPDX-License-Identifier: Apache-2.0
import type {Register} from "jotchain/api";
import type {JSX} from "preact";
import {useEffect, useState} from "preact/hooks";
import {readEndedChange} from "../members/ended_changes";
import {save} from "../state/changes";
import {describeError} from "../state/errors";
import {attention} from "../state/network";
import {useQuery} from "../state/query";
import {linkTo} from "../state/router";
import {t} from "../texts";
import {Button, Loading, Note} from "../ui/basics";
import {type Roles, listOwnGrants} from "./access";

/**
 * Returns the id of the change that will register the next version of a contract, if there is one.
 * It may come from another browser.  The function notes one that this page has just sent.
 */
export function useOpenChange({
  name,
  version,
}: Register): [string | undefined, (id: string) => void] {
  const [sent, setSent] = useState<{id: string; version: number}>();
  const open = attention.value.changes.find(({contracts}) =>
    contracts?.some((one) => one.name === name && (one.version ?? 0) > version),
  );
  return [
    open?.id ?? (sent?.version === version ? sent.id : undefined),
    (id) => setSent({id, version}),
  ];
}

/** Says what has become of a change whose contract is not registered. */
export function Approval({id, advice}: {id: string; advice?: string}): JSX.Element {
  const open = attention.value.changes.find((change) => change.id === id);
  const ended = useQuery(["changes"], () => readEndedChange(id), [id]).data;
  const link = <Button href={linkTo("approvals", id)}>{t.designer.showChange}</Button>;
  if (open)
    return (
      <Note kind="lock" title={t.members.missing(open.missing)} buttons={link}>
        {advice}
      </Note>
    );
  return ended && ended.end !== "applied" ? (
    <Note kind="warn" title={t.members.results[ended.end]} buttons={link} />
  ) : (
    <Loading />
  );
}

/** Gives a manager and this node the roles that the change has granted to their organisation. */
export function OwnGrants({roles}: {roles: Roles}): JSX.Element | null {
  const [refusal, setRefusal] = useState("");
  const actions = listOwnGrants(roles);
  const [first] = useState({isSent: false});
  useEffect(() => {
    if (actions.length === 0 || first.isSent) return;
    first.isSent = true;
    save(actions, {title: t.designer.takeRoles}).catch((error) => setRefusal(describeError(error)));
  }, [actions.length]);
  return refusal ? <Note kind="bad" title={refusal} /> : null;
}
