import type { Moment } from "../api/contract";
import { useApi } from "../api/useApi";
import { changed, go, moment, param } from "../app/router";
import { Differences } from "../history/Differences";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Card } from "../ui/Card";
import { Field, Form } from "../ui/Form";
import { count } from "../ui/format";
import { Groups } from "./Groups";

/** Compares the chosen moment with the newest, or with another one. */
export function Compare() {
  const from = moment();
  if (from !== undefined) return <Compared from={from} />;
  return (
    <Card title="Compare">
      <p class="nothing">Move the slider to see what has changed since that moment.</p>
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
              <Groups groups={groups} />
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
