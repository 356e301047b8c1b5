import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Card } from "./Card";
import { Icon } from "./Icon";
import { Scroller } from "./Scroller";

export interface Column<T> {
  title: string;
  cell: (row: T) => ComponentChildren;
  /** "figure" is aligned to the right; "wide" takes the room that the others leave, and wraps; "cut" keeps one line. */
  look?: "figure" | "wide" | "cut";
}

/** The widths of columns in a wide window, where tables.css makes a grid of the table. */
const TRACKS = { figure: "max-content", wide: "minmax(130px, max-content)", cut: "minmax(35%, 1000fr)" };

interface Props<T> {
  label: string;
  rows: T[];
  /** Those that are false are left out. */
  columns: (Column<T> | false)[];
  /** What to say without rows. */
  empty: ComponentChildren;
  selected?: (row: T) => boolean;
  /** Makes each heading a link that sorts by its column. */
  sorting?: { by?: string; descending: boolean; href: (title: string) => string };
  /** Names the part of a list that is shown. Another part begins at its top. */
  place?: string;
}

export function Table<T>({ label, rows, columns: all, empty, selected, sorting, place }: Props<T>) {
  const columns = all.filter((column) => column !== false);
  const table = useRef<HTMLTableElement>(null);
  useLayoutEffect(() => {
    if (place !== undefined) table.current?.parentElement?.scrollTo({ top: 0 });
  }, [place]);
  const direction = sorting?.descending ? "descending" : "ascending";
  const tracks = columns.map(({ look }) => TRACKS[look ?? "figure"]).join(" ");
  if (rows.length === 0) return <p class="nothing">{empty}</p>;
  return (
    <Scroller label={label}>
      <table ref={table} style={{ "--columns": `${tracks} 1fr` }} aria-label={label}>
        <thead>
          <tr>
            {columns.map(({ title, look }) => (
              <th key={title} class={look} scope="col" aria-sort={title === sorting?.by ? direction : undefined}>
                {sorting ? (
                  <a href={sorting.href(title)}>
                    {title}
                    <Icon name="chevron" />
                  </a>
                ) : (
                  title
                )}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <tr key={index} aria-current={selected?.(row)}>
              {columns.map(({ title, look, cell }) => (
                <td key={title} class={look}>
                  {cell(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </Scroller>
  );
}

/** A card that holds nothing but a table. */
export function TableCard<T>({ title, hint, ...table }: Omit<Props<T>, "label"> & { title: string; hint?: string }) {
  return (
    <Card title={title} hint={hint}>
      <Table label={title} {...table} />
    </Card>
  );
}
