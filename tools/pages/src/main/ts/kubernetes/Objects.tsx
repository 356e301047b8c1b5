import type { Key, ObjectRow, ObjectTable, Time } from "../api/contract";
import { SMALL_BYTES_MAX, useApi } from "../api/useApi";
import { useLive } from "../app/about";
import { changed, go, link, moment, param } from "../app/router";
import { Await } from "../ui/Await";
import { Badge } from "../ui/Badge";
import { Field, Form } from "../ui/Form";
import { age, bytes, UNKNOWN } from "../ui/format";
import { KeyName } from "../ui/KeyName";
import { Notice } from "../ui/Notice";
import { Pager } from "../ui/Pager";
import { type Column, Table } from "../ui/Table";
import { isFailure } from "./resources";

/** Longer cells wrap. */
const CELL_LENGTH_MAX = 30;
const MINUTE_BYTES_MAX = 32 * 1024 * 1024;

/** The column that only events have. */
const LAST_SEEN = "Last seen";

const refreshMillis = ({ readBytes, next }: ObjectTable) =>
  next === null && readBytes <= SMALL_BYTES_MAX ? 5000 : 60_000 * Math.max(1, readBytes / MINUTE_BYTES_MAX);

export function NameFilter() {
  return (
    <Form label="Filter" onSubmit={(text) => go(changed({ name: text("name")?.trim(), start: null }))}>
      <Field name="name" type="search" label="Filter by name" placeholder="Filter by name…" value={param("name")} />
    </Form>
  );
}

interface Props {
  prefix: Key;
  troubled?: boolean;
  /** Enters the address with a sorting, since another kind has other columns. */
  kind?: string;
}

/** A table with kubectl's columns. The server filters and sorts, since it has all pages. */
export function Objects({ prefix, troubled, kind }: Props) {
  const live = useLive();
  const name = param("name");
  const sort = param("sort") ?? (kind === "events" ? LAST_SEEN : undefined);
  const descending = param("descending") !== undefined;
  const table = useApi(
    "GET /api/objects",
    { prefix, troubled, name, sort, descending, from: param("start"), at: moment() },
    { again: (data) => live && refreshMillis(data) },
  );
  const href = (title: string) =>
    changed({ kind, sort: title, descending: title === sort && !descending ? 1 : null, start: null });
  const none = name ? `There are none with “${name}” in their name` : "There are none";
  return (
    <Await for={table}>
      {(data) => (
        <>
          {data.unsorted !== null && (
            <Notice tone="warn">
              <p>
                There are too many to sort, so those from <KeyName name={data.unsorted} /> on are missing. Choose a
                namespace, filter by name, or <a href={href("key")}>list all unsorted</a>.
              </p>
            </Notice>
          )}
          <Table
            label="Objects"
            rows={data.rows}
            empty={data.next === null && !param("start") ? `${none}.` : `${none} on this page.`}
            columns={columnsOf(data, prefix, live ? new Date().toISOString() : data.shown.time)}
            sorting={{ by: sort, descending, href }}
            place={[name, sort, descending, param("start")].join()}
          />
          <Pager next={data.next} />
        </>
      )}
    </Await>
  );
}

function columnsOf(table: ObjectTable, prefix: Key, now: Time | null): Column<ObjectRow>[] {
  const place = ({ namespace }: ObjectRow) => <a href={changed({ namespace, start: null })}>{namespace}</a>;
  return [
    ...(table.rows.some(({ key, name }) => key !== prefix + name) ? [{ title: "Namespace", cell: place }] : []),
    ...(table.columns.includes(LAST_SEEN) ? ofEvents(table, now) : ofObjects(table, now)),
  ];
}

/** An event's own name says little, so its object stands in its place. */
function ofEvents({ columns }: ObjectTable, now: Time | null): Column<ObjectRow>[] {
  const text = ({ cells }: ObjectRow, title: string) => cells[columns.indexOf(title)] ?? "";
  return [
    { title: LAST_SEEN, look: "figure", cell: (row) => (now ? age(text(row, LAST_SEEN), now) : text(row, LAST_SEEN)) },
    {
      title: "Type",
      cell: (row) => (text(row, "Type") === "Warning" ? <Badge tone="warn">Warning</Badge> : text(row, "Type")),
    },
    {
      title: "Reason",
      cell: (row) => (
        <a class="key" href={link("/keys", { key: row.key })}>
          {text(row, "Reason") || UNKNOWN}
        </a>
      ),
    },
    {
      title: "Object",
      look: "wide",
      cell: (row) => (
        <>
          <span class="key">{text(row, "Object") || row.name}</span>
          <p class="muted">{text(row, "Message")}</p>
        </>
      ),
    },
  ];
}

function ofObjects({ columns, rows }: ObjectTable, now: Time | null): Column<ObjectRow>[] {
  const own = columns.map(
    (title, index): Column<ObjectRow> => ({
      title,
      look: rows.some(({ cells }) => (cells[index]?.length ?? 0) > CELL_LENGTH_MAX) ? "wide" : undefined,
      cell: ({ cells, trouble }) =>
        title === "Status" && trouble !== null ? (
          <Badge tone={isFailure(cells[index] ?? "") ? "bad" : "warn"}>{cells[index]}</Badge>
        ) : (
          cells[index] || UNKNOWN
        ),
    }),
  );
  return [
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
