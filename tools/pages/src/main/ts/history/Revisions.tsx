import type { History, Key, Revision, Timeline } from "../api/contract";
import { useApi } from "../api/useApi";
import { useAbout, useLive } from "../app/about";
import { changed, link, moment, param } from "../app/router";
import { useFeed } from "../keys/useFeed";
import { shownFrom, useTimeline } from "../time/timeline";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Empty } from "../ui/Empty";
import { plural } from "../ui/format";
import { intoView } from "../ui/intoView";
import { Scroller } from "../ui/Scroller";
import { isDated, When } from "../ui/When";
import { lostWith } from "../undo/subject";
import { ChangeBadge } from "./ChangeTable";
import { Deleter } from "./Deleter";
import { DiffPane } from "./DiffPane";

/** A key's revisions, and what the chosen one changed. */
export function Revisions({ name }: { name: Key }) {
  const version = useFeed(useLive()).versionOf(name);
  const history = useApi("GET /api/history", { key: name, at: moment("until") ?? moment() }, { version });
  const timeline = useTimeline();
  const nothing = (
    <Empty icon="history" title="No revision of this key is known">
      It never existed, or its history is compacted. With <code>--snapshot</code> or <code>--store-folder</code>, those
      are searched too.
    </Empty>
  );
  return (
    <Await for={history} missing={nothing}>
      {(data) => {
        const chosen = Number(param("revision")) || data.revisions[0]?.revision;
        if (chosen === undefined) return nothing;
        return (
          <>
            <Deleter history={data} chosen={chosen} />
            <div class="panes">
              <RevisionList history={data} chosen={chosen} />
              <Await for={timeline}>
                {(spans) => <Change name={name} revision={chosen} all={data.revisions} timeline={spans} />}
              </Await>
            </div>
          </>
        );
      }}
    </Await>
  );
}

function RevisionList({ history: { revisions, next, compacted }, chosen }: { history: History; chosen: number }) {
  return (
    <section class="card" aria-label="Revisions">
      <header>
        <h2>{plural(revisions.length, "revision")}</h2>
        <div class="actions">
          {param("until") && <Button href={changed({ until: null, revision: null })}>Newest</Button>}
          {next !== null && <Button href={changed({ until: next, revision: null })}>Older</Button>}
        </div>
      </header>
      <Scroller label="List of revisions">
        <ol class="list">
          {revisions.map(({ revision, kind, manager, summary, ...dated }) => (
            <li key={revision} ref={revision === chosen ? intoView : undefined}>
              <a href={changed({ revision })} aria-current={revision === chosen}>
                <span class="row">
                  <strong>{revision}</strong>
                  <ChangeBadge kind={kind} />
                  {manager && (
                    <span
                      class="clipped"
                      title={`${manager}: the program's own name for itself, which nothing verifies`}
                    >
                      {manager}
                    </span>
                  )}
                </span>
                {isDated(dated) && (
                  <small class="muted">
                    <When {...dated} />
                  </small>
                )}
                {summary && <span class="key muted">{summary}</span>}
              </a>
            </li>
          ))}
        </ol>
        {compacted && next === null && <p class="nothing">Older revisions are compacted.</p>}
      </Scroller>
    </section>
  );
}

/** A value outlasts its revision, so each side is read where it is still kept. From 0, the whole value is shown. */
function sidesOf(revision: number, all: Revision[], timeline: Timeline): { from: number; to: number; title: string } {
  const title = `Revision ${revision}`;
  const index = all.findIndex((one) => one.revision === revision);
  const to = index < 0 ? revision : shownFrom(timeline, revision);
  if (index < 0 || shownFrom(timeline, revision - 1) < revision) return { from: revision - 1, to, title };
  if (all[index]?.kind === "created") return { from: 0, to, title };
  const before = all[index + 1]?.revision;
  if (before === undefined) return { from: 0, to, title: `${title}, whose earlier value is compacted` };
  return { from: shownFrom(timeline, before), to, title: `${title}, compared with ${before}` };
}

function Change({
  name,
  revision,
  all,
  timeline,
}: {
  name: Key;
  revision: number;
  all: Revision[];
  timeline: Timeline;
}) {
  const { from, to, title } = sidesOf(revision, all, timeline);
  const { source, kubernetesPrefix } = useAbout();
  const kind = all.find((one) => one.revision === revision)?.kind;
  const deleted = kind === "deleted";
  const undo =
    deleted || kind === "terminating"
      ? { ...lostWith(name, kubernetesPrefix), at: null, until: revision }
      : { key: name, at: to };
  const at = deleted ? from : to;
  return (
    <DiffPane name={name} from={from} to={to} title={title}>
      {at > 0 && (
        <Button icon="clock" href={link("/keys", { key: name, at })}>
          {deleted ? "Last value" : "Whole value"}
        </Button>
      )}
      {source !== "snapshot" && (
        <Button icon="undo" href={link("/undo", undo)}>
          Put back
        </Button>
      )}
    </DiffPane>
  );
}
