import type { ComponentChildren } from "preact";
import type { ComparedKey, Comparison, Group, SavedSnapshot } from "../api/contract";
import type { Query } from "../api/query";
import { useApi } from "../api/useApi";
import { link } from "../app/router";
import { ExportButton } from "../keys/Export";
import { resourceOf } from "../kubernetes/resources";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Card } from "../ui/Card";
import { foldersOf } from "../ui/Crumbs";
import { count, plural } from "../ui/format";
import { Table } from "../ui/Table";

interface Loss {
  what: ComponentChildren;
  undo: Query;
  /** The button beside Undo. */
  action: ComponentChildren;
}

/** What a snapshot has and the cluster lacks. Its deletion may be long compacted. */
export function Gone({ snapshot: { name, revision: at } }: { snapshot: SavedSnapshot }) {
  const comparison = useApi("GET /api/compare", { from: at, quick: true, gone: true });
  return (
    <Card title={`Gone since ${name}`} actions={<a href={link("/time", { at })}>See what differs</a>}>
      <Await for={comparison}>{(data) => <Losses comparison={data} at={at} />}</Await>
    </Card>
  );
}

function Losses({ comparison: { groups, keys }, at }: { comparison: Comparison; at: number }) {
  const whole = groups.filter(({ plain, kind, removed }) => removed > 0 && (plain || kind === "namespaces"));
  const rows = [...whole.map((group) => ofGroup(group, at)), ...keys.map((object) => ofObject(object, at))];
  const others = unlisted(groups, keys);
  const actions = ({ undo, action }: Loss) => (
    <span class="row">
      <Button icon="undo" href={link("/undo", { ...undo, onlyMissing: 1, at })}>
        Undo
      </Button>
      {action}
    </span>
  );
  return (
    <div class="short">
      {(rows.length > 0 || others.length === 0) && (
        <Table
          label="Gone"
          rows={rows}
          empty="Nothing is gone."
          columns={[
            { title: "What", look: "wide", cell: ({ what }) => what },
            { title: "Actions", cell: actions },
          ]}
        />
      )}
      {others.length > 0 && (
        <div class="toolbar below">
          <span class="muted">{rows.length > 0 ? "Also gone:" : "Only kinds that come and go:"}</span>
          {others.map(([kind, removed]) => (
            <a key={kind} class="chip" href={link("/time", { kind, at })}>
              {resourceOf(kind)} <strong>{count(removed)}</strong>
            </a>
          ))}
        </div>
      )}
    </div>
  );
}

function ofGroup({ namespace, kind, plain, removed }: Group, at: number): Loss {
  const action = <ExportButton {...(plain ? { prefix: kind } : { namespace })} at={at} />;
  if (!plain) return { what: `Namespace ${namespace}`, undo: { namespace }, action };
  const undo = foldersOf(kind).includes(kind) ? { prefix: kind } : { key: kind };
  return { what: `${kind} (${plural(removed, "key")})`, undo, action };
}

function ofObject({ key, kind, namespace }: ComparedKey, at: number): Loss {
  return {
    what: (
      <>
        <span class="key">{resourceOf(kind) + key.slice(key.lastIndexOf("/"))}</span>
        {namespace && <span class="muted"> in {namespace}</span>}
      </>
    ),
    undo: { key },
    action: (
      <Button icon="eye" href={link("/keys", { key, at })}>
        Show
      </Button>
    ),
  };
}

/** How many objects of each kind are gone without a row, be it their own or their namespace's. */
function unlisted(groups: Group[], listed: ComparedKey[]): [kind: string, removed: number][] {
  const lost = groups.filter(({ plain, removed }) => !plain && removed > 0);
  const namespaces = new Set(lost.filter(({ kind }) => kind === "namespaces").map(({ namespace }) => namespace));
  const counts = new Map<string, number>();
  const add = (kind: string, more: number) => counts.set(kind, (counts.get(kind) ?? 0) + more);
  for (const { namespace, kind, removed } of lost) if (!namespaces.has(namespace)) add(kind, removed);
  for (const { kind } of listed) add(kind, -1);
  return [...counts].filter(([, removed]) => removed > 0);
}
