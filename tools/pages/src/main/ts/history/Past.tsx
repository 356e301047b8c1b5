import type { Burst, Timeline } from "../api/contract";
import { useAbout } from "../app/about";
import { changed, choice, link, param } from "../app/router";
import { Bursts } from "../time/Bursts";
import { Chooser } from "../time/Chooser";
import { Compare } from "../time/Compare";
import { Gone } from "../time/Gone";
import { Snapshots } from "../time/Snapshots";
import { isLoss, since, useTimeline } from "../time/timeline";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Card } from "../ui/Card";
import { Page } from "../ui/Page";
import { Tabs } from "../ui/Tabs";
import { AllChanges } from "./AllChanges";

const LOSSES_MAX = 3;
const FIRST_UNDO = { to: "the first Undo", selector: 'td a[href^="/undo"]' };

/** The one page for the past: the timeline, and below it a view of the chosen span or moment. */
export function Past() {
  const running = useAbout().source !== "snapshot";
  const timeline = useTimeline(since());
  const view = location.pathname === "/time" ? "compare" : choice("view", ["bursts", "snapshots"]);
  const last = param("last");
  const tab = (title: string, one?: string) => ({
    title,
    href: one === "compare" ? link("/time", { last }) : link("/history", { view: one, last }),
    current: one === view,
  });
  const tabs = [tab("Changes"), tab("Compare", "compare"), tab("Bursts", "bursts")];
  if (timeline.data?.snapshots.length) tabs.push(tab("Snapshots", "snapshots"));
  return (
    <Page
      title="History"
      hint="Choose a moment, and every page shows it"
      skip={running && (view === undefined || view === "bursts") ? FIRST_UNDO : undefined}
      actions={
        <>
          <Tabs label="Views of the past" tabs={tabs} />
          {running && (
            <Button icon="undo" href={link("/undo")}>
              Put back…
            </Button>
          )}
        </>
      }
    >
      <Await for={timeline}>
        {(data) => (
          <>
            <Chooser timeline={data} />
            {view === undefined && (
              <>
                {!location.search && <Losses timeline={data} />}
                <AllChanges timeline={data} />
              </>
            )}
            {view === "compare" && <Compare />}
            {view === "bursts" && (
              <Card title="Bursts" hint="Changes that were much denser than usual">
                <Bursts bursts={data.bursts} timeline={data} />
              </Card>
            )}
            {view === "snapshots" && <Snapshots snapshots={data.snapshots} />}
          </>
        )}
      </Await>
    </Page>
  );
}

function Losses({ timeline }: { timeline: Timeline }) {
  const snapshot = useAbout().source !== "snapshot" && timeline.snapshots.at(-1);
  const whole = ({ group }: Burst) => Number(group === "wholeNamespace");
  const losses = timeline.bursts
    .filter(isLoss)
    .sort((one, other) => whole(other) - whole(one) || other.last - one.last);
  return (
    <>
      {losses.length > 0 && (
        <Card
          title="Large deletions"
          actions={losses.length > LOSSES_MAX && <a href={changed({ view: "bursts" })}>See all {losses.length}</a>}
        >
          <Bursts bursts={losses.slice(0, LOSSES_MAX)} timeline={timeline} />
        </Card>
      )}
      {snapshot && <Gone snapshot={snapshot} />}
    </>
  );
}
