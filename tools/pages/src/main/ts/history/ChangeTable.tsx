import { Fragment } from "preact";
import { useState } from "preact/hooks";
import type { ChangeKind, Counts, Request, Revision } from "../api/contract";
import { useAbout } from "../app/about";
import { link } from "../app/router";
import { Badge, type Tone } from "../ui/Badge";
import { Button } from "../ui/Button";
import { count, plural } from "../ui/format";
import { KeyName } from "../ui/KeyName";
import { type Column, Table } from "../ui/Table";
import { type Dated, isDated, When } from "../ui/When";
import { lostWith } from "../undo/subject";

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
export function timeColumn<T extends Dated>(rows: T[]): Column<T> | false {
  const cell = ({ time, between, about }: T) => <When time={time} between={between} about={about} />;
  return rows.some(isDated) && { title: "Time", cell };
}

/** Rows that move cannot be clicked, so the list stands still while the pointer is on it. */
export function ChangeTable({ changes: newest }: { changes: Revision[] }) {
  const { source, kubernetesPrefix, kubernetesPrefixes } = useAbout();
  const undo = ({ key, kind, revision, request }: Revision) => {
    const isObject = kubernetesPrefixes.some((prefix) => key.startsWith(prefix));
    // Deleting an object behind the API server's back would skip its finalizers.
    if (kind === "created" && isObject) return null;
    // An object's deletion began with its mark, which the server finds.
    const lost = kind === "terminating" || kind === "deleted";
    const ofKey = lost ? { ...lostWith(key, kubernetesPrefix), until: revision } : { key, undo: revision };
    const subject = request ? { deletion: revision } : ofKey;
    return (
      <Button icon="undo" href={link("/undo", { ...subject, at: null })}>
        Undo
      </Button>
    );
  };
  const [held, hold] = useState<Revision[]>();
  const changes = held ?? newest;
  return (
    <div class="answer" onPointerMove={() => hold(changes)} onPointerLeave={() => hold(undefined)}>
      <Table
        label="Latest changes"
        rows={changes}
        empty="No such change is known."
        columns={[
          { title: "Revision", look: "figure", cell: ({ revision }) => revision },
          timeColumn(changes),
          { title: "Change", cell: ({ kind }) => <ChangeBadge kind={kind} /> },
          {
            title: "Key",
            look: "wide",
            cell: ({ key, revision, summary, request }) =>
              request ? (
                <Deleted request={request} revision={revision} />
              ) : (
                <>
                  <KeyName name={key} href={link("/history", { key, revision })} />
                  {summary && <p class="key muted">{summary}</p>}
                </>
              ),
          },
          changes.some(({ manager }) => manager) && { title: "Program", cell: ({ manager }) => manager },
          source !== "snapshot" && { title: "Actions", cell: undo },
        ]}
      />
    </div>
  );
}

function Deleted({ request: { count: all, prefix, keys }, revision }: { request: Request; revision: number }) {
  return (
    <>
      <strong>{plural(all, "key")}</strong>
      {prefix && (
        <>
          {" "}
          under <span class="key">{prefix}</span>
        </>
      )}
      , by one request
      <p class="key muted">
        {keys.map((key, index) => (
          <Fragment key={key}>
            {index > 0 && ", "}
            <a href={link("/history", { key, revision })}>{key}</a>
          </Fragment>
        ))}
        {all > keys.length && ` and ${count(all - keys.length)} more`}
      </p>
    </>
  );
}
