import type { ComponentChildren } from "preact";
import { Scroller } from "./Scroller";

export interface Column<T> {
  title: string;
  cell: (row: T) => ComponentChildren;
  /** "figure" is aligned to the right; "wide" takes the room that the others leave, and wraps. */
  look?: "figure" | "wide";
}

interface Props<T> {
  label: string;
  rows: T[];
  columns: Column<T>[];
  /** What to say without rows. */
  empty: ComponentChildren;
  selected?: (row: T) => boolean;
}

export function Table<T>({ label, rows, columns, empty, selected }: Props<T>) {
  if (rows.length === 0) return <p class="nothing">{empty}</p>;
  return (
    <Scroller label={label}>
      <table aria-label={label}>
        <thead>
          <tr>
            {columns.map(({ title, look }) => (
              <th key={title} class={look} scope="col">
                {title}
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
