import type { Cluster } from "../api/contract";
import { link } from "../app/router";
import { describe, isLoss, useTimeline } from "../time/timeline";
import { clock } from "../ui/format";
import { TableCard } from "../ui/Table";

const ROWS_MAX = 6;

export function Events({ events }: Pick<Cluster, "events">) {
  const losses =
    useTimeline()
      .data?.bursts.filter(isLoss)
      .toSorted((one, other) => other.first - one.first) ?? [];
  const rows = [
    ...events.map(({ from, to, text }) => ({
      time: to,
      when: `${clock(from)} to ${clock(to)}`,
      what: <span>{text}</span>,
    })),
    ...losses.map((burst) => ({
      time: burst.time ?? "",
      when: burst.time ? `about ${clock(burst.time)}` : `revision ${burst.first}`,
      what: <a href={link("/history", { at: null })}>{describe(burst)}</a>,
    })),
  ];
  return (
    <TableCard
      title="Latest events"
      hint="Large deletions, and the elections and alarms that this console has seen"
      rows={rows.sort((one, other) => other.time.localeCompare(one.time)).slice(0, ROWS_MAX)}
      empty="There are none."
      columns={[
        { title: "When", cell: ({ when }) => when },
        { title: "Event", look: "wide", cell: ({ what }) => what },
      ]}
    />
  );
}
