import type { Timeline } from "../api/contract";
import { changed, go, link, moment, param } from "../app/router";
import { Button } from "../ui/Button";
import { Field, Form } from "../ui/Form";
import { ZONE } from "../ui/format";
import { Notice } from "../ui/Notice";
import { Tabs } from "../ui/Tabs";
import { Working } from "../ui/Working";
import { Slider } from "./Slider";

const SOURCES = { cluster: "Cluster's history", snapshot: "Snapshots", backup: "Backups" };
const SPANS = [
  ["5m", "5 min"],
  ["10m", "10 min"],
  ["1h", "1 h"],
  ["24h", "24 h"],
  [undefined, "All"],
] as const;

/** The timeline, with the choice of its span and of a moment. */
export function Chooser({ timeline }: { timeline: Timeline }) {
  const at = moment();
  return (
    <section class="card" aria-label="Moment">
      <header>
        <Tabs
          label="Span"
          tabs={SPANS.map(([last, title]) => ({
            title,
            href: changed({ last, at: null, until: null }),
            current: last === param("last"),
          }))}
        />
        <div class="actions">
          <Form label="Go to a moment" onSubmit={(text) => go(changed({ at: text("at")?.trim(), last: null }))}>
            <Field name="at" type="search" label="Revision or time" placeholder="Revision, or 10m ago" value={at} />
            <Button>Go</Button>
          </Form>
          <Button icon="folder" href={link("/keys")}>
            Browse this moment
          </Button>
        </div>
      </header>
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
        <li class="actions">Spaced by revision. Times are in {ZONE}</li>
      </ul>
      {timeline.notes.length > 0 && (
        <Notice>
          {timeline.notes.map((note) => (
            <p key={note}>{note}</p>
          ))}
        </Notice>
      )}
    </section>
  );
}
