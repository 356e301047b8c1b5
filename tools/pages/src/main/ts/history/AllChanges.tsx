import type { Changes, Moment, Timeline } from "../api/contract";
import type { Query } from "../api/query";
import { useApi } from "../api/useApi";
import { useAbout, useLive } from "../app/about";
import { changed, choice, go, moment, param } from "../app/router";
import { since } from "../time/timeline";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Checkbox, Field, Form, Select } from "../ui/Form";
import { count, plural, sentence } from "../ui/format";
import { Notice } from "../ui/Notice";
import { isDated } from "../ui/When";
import { ChangeTable } from "./ChangeTable";

const KINDS = ["created", "updated", "terminating", "deleted"] as const;

const narrow = (filter: Query) => go(changed({ ...filter, until: null, skip: null }));

export function AllChanges({ timeline }: { timeline: Timeline }) {
  const { kubernetes } = useAbout();
  const filter = {
    prefix: param("prefix"),
    kind: choice("kind", KINDS),
    namespace: param("namespace"),
    resource: param("resource"),
  };
  const until = moment("until");
  const skip = until === undefined ? 0 : Number(param("skip") ?? 0);
  const live = useLive() && until === undefined;
  const fold = kubernetes && !param("routine");
  const changes = useApi(
    "GET /api/changes",
    { ...filter, fold, summaries: true, byRequest: true, skip, since: since(), at: until ?? moment(), limit: 100 },
    { again: ({ pending }) => (pending || live) && 2000 },
  );
  const { data } = changes;
  return (
    <section class="card" aria-label="Changes">
      <div class="toolbar">
        <Select
          label="Type of change"
          all="All changes"
          value={filter.kind}
          options={KINDS.filter((one) => kubernetes || one !== "terminating")}
          onChange={(kind) => narrow({ kind })}
        />
        {kubernetes && <ObjectFilter bursts={timeline.bursts} />}
        <Form label="Filter" onSubmit={(text) => narrow({ prefix: text("prefix") })}>
          <Field
            name="prefix"
            type="search"
            label="Prefix"
            placeholder="Only keys that begin with…"
            value={filter.prefix}
          />
        </Form>
        {kubernetes && (
          <Checkbox checked={!fold} onChange={() => narrow({ routine: fold ? 1 : null })}>
            Leases, events and status {fold && data && <span class="muted">{count(data.folded)} folded</span>}
          </Checkbox>
        )}
      </div>
      {data && <Gaps changes={data} />}
      <Await for={changes}>{(one) => <ChangeTable key={changes.loading} changes={one.changes} />}</Await>
      {(until !== undefined || data?.more) && (
        <div class="toolbar pager">
          {until !== undefined && <Button href={changed({ until: null, skip: null })}>Newest</Button>}
          {data?.more && <Button href={changed(olderThan(data.changes, until, skip))}>Older</Button>}
        </div>
      )}
    </section>
  );
}

function ObjectFilter({ bursts }: Pick<Timeline, "bursts">) {
  const deleted = bursts.filter(({ group }) => group === "wholeNamespace").map(({ name }) => name);
  const { data } = useApi("GET /api/kinds", { at: moment() });
  return (
    <>
      <Select
        label="Namespace"
        all="All namespaces"
        value={param("namespace")}
        options={[...(data?.namespaces ?? []), ...deleted]}
        onChange={(namespace) => narrow({ namespace })}
      />
      <Select
        label="Kind"
        all="All kinds"
        value={param("resource")}
        options={data?.kinds.map(({ resource }) => resource) ?? []}
        onChange={(resource) => narrow({ resource })}
      />
    </>
  );
}

function Gaps({ changes: { stalled, unlisted, changes } }: { changes: Changes }) {
  return (
    <>
      {stalled && <Notice tone="warn">Changes do not arrive just now. {sentence(stalled)}</Notice>}
      {unlisted > 0 && (
        <Notice>A filter does not find {plural(unlisted, "key")} of large deletions, which are only counted.</Notice>
      )}
      {since() && !changes.every(isDated) && (
        <Notice>Changes without a time were made before the console started, and may be older than this span.</Notice>
      )}
    </>
  );
}

/** Where the next page begins: in the last revision, after the rows that were shown of it. */
function olderThan(changes: { revision: number }[], until: Moment | undefined, skip: number): Query {
  const last = changes.at(-1)?.revision;
  return {
    until: last,
    skip: changes.filter(({ revision }) => revision === last).length + (last === until ? skip : 0),
  };
}
