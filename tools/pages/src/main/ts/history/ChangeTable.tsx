import { useState } from "preact/hooks";
import type { Change, ChangeKind, Counts } from "../api/contract";
import { link } from "../app/router";
import { Badge, type Tone } from "../ui/Badge";
import { bytes } from "../ui/format";
import { KeyName } from "../ui/KeyName";
import { type Column, Table } from "../ui/Table";
import { type Dated, isDated, When } from "../ui/When";

const TONES: Record<ChangeKind | keyof Counts, Tone> = {
  created: "good",
  added: "good",
  updated: "plain",
  changed: "info",
  terminating: "warn",
  deleted: "bad",
  removed: "bad",
};

export function ChangeBadge({ kind }: { kind: ChangeKind | keyof Counts }) {
  return <Badge tone={TONES[kind]}>{kind}</Badge>;
}

/** The column of times, unless no row has one. */
export function timeColumn<T extends Dated>(rows: T[]): Column<T>[] {
  return rows.some(isDated)
    ? [{ title: "Time", cell: ({ time, between, about }) => <When time={time} between={between} about={about} /> }]
    : [];
}

/** Rows that move cannot be clicked, so the list stands still while the pointer is on it. */
export function ChangeTable({ changes: newest, empty }: { changes: Change[]; empty: string }) {
  const [held, hold] = useState<Change[]>();
  const changes = held ?? newest;
  return (
    <div class="answer" onPointerMove={() => hold(changes)} onPointerLeave={() => hold(undefined)}>
      <Table
        label="Latest changes"
        rows={changes}
        empty={empty}
        columns={[
          { title: "Revision", look: "figure", cell: ({ revision }) => revision },
          ...timeColumn(changes),
          { title: "Change", cell: ({ kind }) => <ChangeBadge kind={kind} /> },
          {
            title: "Key",
            look: "wide",
            cell: ({ key, revision }) => <KeyName name={key} href={link("/history", { key, revision })} />,
          },
          { title: "Size", look: "figure", cell: (change) => change.kind !== "deleted" && bytes(change.bytes) },
        ]}
      />
    </div>
  );
}
