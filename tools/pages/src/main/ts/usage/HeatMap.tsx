import type { Column, Heat } from "../api/contract";
import { changed, link } from "../app/router";
import { foldersOf } from "../ui/Crumbs";
import { axisLabels, clock, count, plural } from "../ui/format";
import { KeyName } from "../ui/KeyName";
import { Scroller } from "../ui/Scroller";

/** Writes by prefix and time. A cell leads to its changes; the row's name and sum say as much without a mouse. */
export function HeatMap({ heat: { axis, columns, rows } }: { heat: Heat }) {
  if (rows.length === 0) return <p class="nothing">The history that is kept has no write here.</p>;
  const most = Math.max(1, ...rows.flatMap(({ writes }) => writes));
  const about = axis === "time" ? "" : "about ";
  const label = (column?: Column) => (column?.time ? about + clock(column.time) : `revision ${column?.first}`);
  const ticks = [columns[0], columns[columns.length >> 1], columns.at(-1)].map((column) => ({
    time: column?.time,
    revision: column?.first,
  }));
  const cell = (writes: number, column: Column | undefined, prefix?: string) => (
    // biome-ignore lint/a11y/useAnchorContent: the cells are hidden from screen readers
    <a
      tabIndex={-1}
      href={writes > 0 ? link("/history", { prefix, until: column?.last, routine: 1 }) : undefined}
      title={`${plural(writes, "write")} from ${label(column)}`}
      style={{ "--heat": `${writes > 0 ? 14 + 86 * Math.sqrt(writes / most) : 0}%` }}
    />
  );
  return (
    <Scroller label="Heat map">
      <ul class="heat">
        {rows.map(({ name, rest, writes }) => (
          <li key={name + rest}>
            <span class="clipped" title={name}>
              {rest ? (
                "All others"
              ) : (
                <KeyName
                  name={name}
                  href={foldersOf(name).includes(name) ? changed({ prefix: name }) : link("/history", { key: name })}
                />
              )}
            </span>
            <span class="cells" aria-hidden="true">
              {writes.map((one, index) => cell(one, columns[index], rest ? undefined : name))}
            </span>
            <span>{count(writes.reduce((all, one) => all + one, 0))}</span>
          </li>
        ))}
        <li class="muted">
          <span />
          <span class="axis">
            {axisLabels(ticks, about).map((text, index) => (
              <span key={index}>{text}</span>
            ))}
          </span>
          <span>writes</span>
        </li>
      </ul>
    </Scroller>
  );
}
