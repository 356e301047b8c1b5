import { useState } from "preact/hooks";
import { useAbout, useLive } from "../app/about";
import { changed, go, link, param } from "../app/router";
import { Badge } from "../ui/Badge";
import { Button } from "../ui/Button";
import { Field, Form } from "../ui/Form";
import { sentence } from "../ui/format";
import { Notice } from "../ui/Notice";
import { Page } from "../ui/Page";
import { BulkPage } from "../undo/BulkPage";
import { EditDialog } from "./Editing";
import { FolderPane } from "./FolderPane";
import { KeyPane } from "./KeyPane";
import { Matches } from "./Matches";
import { Tree } from "./Tree";
import { useFeed } from "./useFeed";

export function KeysPage() {
  return ["remove", "copy", "import"].some((name) => param(name)) ? <BulkPage /> : <Browser />;
}

function Browser() {
  const { writable } = useAbout();
  const live = useLive();
  const feed = useFeed(live);
  const [creating, setCreating] = useState(false);
  const key = param("key");
  const prefix = param("prefix") ?? "";
  const sought = param("q");
  return (
    <Page
      title="Keys"
      fills
      hint={live && !feed.stalled && <Badge tone="good">Live</Badge>}
      actions={
        writable &&
        live && (
          <>
            <Button icon="file" href={link("/keys", { import: 1 })}>
              Import
            </Button>
            <Button icon="plus" onClick={() => setCreating(true)}>
              New key
            </Button>
          </>
        )
      }
    >
      {feed.stalled && <Notice tone="warn">Changes do not arrive just now. {sentence(feed.stalled)}</Notice>}
      <div class="panes">
        <section class="card" aria-label="Browse">
          <Form label="Search" onSubmit={(text) => go(changed({ q: text("q"), from: null }))}>
            <Field name="q" type="search" label="Search" placeholder="Search keys and values" value={sought} />
          </Form>
          {sought ? <Matches sought={sought} /> : <Tree selected={key ?? prefix} feed={feed} />}
        </section>
        <section class="card" aria-label="Selection">
          {key === undefined ? (
            <FolderPane key={prefix} prefix={prefix} version={feed.versionOf(prefix)} />
          ) : (
            <KeyPane key={key} name={key} version={feed.versionOf(key)} />
          )}
        </section>
      </div>
      {creating && <EditDialog prefix={prefix} onClose={() => setCreating(false)} />}
    </Page>
  );
}
