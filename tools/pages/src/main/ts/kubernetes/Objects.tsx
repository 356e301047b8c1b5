import type { Key, ObjectRow, ObjectTable, Time } from "../api/contract";
import { useApi } from "../api/useApi";
import { useLive } from "../app/about";
import { changed, link, moment, param } from "../app/router";
import { Await } from "../ui/Await";
import { Badge } from "../ui/Badge";
import { age, bytes, UNKNOWN } from "../ui/format";
import { Pager } from "../ui/Pager";
import type { Column } from "../ui/Table";
import { Table } from "../ui/Table";

/** Longer cells wrap. */
const CELL_LENGTH_MAX = 30;

/** Each request reads the values anew, so only a table within this size is refreshed often. */
const SMALL_BYTES_MAX = 256 * 1024;

const isSmall = ({ rows, next }: ObjectTable) =>
  next === null && rows.reduce((sum, row) => sum + row.bytes, 0) <= SMALL_BYTES_MAX;

/** A table with kubectl's columns. Finding the troubled pods reads them all. */
export function Objects({ prefix, troubled }: { prefix: Key; troubled?: boolean }) {
  const live = useLive();
  const table = useApi(
    "GET /api/objects",
    { prefix, troubled, from: param("start"), at: moment() },
    { again: (data) => live && (!troubled && isSmall(data) ? 5000 : 60_000) },
  );
  return (
    <Await for={table}>
      {(data) => (
        <>
          <Table
            label="Objects"
            rows={data.rows}
            empty={data.next === null ? "There are none." : "There are none on this page."}
            columns={columnsOf(data, prefix, live ? new Date().toISOString() : data.shown.time)}
          />
          <Pager next={data.next} />
        </>
      )}
    </Await>
  );
}

function columnsOf({ columns, rows }: ObjectTable, prefix: Key, now: Time | null): Column<ObjectRow>[] {
  const place = ({ namespace }: ObjectRow) => <a href={changed({ namespace, start: null })}>{namespace}</a>;
  const own = columns.map(
    (title, index): Column<ObjectRow> => ({
      title,
      look: rows.some(({ cells }) => (cells[index]?.length ?? 0) > CELL_LENGTH_MAX) ? "wide" : undefined,
      cell: ({ cells, trouble }) =>
        title === "Status" && trouble !== null ? <Badge tone="warn">{cells[index]}</Badge> : cells[index] || UNKNOWN,
    }),
  );
  return [
    ...(rows.some(({ key, name }) => key !== prefix + name) ? [{ title: "Namespace", cell: place }] : []),
    {
      title: "Name",
      look: "wide",
      cell: ({ key, name, trouble }) => (
        <>
          <a class="key" href={trouble === null ? link("/keys", { key }) : link("/history", { key, view: "life" })}>
            {name}
          </a>
          {trouble && <p class="muted">{trouble}</p>}
        </>
      ),
    },
    ...own,
    { title: "Age", look: "figure", cell: ({ created }) => age(created, now) },
    { title: "Size", look: "figure", cell: (row) => bytes(row.bytes) },
  ];
}
