// SPDX-License-Identifier: Apache-2.0
// #organisations lists the organisations, and #organisations/ID shows one with its staff.
import {nowSeconds} from "jotchain/time";
import type {Appointment, Organisation} from "jotchain/types";
import type {ComponentType} from "preact";
import {
  findOrganisation,
  hasRole,
  isManager,
  listUnanswered,
  listUnconfirmed,
  listWaiting,
  me,
  network,
  organisations,
  status,
} from "../state/network";
import {type PageProps, linkTo} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {formatList, formatNumber, formatTime} from "../texts/format";
import {Button, Copyable, Empty, Facts, Heading, NotFound, Note} from "../ui/basics";
import {Table} from "../ui/table";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {RecordBadge} from "../widgets/values";
import {JoinCommand} from "./add_server";
import {
  GrantSheet,
  InviteManagerSheet,
  InviteSheet,
  type OrganisationProps,
  ResumeSheet,
  SuspendSheet,
} from "./admin_sheets";
import {
  TerminalNote,
  mayAdminister,
  mayManage,
  nameMember,
  showOrganisation,
  showStaffInvitation,
} from "./common";
import {MemberTable} from "./members";
import {recordKey} from "./organisations";
import {JoinRequests, linkToProposal} from "./requests";
import {listRoles} from "./roles";
import {ConfirmSheet, LeaveSheet, RejectSheet, TakeOfficeSheet} from "./staff_sheets";

const listNames = (wallets: string[]) => formatList(wallets.map((id) => nameMember(id)));

const Standing = ({organisation: {id, suspended}}: OrganisationProps) => (
  <>
    {suspended && (
      <span class="pill" data-kind="bad">
        {t.organisations.suspended}
      </span>
    )}{" "}
    {listUnanswered(id).length > 0 && (
      <span class="pill" data-kind="warn">
        {t.organisations.hasUnconfirmed}
      </span>
    )}{" "}
    {linkToProposal(id) ?? <RecordBadge collection="roles" id={recordKey(id)} />}
  </>
);

function Overview() {
  const rows = [...organisations.value].map(([key, value]) => ({key, value, height: 0}));
  const isPossible = network.value.protocol_version > 1;
  return (
    <>
      <Heading title={t.navigation.organisations} under={t.organisations.about}>
        {hasRole("admin") && isPossible && (
          <Button class="main" icon="plus" onClick={() => showDialog(<InviteSheet />)}>
            {t.organisations.invite}
          </Button>
        )}
      </Heading>
      <TerminalNote />
      {hasRole("admin") && <JoinRequests />}
      {rows.length === 0 ? (
        <Empty icon="building" title={t.organisations.none}>
          {!isPossible && t.organisations.needsVersion}
        </Empty>
      ) : (
        <Table<Organisation>
          rows={rows}
          columns={[
            {
              title: t.members.name,
              cell: ({key, value}) => (
                <>
                  <a href={linkTo("organisations", key)}>
                    <bdi>{showOrganisation(key)}</bdi>
                  </a>{" "}
                  <Standing organisation={value} />
                </>
              ),
            },
            {title: t.organisations.managers, cell: ({value}) => listNames(value.managers)},
            {
              title: t.organisations.grants,
              class: "wide",
              cell: ({value}) => listRoles(value.roles),
            },
            {
              title: t.organisations.staff,
              class: "wide",
              cell: ({value}) => formatNumber(value.staff_count),
            },
          ]}
        />
      )}
    </>
  );
}

type AppointmentProps = OrganisationProps & {appointment: Appointment};

/** The confirmation of a manager who rests on an open appointment would have no effect. */
const mayConfirmIn = (id: string) =>
  mayManage(id) &&
  !listUnconfirmed(id).some(({number}) => me.value!.appointments?.includes(number));

function Waiting(props: AppointmentProps) {
  const {
    organisation: {id},
    appointment: {confirmed, manager, not_before: from},
  } = props;
  const isDue = confirmed || nowSeconds() >= from!;
  const offer = (label: string, Dialog: ComponentType<AppointmentProps>) => (
    <Button onClick={() => showDialog(<Dialog {...props} />)}>{label}…</Button>
  );
  return (
    <Note
      kind="warn"
      title={t.organisations.appointed(nameMember(manager))}
      buttons={
        <>
          {!confirmed && mayConfirmIn(id) && offer(t.organisations.confirm, ConfirmSheet)}
          {mayManage(id) && offer(t.organisations.reject, RejectSheet)}
          {isDue &&
            manager === me.value?.id &&
            client.signer?.hasKey &&
            offer(t.organisations.takeOffice, TakeOfficeSheet)}
        </>
      }
    >
      {isDue ? t.organisations.mayTakeOffice : t.organisations.waiting(formatTime(from!))}
    </Note>
  );
}

