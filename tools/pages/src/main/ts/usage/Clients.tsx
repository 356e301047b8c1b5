import type { Load, Traffic } from "../api/contract";
import { useApi } from "../api/useApi";
import { Await } from "../ui/Await";
import { bytes, count, duration, plural } from "../ui/format";
import { KeyName } from "../ui/KeyName";
import { Meter } from "../ui/Meter";
import { Notice } from "../ui/Notice";
import { type Column, TableCard } from "../ui/Table";

type Rows<List extends "clients" | "reads" | "watchers"> = (Traffic[List][number] & { member: string })[];

const ROWS_MAX = 12;
const CAUSES = { client: "The client does not read", history: "It catches up from the history" };
const MEMBER: Column<{ member: string }> = { title: "Member", cell: ({ member }) => member };
const CLIENT: Column<{ address: string }> = { title: "Client", cell: ({ address }) => <code>{address}</code> };
const RANGE: Column<{ key: string; rangeEnd: string }> = {
  title: "Keys",
  look: "wide",
  cell: ({ key, rangeEnd }) => (
    <span title={rangeEnd && `Up to ${rangeEnd}`}>
      {key === "\0" ? "All keys" : <KeyName name={key.replaceAll("\0", "\\x00")} />}
      {rangeEnd && "…"}
    </span>
  ),
};

/** What Binnacle's members count of their clients. It is always the present. */
export function Clients() {
  const load = useApi("GET /api/load", {}, { again: () => 3000 });
  return <Await for={load}>{({ members }) => <Counters members={members} />}</Await>;
}

function worst<T>(rows: T[], cost: (row: T) => number): T[] {
  return rows.toSorted((one, other) => cost(other) - cost(one)).slice(0, ROWS_MAX);
}

function Counters({ members }: Load) {
  const errors = [...new Set(members.flatMap(({ error }) => error ?? []))];
  const seconds = members.flatMap(({ traffic }) => traffic?.seconds ?? []);
  const ofAll = <T,>(list: (traffic: Traffic) => T[]) =>
    members.flatMap(({ name, traffic }) => (traffic ? list(traffic).map((row) => ({ ...row, member: name })) : []));
  const clients = ofAll((all) => all.clients);
  const own = new Set(clients.filter(isOwn).map(({ address }) => address));
  const reads = ofAll((all) => all.reads).filter(({ address }) => !own.has(address));
  const watchers = ofAll((all) => all.watchers);
  return (
    <>
      {errors.map((error) => {
        const names = members.flatMap((member) => (member.error === error ? member.name : []));
        return (
          <Notice key={error}>
            No figures on the clients of {names.join(", ")}: {error}.
          </Notice>
        );
      })}
      {seconds.length > 0 && (
        <>
          <Busiest all={clients} seconds={Math.max(...seconds)} />
          <Reads rows={worst(reads, (row) => row.sentBytes)} />
          <Watchers rows={worst(watchers, (row) => row.behind)} />
        </>
      )}
    </>
  );
}

type Client = Rows<"clients">[number];

const isOwn = ({ agent }: Client) => agent.startsWith("binnacle-console");
const hostOf = ({ address }: Client) => address.replace(/:\d+$/, "");

function sum(one: Client, other: Client): Client {
  return {
    ...one,
    requests: one.requests + other.requests,
    failures: one.failures + other.failures,
    receivedBytes: one.receivedBytes + other.receivedBytes,
    sentBytes: one.sentBytes + other.sentBytes,
  };
}

/** One row for each host, program and user, over all their connections. */
function grouped(all: Client[]): Client[] {
  return [...Map.groupBy(all, (row) => `${hostOf(row)} ${row.agent} ${row.user}`).values()].map((rows) => ({
    ...rows.reduce(sum),
    member: [...new Set(rows.map(({ member }) => member))].join(", "),
  }));
}

function Busiest({ all, seconds }: { all: Client[]; seconds: number }) {
  const hosts = grouped(all.filter((row) => !isOwn(row)));
  const rows = worst(hosts, (row) => row.requests);
  const own = all.filter(isOwn).reduce((total, row) => total + row.requests, 0);
  const requests = (row: { requests: number }) => (
    <span class="row end">
      {count(row.requests)}
      <Meter part={row.requests} whole={rows[0]?.requests ?? 0} />
    </span>
  );
  return (
    <TableCard
      title="Busiest clients"
      hint={`Over the last ${duration(seconds)}, without ${plural(own, "request")} of consoles`}
      rows={rows}
      empty="No client has sent a request."
      columns={[
        { title: "Host", cell: (row) => <code>{hostOf(row)}</code> },
        { title: "Program and user", look: "wide", cell: ({ agent, user }) => agent + (user && ` as ${user}`) },
        MEMBER,
        { title: "Requests", look: "figure", cell: requests },
        { title: "Failed", look: "figure", cell: ({ failures }) => count(failures) },
        { title: "Sent", look: "figure", cell: ({ receivedBytes }) => bytes(receivedBytes) },
        { title: "Got", look: "figure", cell: ({ sentBytes }) => bytes(sentBytes) },
      ]}
    />
  );
}

function Reads({ rows }: { rows: Rows<"reads"> }) {
  return (
    <TableCard
      title="Costliest reads"
      hint="With the client that asked last, unless that was a console"
      rows={rows}
      empty="No other client has read keys."
      columns={[
        RANGE,
        CLIENT,
        MEMBER,
        { title: "Requests", look: "figure", cell: ({ requests }) => count(requests) },
        { title: "Keys read", look: "figure", cell: ({ keys }) => count(keys) },
        { title: "Data", look: "figure", cell: ({ sentBytes }) => bytes(sentBytes) },
      ]}
    />
  );
}

function Watchers({ rows }: { rows: Rows<"watchers"> }) {
  return (
    <TableCard
      title="Slowest watchers"
      rows={rows}
      empty="All watchers keep up."
      columns={[
        RANGE,
        CLIENT,
        MEMBER,
        { title: "Cause", cell: ({ cause }) => CAUSES[cause] },
        { title: "Revisions behind", look: "figure", cell: ({ behind }) => count(behind) },
      ]}
    />
  );
}
