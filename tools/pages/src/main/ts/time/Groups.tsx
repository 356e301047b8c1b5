import type { Counts, Group } from "../api/contract";
import { useAbout } from "../app/about";
import { changed, param } from "../app/router";
import { resourceOf } from "../kubernetes/resources";
import { count } from "../ui/format";
import { Table } from "../ui/Table";

const FIGURES = [
  { name: "added", sign: "+", tone: "good" },
  { name: "changed", sign: "~", tone: "info" },
  { name: "removed", sign: "−", tone: "bad" },
] as const;

const sizeOf = (all: Counts[]) => all.reduce((sum, one) => sum + one.added + one.changed + one.removed, 0);

/** A row for each namespace, the most changed first, with its kinds. */
export function Groups({ groups }: { groups: Group[] }) {
  if (!useAbout().kubernetes && groups.length > 0)
    return (
      <div class="toolbar">
        {groups.map((one) => (
          <Kind key={one.namespace + one.kind} group={one} />
        ))}
      </div>
    );
  const rows = [...Map.groupBy(groups, ({ namespace }) => namespace)];
  return (
    <Table
      label="Differences"
      rows={rows.sort(([, one], [, other]) => sizeOf(other) - sizeOf(one))}
      empty="Both moments have the same keys and values."
      columns={[
        {
          title: "Namespace",
          cell: ([namespace]) =>
            namespace ? <a href={changed({ namespace, kind: null })}>{namespace}</a> : <span class="muted">none</span>,
        },
        { title: "Kinds", look: "wide", cell: ([, kinds]) => kinds.map((one) => <Kind key={one.kind} group={one} />) },
      ]}
    />
  );
}

function Kind({ group }: { group: Group }) {
  const { namespace, kind } = group;
  const chosen = namespace === param("namespace") && kind === param("kind");
  return (
    <a class="chip" href={changed({ namespace, kind })} aria-current={chosen}>
      {group.plain ? kind : resourceOf(kind)}
      {FIGURES.filter(({ name }) => group[name] > 0).map(({ name, sign, tone }) => (
        <strong key={name} class={`toned ${tone}`} title={name}>
          {sign + count(group[name])}
        </strong>
      ))}
    </a>
  );
}
