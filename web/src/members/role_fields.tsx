// SPDX-License-Identifier: Apache-2.0
// The fields that choose roles.  A form reads them with `readChosenRoles`.
import type {ComponentChildren as Children, VNode} from "preact";
import {useState} from "preact/hooks";
import {isOfCertificate} from "../state/certificates";
import {describeCollection} from "../state/descriptions";
import {NETWORK_ROLES, hasRole, isLoneOffice} from "../state/network";
import {t} from "../texts";
import {Note} from "../ui/basics";
import {Field} from "../ui/field";
import {neededApprovals} from "./common";
import {limitRoles} from "./role_limit";
import {isRoleName, toRoleName} from "./role_name";
import {
  describeReading,
  isImportant,
  isPowerful,
  isReading,
  isServerRole,
  labelRole,
  listPrivateWriters,
  listReadingRoles,
  listReadingRolesOf,
  listUsedRoles,
  opensBallots,
  summariseRole,
} from "./roles";
import {SecondAdminNote} from "./second_admin";
import {isHeld, listDeclaredTables, readTableRights} from "./table_rights";

/** A longer list of tables is folded. */
const UNFOLDED_MAX = 12;

type TicksProps = {
  roles: string[];
  ticked: string[];
  onChange: (roles: string[], isTicked: boolean) => void;
};

const Ticks = ({roles, ticked, onChange}: TicksProps): VNode => (
  <>
    {roles.map((role) => (
      <label class="tickbox" key={role}>
        <input
          type="checkbox"
          name="role"
          value={role}
          checked={ticked.includes(role)}
          onChange={({currentTarget}) => onChange([role], currentTarget.checked)}
        />
        <span>
          {labelRole(role)} <small>{summariseRole(role)}</small>
        </span>
      </label>
    ))}
  </>
);

type GroupProps = {title: string; hint?: string | false; roles: string[]};

const Group = ({title, hint, roles, children}: GroupProps & {children: Children}): VNode => (
  <fieldset class="roles" hidden={roles.length === 0}>
    <legend>{title}</legend>
    {hint && <p class="hint">{hint}</p>}
    {children}
  </fieldset>
);

const applyTicks = (ticked: string[], roles: string[], isTicked: boolean): string[] =>
  isTicked ? [...new Set([...ticked, ...roles])] : ticked.filter((one) => !roles.includes(one));

export function RoleGroup({chosen, ...props}: GroupProps & {chosen: string[]}): VNode {
  const [roles] = useState(props.roles); // A box that disappeared would count as a role to take.
  const [ticked, setTicked] = useState(chosen);
  return (
    <Group {...props} roles={roles}>
      <Ticks {...{roles, ticked}} onChange={(...to) => setTicked(applyTicks(ticked, ...to))} />
    </Group>
  );
}

/** One tick must not open what the user cannot read herself. */
function ReadingTicks(props: TicksProps): VNode {
  const {roles, ticked, onChange} = props;
  const all = roles.filter((role) => hasRole(role) && !opensBallots(role));
  const count = roles.filter((role) => ticked.includes(role)).length;
  return (
    <>
      {all.length > 1 && (
        <label class="tickbox">
          <input
            type="checkbox"
            checked={all.every((role) => ticked.includes(role))}
            onChange={({currentTarget}) => onChange(all, currentTarget.checked)}
          />
          {t.members.allTables}
        </label>
      )}
      {roles.length > UNFOLDED_MAX ? (
        <details>
          <summary>{t.members.tickedTables(count, roles.length)}</summary>
          <Ticks {...props} />
        </details>
      ) : (
        <div class={all.length > 1 ? "tables-of-role" : undefined}>
          <Ticks {...props} />
        </div>
      )}
    </>
  );
}

/** Returns the roles that read the tables to which these roles add, unless those need more care. */
const listReadingForWriters = (roles: string[]): string[] =>
  listDeclaredTables()
    .filter((table) => !isOfCertificate(table) && !describeCollection(table).secret_choices)
    .filter((table) => {
      const {read, create} = readTableRights(table);
      return read.length === 0 && create.some((right) => isHeld(right, roles));
    })
    .map((table) => `reads_${table}`);

