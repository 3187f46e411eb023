// SPDX-License-Identifier: Apache-2.0
// #issue/STUDENT prepares one certificate.  With several students, each gets a transcript.
import {useState} from "preact/hooks";
import {collections, network} from "../../state/network";
import {type PageProps, linkTo} from "../../state/router";
import {t} from "../../texts";
import "../texts/en_pages";
import {Button, Empty, Heading, NotFound, Note} from "../../ui/basics";
import {Loaded} from "../../widgets/loaded";
import {HeightBadge} from "../../widgets/values";
import {Locked, type Sources, canCertify, describeDelay, useIssuing, useSources} from "./issuing";
import {mayIssue} from "./notices";
import {Paper} from "./paper";
import {NoSiteNote} from "./site";
import {Transcripts} from "./transcripts";

type ChoiceProps = Pick<Sources, "grades"> &
  {chosen: string[]; onChange: (courses: string[]) => void};

function GradeChoice({grades, chosen, onChange}: ChoiceProps) {
  const toggle = (course: string) => onChange(
    chosen.includes(course) ? chosen.filter((other) => other !== course) : [...chosen, course]);
  const chooseAll = () => onChange(grades.map(({course}) => course));
  return <fieldset>
    <legend>{t.certificates.whichGrades}</legend>
    <div class="buttons">
      <Button onClick={chooseAll}>{t.certificates.all}</Button>
      <Button onClick={() => onChange([])}>{t.certificates.none}</Button>
    </div>
    <div class="courses">{grades.map(({course, name, height}) =>
      <label key={course} class="tickbox">
        <input type="checkbox" checked={chosen.includes(course)} onChange={() => toggle(course)}/>
        {name} <HeightBadge height={height}/>
      </label>)}
    </div>
    <p class="hint">{t.certificates.onlyThese}</p>
  </fieldset>;
}

function Draft({sources}: {sources: Sources}) {
  const {site, student, grades: all} = sources;
  const [ticked, setTicked] = useState<string[]>();
  const {start, notes, isBusy} = useIssuing();
  const grades = all.filter(({course}) => ticked?.includes(course) ?? true);
  const courses = grades.map(({course}) => course);
  const delay = describeDelay(sources, courses);
  const issuer = site ?? {name: network.value.name, url: ""};
  return <>
    {!site && <NoSiteNote/>}
    <div role="status">{delay && <Note kind="warn" title={delay}/>}</div>
    {notes}
    <div class="split">
      <Paper content={{site: issuer, student, grades, gradesRecorded: all.length}}/>
      <aside>
        <GradeChoice grades={all} chosen={courses} onChange={setTicked}/>
        <button class="main" disabled={!site || !!delay || !grades.length} aria-disabled={isBusy}
          onClick={() => start({student: student.id, courses})}>{t.certificates.issue}</button>
      </aside>
    </div>
  </>;
}

const NewCertificate = ({id}: {id: string}) => <Loaded query={useSources(id)}>{(sources) =>
  !sources ? <NotFound/> : <>
    <Heading title={t.certificates.new}
      back={[linkTo("students", id), sources.student.name || id]}/>
    {canCertify(sources) ? <Draft sources={sources}/>
      : <Empty icon="paper" title={t.certificates.nothing}>{t.certificates.needsGrade}</Empty>}
  </>}
</Loaded>;

export function IssuePage({args}: PageProps) {
  if (args.length === 0 || !collections.value.includes("certificates")) return <NotFound/>;
  if (!mayIssue()) return <Locked/>;
  if (args.length === 1) return <NewCertificate id={args[0]}/>;
  return <Transcripts students={[...new Set(args)]}/>;
}
