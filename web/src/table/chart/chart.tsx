// SPDX-License-Identifier: Apache-2.0
// The chart above a grouped list.  A screen reader gets its figures as a table.
import type {VNode} from "preact";
import type {Column} from "../../registers/columns";
import type {View} from "../../state/list_views";
import {useQuery} from "../../state/query";
import {t} from "../../texts";
import "../../texts/en/grid";
import {formatNumber, showDirections} from "../../texts/format";
import {Button} from "../../ui/basics";
import {Loaded} from "../../widgets/loaded";
import {type Group, type Grouping, isDayOrTime, labelGroup, listGroupings} from "../groups";
import type {ShownList} from "../shown_list";
import {showTotal} from "../totals";
import type {LabelledPoint} from "./drawing";
import {type Measure, POINTS_MAX, type Point, countErased, listPoints} from "./points";

type Props = {list: ShownList; chart?: string; change: (part: Partial<View>) => void};
type NamedMeasure = Measure & {column: Column; label: string};

/** The earliest or the latest date is no amount. */
const listMeasures = ({columns, totals}: ShownList): NamedMeasure[] =>
  columns.flatMap((column) => {
    const kind = totals.get(column.name);
    if (!kind || (isDayOrTime(column) && kind !== "count")) return [];
    return {column, kind, name: column.name, label: `${column.label} (${t.grid.totalKinds[kind]})`};
  });

export function ChartButton({list, chart, change}: Props): VNode | null {
  if (!list.group) return null;
  const toggle = (): void =>
    change({chart: chart ? undefined : `bar:${listMeasures(list).at(0)?.name ?? ""}`});
  return (
    <Button
      class={chart ? "compact chosen" : "compact"}
      icon="chart"
      aria-pressed={!!chart}
      onClick={toggle}
    >
      <span>{t.grid.chart.title}</span>
    </Button>
  );
}

function labelPoint(
  point: Point,
  groups: Group[],
  by: Grouping,
  measure?: NamedMeasure,
): LabelledPoint {
  const group = groups.find(({value}) => value === point.value);
  const label = showDirections(group?.label ?? labelGroup(by, point.value));
  if (point.amount === null) return {...point, label, text: "–"};
  const text =
    measure && group
      ? showTotal(measure.column, measure.kind, group.members[measure.name])
      : formatNumber(point.amount);
  return {...point, label, text};
}

function describeErased(groups: Group[], by: Grouping, measure?: Measure): string {
  const words = t.grid.chart;
  const {records, values} = countErased(groups, measure);
  return [
    ...(records > 0 ? [words.erasedRecords(labelGroup(by, null), formatNumber(records))] : []),
    ...(values > 0 ? [words.erasedValues(formatNumber(values))] : []),
  ].join(" ");
}

const Figures = ({heads, points}: {heads: string[]; points: LabelledPoint[]}): VNode => (
  <div class="visually-hidden">
    <table>
      <thead>
        <tr>
          {heads.map((head) => (
            <th scope="col">{head}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {points.map(({label, text, isIncomplete}) => (
          <tr>
            <th scope="row">{label}</th>
            <td>{isIncomplete ? `${text} (${t.grid.chart.incomplete})` : text}</td>
          </tr>
        ))}
      </tbody>
    </table>
  </div>
);

export function Chart({list, groups, chart = "", change}: Props & {groups: Group[]}): VNode {
  const drawing = useQuery([], () => import("./drawing"));
  const words = t.grid.chart;
  const [wanted, name = ""] = chart.split(":");
  const shape = wanted === "line" ? "line" : "bar";
  const by = listGroupings(list.columns).find((one) => one.name === list.group)!;
  // The groups get a newly chosen total a moment later.
  const measures = listMeasures(list).filter((one) => Object.hasOwn(groups[0].members, one.name));
  const measure = measures.find((one) => one.name === name);
  const points = listPoints(groups, !!by.period, measure)?.map((point) =>
    labelPoint(point, groups, by, measure),
  );
  const erased = describeErased(groups, by, measure);
  const shown = measure?.label ?? words.records;
  const title = words.caption(shown, by.label);
  return (
    <figure class="chart" aria-label={title}>
      <figcaption>
        <b>{title}</b>
        <select
          class="unprinted"
          aria-label={words.measure}
          value={measure?.name ?? ""}
          onChange={({currentTarget}) => change({chart: `${shape}:${currentTarget.value}`})}
        >
          <option value="">{words.records}</option>
          {measures.map((one) => (
            <option value={one.name}>{one.label}</option>
          ))}
        </select>
        <div class="segments unprinted">
          {(["bar", "line"] as const).map((one) => (
            <Button aria-pressed={one === shape} onClick={() => change({chart: `${one}:${name}`})}>
              {words[one]}
            </Button>
          ))}
        </div>
      </figcaption>
      {points ? (
        <>
          <Loaded query={drawing}>
            {({Drawing}) => (
              <Drawing
                {...{points, title}}
                shape={shape === "bar" && !by.period ? "sideways" : shape}
              />
            )}
          </Loaded>
          <Figures heads={[by.label, shown]} points={points} />
          {points.some(({isIncomplete}) => isIncomplete) && <p class="under">{words.legend}</p>}
          {erased && <p class="under">{erased}</p>}
        </>
      ) : (
        <p>{words.tooMany(POINTS_MAX)}</p>
      )}
    </figure>
  );
}
