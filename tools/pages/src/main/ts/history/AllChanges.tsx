import { useApi } from "../api/useApi";
import { useLive } from "../app/about";
import { changed, choice, go, link, moment, param } from "../app/router";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Field, Form } from "../ui/Form";
import { plural, sentence } from "../ui/format";
import { Notice } from "../ui/Notice";
import { Page } from "../ui/Page";
import { Tabs } from "../ui/Tabs";
import { ChangeTable } from "./ChangeTable";

const KINDS = { created: "Created", updated: "Updated", terminating: "Terminating", deleted: "Deleted" };

export function AllChanges() {
  const prefix = param("prefix");
  const kind = choice("kind", ["created", "updated", "terminating", "deleted"]);
  const until = moment("until");
  const live = useLive() && until === undefined;
  const changes = useApi("GET /api/changes", { prefix, kind, at: until ?? moment() }, { again: () => live && 2000 });
  const tab = (title: string, one?: string) => ({
    title,
    href: changed({ kind: one, until: null }),
    current: one === kind,
  });
  return (
    <Page title="History" hint="Every change that is still known, newest first" fills>
      <section class="card" aria-label="Changes">
        <div class="toolbar">
          <Tabs
            label="Kind of change"
            tabs={[tab("All"), ...Object.entries(KINDS).map(([one, title]) => tab(title, one))]}
          />
          <Form label="Filter" onSubmit={(text) => go(changed({ prefix: text("prefix"), until: null }))}>
            <Field name="prefix" type="search" label="Prefix" placeholder="Only keys that begin with…" value={prefix} />
          </Form>
          <div class="actions">
            {until !== undefined && <Button href={changed({ until: null })}>Newest</Button>}
            {changes.data?.more && <Button href={changed({ until: olderThan(changes.data.changes) })}>Older</Button>}
          </div>
        </div>
        {changes.data?.stalled && (
          <Notice tone="warn">Changes do not arrive just now. {sentence(changes.data.stalled)}</Notice>
        )}
        {changes.data && changes.data.unlisted > 0 && (
          <Notice>
            This list lacks {plural(changes.data.unlisted, "key")} of <a href={link("/undo")}>large deletions</a>.
          </Notice>
        )}
        <Await for={changes}>
          {(data) => (
            <ChangeTable
              key={changes.loading}
              changes={data.changes}
              empty="No such change is known. Compacted revisions are seen only with the backups (--store-folder)."
            />
          )}
        </Await>
      </section>
    </Page>
  );
}

/** Where the next page begins. It repeats the last revision, which the limit may have cut, unless that is all. */
function olderThan(changes: { revision: number }[]): number {
  const last = changes.at(-1)?.revision ?? 1;
  return changes[0]?.revision === last ? last - 1 : last;
}
