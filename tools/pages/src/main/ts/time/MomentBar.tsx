import { useEffect, useState } from "preact/hooks";
import { useApi } from "../api/useApi";
import { useAbout } from "../app/about";
import { changed, go, link, moment } from "../app/router";
import { Button } from "../ui/Button";
import { Icon } from "../ui/Icon";
import { When } from "../ui/When";
import { Slider } from "./Slider";
import { ORIGINS, useTimeline } from "./timeline";

/** Stands above every page that shows the past, so that nobody takes it for the present. */
export function MomentBar({ slider }: { slider: boolean }) {
  const { source } = useAbout();
  const at = moment();
  const [standIn, setStandIn] = useState<Found>();
  const asked = useApi("GET /api/moment", { at });
  const shown = asked.loading ? undefined : asked.data;
  const revision = typeof at === "number" ? at : undefined;
  // A time such as "10m ago" moves on, so the address gets its revision instead.
  useEffect(() => {
    if (shown && typeof at === "string") go(changed({ at: shown.revision }), "replace");
  }, [shown, at]);
  if (at === undefined) {
    return (
      <section class="moment row plain" aria-label="The moment shown">
        <Icon name="clock" />
        <p>{source === "snapshot" ? "The end of the snapshot" : "The present"}</p>
      </section>
    );
  }
  return (
    <section class="moment row warn" aria-label="The moment shown">
      <Icon name="clock" />
      <p>
        <a href={link("/time")}>{revision === undefined ? at : `Revision ${revision}`}</a>{" "}
        {asked.error && "cannot be shown"}
        {asked.error?.code === "gone" && typeof at === "string" && <StandIn key={at} time={at} onFound={setStandIn} />}
        {shown?.time && <When time={null} about={shown.time} />}
        {shown && shown.from !== source && ORIGINS[shown.from]}
        {standIn && standIn.revision === at && `, the first moment known since “${standIn.time}”`}
      </p>
      {slider && <SmallSlider revision={revision} />}
      <Button href={changed({ at: null })}>{source === "snapshot" ? "Return to the end" : "Return to now"}</Button>
    </section>
  );
}

interface Found {
  time: string;
  revision: number;
}

/** Leads from a time that is too early to the first moment after it that is known. */
function StandIn({ time, onFound }: { time: string; onFound: (found: Found) => void }) {
  const revision = useApi("GET /api/moment", { after: time }).data?.revision;
  useEffect(() => {
    if (revision === undefined) return;
    onFound({ time, revision });
    go(changed({ at: revision }), "replace");
  }, [time, revision, onFound]);
  return null;
}

function SmallSlider({ revision }: { revision?: number }) {
  const timeline = useTimeline().data;
  return timeline ? <Slider timeline={timeline} revision={revision} /> : null;
}