/** Points out choices that are allowed, but are often a mistake. */
function RoleAdvice({ticked, reading}: {ticked: string[]; reading: string[]}): VNode | null {
  if (ticked.length === 0) return <Note kind="warn" title={t.members.noRole} />;
  if (ticked.some(opensBallots)) return <Note kind="warn" title={t.members.opensBallots} />;
  // A role with a reading right is meant to see only that part.
  const partial = listDeclaredTables().flatMap((table) => readTableRights(table).read);
  const whole = ticked.filter((role) => !partial.some(({roles}) => roles.includes(role)));
  const used = new Set(
    listPrivateWriters()
      .filter(({roles}) => roles.some((role) => whole.includes(role)))
      .flatMap(listReadingRolesOf),
  );
  const lacking = reading.filter(
    (one) => used.has(one) && !ticked.includes(one) && !opensBallots(one),
  );
  return lacking.length === 0 ? null : (
    <Note kind="warn" title={t.members.cannotRead}>
      {t.members.tickReading(describeReading(lacking))}
    </Note>
  );
}

type FieldsProps = {
  chosen: string[];
  /** For staff: the only roles that the user may change. */
  offered?: string[];
  /** A role that writes then ticks the tables that it writes. */
  isNewcomer?: boolean;
  /** They are the roles of the wallet with which the server of this page reads. */
  isServer?: boolean;
};

export function RoleFields({chosen, offered, isNewcomer, isServer}: FieldsProps): VNode {
  const [own, setOwn] = useState(chosen);
  const [unticked, setUnticked] = useState<string[]>([]);
  const [{everyday, reading, important, folded}] = useState(() => {
    const used = (offered ?? listUsedRoles()).filter((role) => !isPowerful(role));
    const ofNetwork = offered?.filter(isImportant) ?? NETWORK_ROLES;
    const isFolded = (role: string): boolean => isLoneOffice.value && isServerRole(role);
    return {
      everyday: used.filter((role) => !isFolded(role)),
      reading: offered?.filter(isReading) ?? listReadingRoles(),
      important: ofNetwork.filter((role) => !isFolded(role)),
      folded: [...ofNetwork, ...used].filter(isFolded),
    };
  });
  const approval = neededApprovals.value > 1 && t.members.othersApprove(neededApprovals.value - 1);
  const following = (isNewcomer ? listReadingForWriters(own) : []).filter(
    (role) => reading.includes(role) && !unticked.includes(role),
  );
  const all = applyTicks(own, following, true);
  const ticked = all.length <= limitRoles() ? all : own;
  const taken = chosen.filter((role) => isReading(role) && !ticked.includes(role));
  function onChange(roles: string[], isTicked: boolean): void {
    setOwn(applyTicks(own, roles, isTicked));
    setUnticked(applyTicks(unticked, roles, !isTicked));
  }
  const shared = {ticked, onChange};
  return (
    <div>
      <Group title={t.members.everyday} roles={everyday}>
        <Ticks roles={everyday} {...shared} />
      </Group>
      {!offered && (
        <Field label={t.members.furtherRole}>
          {(control) => (
            <input {...control} name="further_role" maxLength={64} autocomplete="off" />
          )}
        </Field>
      )}
      <Group
        title={t.members.mayRead}
        roles={reading}
        hint={`${t.members.readsPrivate} ${!offered && approval ? `${approval} ${t.members.takeAlone}` : ""}`}
      >
        <ReadingTicks roles={reading} {...shared} />
      </Group>
      <div role="status">
        {isServer && taken.length > 0 && (
          <Note kind="warn" title={t.members.serverStopsReading}>
            {taken.map(labelRole).join(", ")}
          </Note>
        )}
        {everyday.length + reading.length > 0 && <RoleAdvice ticked={ticked} reading={reading} />}
      </div>
      <Group title={t.members.important} roles={[...important, ...folded]} hint={approval}>
        <Ticks roles={important} {...shared} />
        {folded.length > 0 && (
          <details>
            <summary>{t.members.serverRoles}</summary>
            <Ticks roles={folded} {...shared} />
          </details>
        )}
      </Group>
      <div role="status">
        <SecondAdminNote added={Number(ticked.includes("admin") && !chosen.includes("admin"))} />
      </div>
    </div>
  );
}

export function readChosenRoles(form: HTMLFormElement): string[] {
  const data = new FormData(form);
  const typed = data.getAll("further_role").flatMap((text) => toRoleName(String(text)) || []);
  if (!typed.every(isRoleName)) throw new Error(t.members.badRole);
  return [...new Set([...data.getAll("role").map(String), ...typed])];
}