function Unconfirmed({organisation, appointment}: AppointmentProps) {
  const {id} = organisation;
  const mayConfirm = mayConfirmIn(id);
  const confirm = () => showDialog(<ConfirmSheet {...{organisation, appointment}} />);
  return (
    <>
      <Note
        kind="warn"
        title={t.organisations.appointed(nameMember(appointment.manager))}
        buttons={mayConfirm && <Button onClick={confirm}>{t.organisations.confirm}…</Button>}
      >
        {t.organisations.unconfirmed}{" "}
        {appointment.nodes.length > 0 && t.organisations.confirmedBy(listNames(appointment.nodes))}
      </Note>
      {!mayConfirm && me.value?.organisation === id && (
        <section>
          <p>{t.organisations.byOperator}</p>
          <Copyable text={`jotchain organisation confirm ${appointment.number}`} />
        </section>
      )}
    </>
  );
}

const ServerSheet = ({organisation: {id}}: OrganisationProps) => (
  <Sheet title={t.invitation.addServer}>
    <JoinCommand organisation={id} />
  </Sheet>
);

function Buttons({organisation}: OrganisationProps) {
  const {id, suspended} = organisation;
  const offer = (label: string, Dialog: ComponentType<OrganisationProps>, kind?: "danger") => (
    <Button class={kind} onClick={() => showDialog(<Dialog organisation={organisation} />)}>
      {label}…
    </Button>
  );
  return (
    <>
      {mayAdminister() && offer(t.organisations.changeGrants, GrantSheet)}
      {mayAdminister() &&
        (suspended ? (
          offer(t.organisations.resume, ResumeSheet)
        ) : (
          <>
            {!isManager(id) && offer(t.organisations.appoint, InviteManagerSheet)}
            {offer(t.organisations.suspend, SuspendSheet, "danger")}
          </>
        ))}
      {isManager(id) && status.value.sign_on && status.value.organisation === id && (
        <Button href="#sign-on">{t.navigation["sign-on"]}</Button>
      )}
      {isManager(id) && offer(t.invitation.addServer, ServerSheet)}
      {mayManage(id) && offer(t.organisations.leave, LeaveSheet, "danger")}
      {isManager(id) && (
        <Button class="main" icon="plus" onClick={() => showStaffInvitation(id)}>
          {t.members.invite}
        </Button>
      )}
    </>
  );
}

function OrganisationPage({organisation}: OrganisationProps) {
  const {id, managers, roles, suspended} = organisation;
  return (
    <>
      <Heading
        title={showOrganisation(id)}
        back={["#organisations", t.navigation.organisations]}
        under={linkToProposal(id) ?? <RecordBadge collection="roles" id={recordKey(id)} />}
      >
        <Buttons organisation={organisation} />
      </Heading>
      <TerminalNote />
      {suspended && (
        <Note kind="lock" title={t.organisations.isSuspended}>
          {t.organisations.effects.suspend}
        </Note>
      )}
      {listWaiting(id).map((one) => (
        <Waiting key={one.number} organisation={organisation} appointment={one} />
      ))}
      {listUnconfirmed(id).map((one) => (
        <Unconfirmed key={one.number} organisation={organisation} appointment={one} />
      ))}
      {isManager(id) && status.value.organisation !== id && (
        <section>
          <Note kind="lock" title={t.organisations.needsNode}>
            {t.organisations.needsNodeAdvice}
          </Note>
        </section>
      )}
      {!suspended && (hasRole("admin") || isManager(id)) && <JoinRequests organisation={id} />}
      <section>
        <Facts
          rows={[
            [t.organisations.id, <code>{id}</code>],
            [t.organisations.managers, listNames(managers)],
            [t.organisations.grants, listRoles(roles)],
          ]}
        />
      </section>
      <section>
        <h2>{t.organisations.staff}</h2>
        <MemberTable organisation={id} />
      </section>
    </>
  );
}

export function OrganisationsPage({args: [id]}: PageProps) {
  if (!id) return <Overview />;
  const organisation = findOrganisation(id);
  return organisation ? <OrganisationPage organisation={organisation} /> : <NotFound />;
}
