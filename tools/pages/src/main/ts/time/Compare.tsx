import type { Comparison, Counts, Moment } from "../api/contract";
import { useApi } from "../api/useApi";
import { changed, go, moment, param } from "../app/router";
import { Differences } from "../history/Differences";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Card } from "../ui/Card";
import { Field, Form } from "../ui/Form";
import { count } from "../ui/format";
import { type Column, Table } from "../ui/Table";

type Group = Comparison["groups"][number];

const FIGURES = {
  added: { title: "Added", sign: "+", tone: "good" },
  changed: { title: "Changed", sign: "", tone: "info" },
  removed: { title: "Removed", sign: "−", tone: "bad" },
};

/** Compares the chosen moment with the newest, or with another one. */
export function Compare() {
  const from = moment();
  if (from !== undefined) return <Compared from={from} />;
  return (
    <Card title="Compare">
      <p class="nothing">Move the slider to see what has changed since that moment, by namespace and kind.</p>
    </Card>
  );
}

function Compared({ from }: { from: Moment }) {
  const to = moment("to");
  const narrowed = { namespace: param("namespace"), kind: param("kind") };
  const comparison = useApi("GET /api/compare", { from, to, ...narrowed });
  const { data } = comparison;
  const actions = (
    <Form label="Compare with" onSubmit={(text) => go(changed({ to: text("to")?.trim() }))}>
      <Field name="to" type="search" label="Other moment" placeholder="With the newest, or with…" value={to} />
      <Button>Compare</Button>
    </Form>
  );
  const hint =
    data &&
    `From ${data.from.revision} to ${data.to.revision}: ${count(data.added)} added, ${count(data.changed)} changed, ${count(data.removed)} removed`;
  return (
    <>
      <Card title="Compare" hint={hint} actions={actions}>
        <Await for={comparison}>
          {({ groups }) => (
            <div class="short">
              <Groups
                groups={groups}
                isChosen={(one) => one.namespace === narrowed.namespace && one.kind === narrowed.kind}
              />
            </div>
          )}
        </Await>
      </Card>
      {data && data.keys.length > 0 && (
        <Differences keys={data.keys} more={data.more} from={data.from.revision} to={data.to.revision}>
          {(narrowed.kind ?? narrowed.namespace) !== undefined && (
            <Button href={changed({ namespace: null, kind: null })}>Show all</Button>
          )}
        </Differences>
      )}
    </>
  );
}

function Groups({ groups, isChosen }: { groups: Group[]; isChosen: (group: Group) => boolean }) {
  const figure = (name: keyof Counts): Column<Group> => {
    const { title, sign, tone } = FIGURES[name];
    const cell = (group: Group) =>
      group[name] > 0 && <strong class={`toned ${tone}`}>{sign + count(group[name])}</strong>;
    return { title, look: "figure", cell };
  };
  return (
    <Table
      label="Differences by namespace and kind"
      rows={groups}
      selected={isChosen}
      empty="Both moments have the same keys and values."
      columns={[
        {
          title: "Namespace",
          cell: ({ namespace }) =>
            namespace ? <a href={changed({ namespace, kind: null })}>{namespace}</a> : <span class="muted">none</span>,
        },
        {
          title: "Kind",
          look: "wide",
          cell: ({ namespace, kind }) => <a href={changed({ namespace, kind })}>{kind || "none"}</a>,
        },
        figure("added"),
        figure("changed"),
        figure("removed"),
      ]}
    />
  );
}
