import { useLayoutEffect, useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import type { Series } from "../api/contract";
import { clock } from "../ui/format";
import { useWidth } from "../ui/useWidth";

export interface Line {
  field: Exclude<keyof Series, "time">;
  label: string;
  colour: string;
}

interface Props {
  series: Series;
  lines: Line[];
  format: (figure: number | null | undefined) => string;
}

const HEIGHT = 150;
const SECONDS_MIN = 60;
const AXIS: uPlot.Axis = { stroke: "#7a8596", font: "11px Inter, system-ui, sans-serif", ticks: { show: false } };

function timeOf(seconds: number): string {
  return clock(new Date(seconds * 1000).toISOString());
}

function optionsFor(
  lines: Line[],
  format: Props["format"],
  onPoint: (index?: number) => void,
): Omit<uPlot.Options, "width" | "height"> {
  return {
    padding: [10, 24, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false } },
    hooks: { setCursor: [(plot) => onPoint(plot.cursor.idx ?? undefined)] },
    scales: {
      x: { range: (_, first, last) => [Math.min(first, last - SECONDS_MIN), last] },
      y: { range: (_, __, most) => [0, most * 1.15 || 1] },
    },
    axes: [
      { ...AXIS, size: 26, space: 100, grid: { show: false }, values: (_, ticks) => ticks.map(timeOf) },
      { ...AXIS, size: 58, grid: { stroke: "#7a859626", width: 1 }, values: (_, ticks) => ticks.map(format) },
    ],
    series: [
      {},
      ...lines.map(({ colour }) => ({
        stroke: colour,
        fill: `${colour}12`,
        width: 1.5,
        points: { size: 2, fill: colour },
      })),
    ],
  };
}

/** Lines over time. The legend has the figures under the pointer, or else the newest. */
export function Chart({ series, lines, format }: Props) {
  const host = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>();
  const width = useWidth(host);
  const [point, setPoint] = useState<number>();

  useLayoutEffect(() => {
    const size = { width: host.current?.clientWidth ?? 0, height: HEIGHT };
    plot.current = new uPlot({ ...size, ...optionsFor(lines, format, setPoint) }, [[]], host.current ?? undefined);
    return () => plot.current?.destroy();
  }, [lines, format]);
  useLayoutEffect(() => {
    if (width > 0) plot.current?.setSize({ width, height: HEIGHT });
  }, [width]);
  useLayoutEffect(
    () => plot.current?.setData([series.time, ...lines.map((one) => series[one.field])]),
    [series, lines],
  );

  const measured = lines.some(({ field }) => series[field].some((figure) => figure !== null));
  return (
    <div class="chart">
      <ul class="legend">
        {lines.map(({ field, label, colour }) => (
          <li key={field}>
            <i style={{ background: colour }} />
            {label} <strong>{format(series[field].at(point ?? -1))}</strong>
          </li>
        ))}
      </ul>
      <div ref={host} aria-hidden="true" />
      {!measured && <p class="nothing">The members report no such figures</p>}
    </div>
  );
}
