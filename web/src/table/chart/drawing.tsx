// SPDX-License-Identifier: Apache-2.0
// Draws a chart with Chartist.  Only this file knows that library, and only a chart loads it.
import {type RoleNode, type SceneNode, barChart, findAll, lineChart, node} from "chartist";
import type {VNode} from "preact";
import {useLayoutEffect, useRef, useState} from "preact/hooks";
import {t} from "../../texts";
import type {Point} from "./points";

/** `text` is the exact amount. */
export type LabelledPoint = Point & {label: string; text: string};
/** Bars lie `sideways` so that each has room for a name. */
type Plot = {points: LabelledPoint[]; shape: "bar" | "line" | "sideways"};

const PIXELS = {height: 220, row: 28, character: 7, label: 76, barMax: 48, right: 16};

const writeAmount = ({text, isIncomplete}: LabelledPoint): string =>
  isIncomplete ? `${text} *` : text;
const writeTick = (amount: unknown): string =>
  Number(amount).toLocaleString(t.locale, {maximumFractionDigits: 9});
const measureTexts = (texts: string[]): number =>
  PIXELS.character * Math.max(...texts.map(({length}) => length));

/** `step` is the room of one point, and `left` that of the labels of the vertical axis. */
type Layout = Plot & {
  width: number;
  height: number;
  left: number;
  step: number;
  amountPixels: number;
};

function layOut({points, shape}: Plot, width: number): Layout {
  const amountPixels = measureTexts(points.map(writeAmount)) + 8;
  const common = {points, shape, width, amountPixels};
  if (shape === "sideways") {
    const left = Math.min(width / 3, measureTexts(points.map(({label}) => label)) + 24);
    return {...common, left, step: PIXELS.row, height: PIXELS.row * (points.length + 1)};
  }
  const left = amountPixels + 24;
  return {
    ...common,
    left,
    step: (width - left - PIXELS.right) / points.length,
    height: PIXELS.height,
  };
}

function decorate(part: SceneNode, {points, shape, step}: Layout): SceneNode {
  if (part.role === "grid" && part.ctx.axis.ticks[part.ctx.index] === 0)
    return part.addClass("zero");
  // A point is in the middle of its step, as a bar does.
  if (part.role === "series" && shape === "line")
    return part.attr({transform: `translate(${step / 2})`});
  if (part.role !== "bar" && part.role !== "point") return part;
  const point = points[part.ctx.valueIndex];
  const mark = part
    .attr({"stroke-width": shape === "line" ? 8 : Math.min(PIXELS.barMax, 0.65 * step)})
    .append(node("title").text(`${point.label}: ${writeAmount(point)}`));
  return point.isIncomplete ? mark.addClass("incomplete") : mark;
}

/** Writes the amount at a bar or a point.  Without room for it, only the asterisk remains. */
function annotate({attrs, ctx}: RoleNode<"bar"> | RoleNode<"point">, layout: Layout): SceneNode {
  const point = layout.points[ctx.valueIndex];
  const [x, y] = [Math.max(attrs.x1, attrs.x2), Math.min(attrs.y1, attrs.y2)];
  if (layout.shape === "sideways")
    return node("text", {x: x + 6, y: y + 4}).text(writeAmount(point));
  const text = layout.step < layout.amountPixels ? "" : point.text;
  const dx = layout.shape === "line" ? layout.step / 2 : 0;
  return node("text", {x: x + dx, y: y - 8, "text-anchor": "middle"}).text(
    writeAmount({...point, text}),
  );
}

function draw(element: HTMLElement, layout: Layout): {destroy: () => void} {
  const {points, shape, width, height, left, step, amountPixels} = layout;
  const every = shape === "sideways" ? 1 : Math.ceil(PIXELS.label / step);
  const labels = points.map(({label, amount, isIncomplete}, index) =>
    index % every ? "" : amount === null && isIncomplete ? `${label} *` : label,
  );
  // A bar without a length still gets its dash.  A line has a gap instead.
  const amounts = points.map(({amount}) => amount ?? (shape === "line" ? null : 0));
  const scale = {
    labelTransform: writeTick,
    onlyInteger: amounts.every((one) => Number.isInteger(one ?? 0)),
  };
  const options = {
    viewBox: {width, height},
    referenceValue: 0,
    chartPadding: {top: 24, right: PIXELS.right, bottom: 0, left: 0},
    axisX: {showGrid: false, offset: 40},
    axisY: {...scale, offset: left, scaleMinSpace: 28},
    on: {
      compose: (part: SceneNode) => decorate(part, layout),
      scene: ({scene}: {scene: SceneNode}) => ({
        scene: [
          ...findAll(scene, {role: "bar"}),
          ...findAll(scene, {role: "point"}),
        ].reduce<SceneNode>((all, mark) => all.append(annotate(mark, layout)), scene),
      }),
    },
  };
  if (shape === "bar") return barChart(element, {labels, series: [amounts]}, options);
  if (shape === "sideways")
    return barChart(
      element,
      {labels, series: [amounts]},
      {
        ...options,
        horizontalBars: true,
        chartPadding: {top: 0, right: amountPixels, bottom: 0, left: 0},
        axisX: {...scale, offset: PIXELS.row, scaleMinSpace: amountPixels + 24},
        axisY: {showGrid: false, offset: left},
      },
    );
  // The line does not lead on to the records that have no group.
  const series = [false, true].map((isApart) =>
    points.map(({value, amount}) => ((value === null) === isApart ? amount : null)),
  );
  return lineChart(element, {labels, series}, {...options, lineSmooth: false});
}

export function Drawing({points, shape, title}: Plot & {title: string}): VNode {
  const element = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([{target}]) => setWidth(target.clientWidth));
    observer.observe(element.current!);
    return () => observer.disconnect();
  }, []);
  useLayoutEffect(() => {
    if (!width) return undefined;
    // A vertical axis begins at the bottom.
    const ordered = shape === "sideways" ? points.toReversed() : points;
    const chart = draw(element.current!, layOut({points: ordered, shape}, width));
    return () => chart.destroy();
  }, [JSON.stringify(points), shape, width]);
  return (
    <div class="drawing" data-shape={shape} role="img" aria-label={title} tabIndex={0}>
      <div ref={element} />
    </div>
  );
}
