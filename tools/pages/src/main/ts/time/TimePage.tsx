import type { Timeline } from "../api/contract";

import { changed, go, link, moment } from "../app/router";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Card } from "../ui/Card";
import { Field, Form } from "../ui/Form";
import { Notice } from "../ui/Notice";
import { Page } from "../ui/Page";
import { Working } from "../ui/Working";
import { Bursts } from "./Bursts";
import { Compare } from "./Compare";
import { Slider } from "./Slider";
import { useTimeline } from "./timeline";

const SOURCES = { cluster: "Cluster's history", snapshot: "Snapshot's history", backup: "Backups" };

export function TimePage() {
  const timeline = useTimeline();
  return (
    <Page title="Time travel" hint="Choose a moment, and every page shows it">
      <Await for={timeline}>
        {(data) => (
          <>
            <Chooser timeline={data} />
            <Compare />
            <Card title="Bursts" hint="Changes that were much denser than usual">
              <Bursts bursts={data.bursts} empty="Nothing stands out in the history that is known." />
            </Card>
          </>
        )}
      </Await>
    </Page>
  );
}

function Chooser({ timeline }: { timeline: Timeline }) {
  const at = moment();

  const actions = (
    <>
      <Form label="Go to a moment" onSubmit={(text) => go(changed({ at: text("at")?.trim() }))}>
        <Field name="at" type="search" label="Revision or time" placeholder="Revision, or 10m ago" value={at} />
        <Button>Go</Button>
      </Form>
      <Button icon="folder" href={link("/keys")}>
        Browse this moment
      </Button>
    </>
  );
  return (
    <Card title="Moment" hint={`Revisions ${timeline.first} to ${timeline.last}`} actions={actions}>
      {timeline.reading && <Working progress={timeline.reading} />}
      <Slider timeline={timeline} revision={typeof at === "number" ? at : undefined} large />
      <ul class="legend">
        <li>
          <i class="changes" /> Pace of changes
        </li>
        <li>
          <i class="deletions" /> Deletions
        </li>
        {[...new Set(timeline.spans.map(({ from }) => from))].map((from) => (
          <li key={from}>
            <i class={from} /> {SOURCES[from]}
          </li>
        ))}
      </ul>
      {timeline.notes.map((note) => (
        <Notice key={note}>{note}</Notice>
      ))}
    </Card>
  );
}
