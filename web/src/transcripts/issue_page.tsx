// SPDX-License-Identifier: Apache-2.0
// #issue/STUDENT prepares one certificate.
import {useState} from "preact/hooks";
import {DraftPage, IssueButton} from "../certificates/issue";
import {Locked} from "../certificates/list";
import {type PageProps, linkToRecord} from "../state/router";
import {t} from "../texts";
import {Button, Empty, NotFound, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {HeightBadge} from "../widgets/values";
import {type Sources, canCertify, describeDelay, issue, useSources} from "./issuing";
import {describeKind} from "./page";
import {Paper} from "./paper";
import {findHiddenSource, findPlace, mayIssue} from "./status";

type ChoiceProps = Pick<Sources, "grades"> &
  {chosen: string[]; onChange: (courses: string[]) => void};

function GradeChoice({grades, chosen, onChange}: ChoiceProps) {
  const toggle = (course: string) => onChange(
    chosen.includes(course) ? chosen.filter((other) => other !== course) : [...chosen, course]);
  const chooseAll = () => onChange(grades.map(({course}) => course));
  return <fieldset>
    <legend>{t.transcripts.whichGrades}</legend>
    <div class="buttons">
      <Button onClick={chooseAll}>{t.transcripts.all}</Button>
      <Button onClick={() => onChange([])}>{t.transcripts.none}</Button>
    </div>
    <div class="courses">{grades.map(({course, name, height}) =>
      <label key={course} class="tickbox">
        <input type="checkbox" checked={chosen.includes(course)} onChange={() => toggle(course)}/>
        {name} <HeightBadge height={height}/>
      </label>)}
    </div>
    <p class="hint">{t.transcripts.onlyThese}</p>
  </fieldset>;
}

function Draft({sources}: {sources: Sources}) {
  const {site, student, grades: all} = sources;
  const [ticked, setTicked] = useState<string[]>();
  const [texts, place] = [t.transcripts, findPlace()];
  const grades = all.filter(({course}) => ticked?.includes(course) ?? true);
  const courses = grades.map(({course}) => course);
  const delay = describeDelay(sources, courses);
  const issuer = site ?? {name: place.usualName, url: ""};
  const notes = !canCertify(sources)
    ? <Empty icon="paper" title={texts.nothing}>{texts.needsGrade}</Empty>
    : <div role="status">{delay && <Note kind="warn" title={delay}/>}</div>;
  return <DraftPage place={place} hasSite={!!site} notes={notes}
    back={[linkToRecord("students", student.id), student.name || student.id]}
    paper={canCertify(sources) &&
      <Paper content={{site: issuer, student, grades, gradesRecorded: all.length}}/>}>
    <GradeChoice grades={all} chosen={courses} onChange={setTicked}/>
    <IssueButton place={place} issue={() => issue({student: student.id, courses})}
      disabled={!site || !!delay || !grades.length}/>
  </DraftPage>;
}

const NewCertificate = ({id}: {id: string}) => <Loaded query={useSources(id)}>
  {(sources) => sources ? <Draft sources={sources}/> : <NotFound/>}
</Loaded>;

export function IssuePage({args}: PageProps) {
  if (args.length !== 1) return <NotFound/>;
  if (findHiddenSource()) return <Locked kind={describeKind()}/>;
  if (!mayIssue()) return <Locked kind={describeKind()} reason={t.transcripts.mayNotIssue}>
    {t.errors.missing_role}
  </Locked>;
  return <NewCertificate id={args[0]}/>;
}
