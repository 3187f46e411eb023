// SPDX-License-Identifier: Apache-2.0
import {AddStudentButton, CallButton, ImportButton} from "../university/campus/parts";
import {listCollections} from "../shell/collections";
import {offlineSince} from "../state/events";
import {me, members, status} from "../state/network";
import {useQuery} from "../state/query";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {formatNumber} from "../texts/format";
import {Button, Facts, Loaded, Note} from "../ui/basics";
import {Activity} from "./activity";
import {Attention, type Counts} from "./attention";
import {SearchButton} from "./search";

function RecordCounts({counts}: {counts: Counts}) {
  const rows = [
    ...listCollections().map(({name, to, label}) => ({to, label, count: counts.get(name) ?? 0})),
    {to: ["members"], label: t.navigation.members, count: members.value.size},
  ];
  return <section>
    <h2>{t.navigation.records}</h2>
    <Facts rows={rows.map(({to, label, count}) =>
      [<a href={linkTo(...to)}>{label}</a>, formatNumber(count)])}/>
  </section>;
}

function NetworkSummary() {
  const {advice, connected_nodes: connected} = status.value;
  return <section>
    <h2>{t.navigation.network}</h2>
    {offlineSince.value ? <p>{t.errors.noAnswer}</p> : <>
      <p>{advice.length > 0 ? t.home.hasAdvice : t.home.works}</p>
      <a href="#network">{t.home.connected(connected)}</a>
    </>}
  </section>;
}

export function HomePage() {
  const sizes = useQuery([":block"], async (): Promise<Counts> =>
    new Map((await client.collections()).map(({name, count}) => [name, count])));
  const signIn = <Button class="main" href="#sign-in">{t.common.signIn}</Button>;
  return <>
    <h1 class="visually-hidden">{t.navigation.home}</h1>
    <SearchButton label={t.home.search}/>
    <div class="buttons starts">
      <AddStudentButton/>
      <ImportButton name="register_student"/>
      <CallButton needs="issue_grade" icon="course" href="#courses">
        {t.campus.enterGrades}
      </CallButton>
    </div>
    {!me.value &&
      <Note kind="lock" title={t.errors.signedOut} buttons={signIn}>{t.home.visitorAdvice}</Note>}
    <div class="split">
      <div>
        {me.value && <Loaded query={sizes}>{(counts) => <Attention counts={counts}/>}</Loaded>}
        <Activity/>
      </div>
      <aside>{sizes.data && <RecordCounts counts={sizes.data}/>}<NetworkSummary/></aside>
    </div>
  </>;
}
