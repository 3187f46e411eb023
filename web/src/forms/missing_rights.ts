// SPDX-License-Identifier: Apache-2.0
// Says which right the user lacks, and who can give it.
import type {Failure} from "jotchain/types";
import {hasSteps, listChangingRoles, listOwnSteps} from "../registers/rights";
import {NO_SCOPE, type Scope, labelChoice, labelIn, scopeOfCollection} from "../registers/scope";
import {listStoredTypes} from "../registers/served_columns";
import {listDescriptions} from "../state/descriptions";
import {findOrganisation, me} from "../state/network";
import {t} from "../texts";
import "../texts/en/allowed";
import {formatList, spellRole} from "../texts/format";
import {askManager} from "../widgets/hidden_note";
import {listAdmins} from "../widgets/values";

/** A manager can give only the roles that the admins have granted to the organisation. */
export function describeNeed(task: string, roles: string[]): string {
  const granted = findOrganisation(me.value?.organisation)?.roles;
  const advice =
    (roles.some((role) => granted?.includes(role)) && askManager()) ||
    t.allowed.askAdmin(listAdmins());
  const names = formatList([...new Set(roles)].map(spellRole), "disjunction");
  return `${t.allowed.needsRole(task, names)} ${advice}`;
}

/** Requires: the user may not change the column of this table, which has several rights. */
export function explainFixedColumn(collection: string, column: string): string {
  const label = labelIn(scopeOfCollection(collection), [column]);
  if (hasSteps(collection, column)) {
    const hasOwn = listOwnSteps(collection).some((step) => step.column === column);
    return `${t.allowed.onlyBySteps(label)} ${hasOwn ? t.allowed.seeSteps : t.allowed.noOwnSteps}`;
  }
  const roles = listChangingRoles(collection, column);
  return roles.length > 0
    ? describeNeed(t.allowed.changing(label), roles)
    : t.allowed.nobodyChanges(label);
}

/** A refusal does not name its table, so all tables with this column must agree on the label. */
function findScope(column: string): Scope {
  const scopes = listDescriptions()
    .filter(({rights, name}) => rights && listStoredTypes(name).has(column))
    .map(({name}) => scopeOfCollection(name));
  return new Set(scopes.map((scope) => labelIn(scope, [column]))).size === 1 ? scopes[0] : NO_SCOPE;
}

/** Returns "" unless the refusal is about a writing right or a step. */
export function describeMissingRight({code, values = {}}: Partial<Failure>): string {
  const {column = "", from, to, state, roles = ""} = values;
  const scope = findScope(column);
  const label = labelIn(scope, [column]);
  const show = (choice: string): string => labelChoice(scope, [column], choice);
  const need = (task: string): string => describeNeed(task, roles.split(/, | or /));
  switch (code) {
    case "column_right":
      return need(t.allowed.changing(label));
    case "column_fixed":
      return t.allowed.nobodyChanges(label);
    case "step_right":
      return need(t.allowed.stepping(label, show(from), show(to)));
    case "step_missing":
      return t.allowed.noStep(label, show(from), show(to));
    case "first_state":
      return `${t.allowed.firstState(label, show(state))} ${t.allowed.allowAnyState}`;
    case "state_right":
      return `${t.allowed.firstState(label, show(state))} ${need(t.allowed.otherState)}`;
    case "restore_right":
      return need(t.allowed.restoring);
    case "key_closed":
      return t.allowed.nobodyRestores;
    default:
      return "";
  }
}
