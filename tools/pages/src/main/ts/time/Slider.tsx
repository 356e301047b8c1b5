import { useEffect, useRef, useState } from "preact/hooks";
import type { Timeline } from "../api/contract";
import { changed, go } from "../app/router";
import { axisLabels, clock } from "../ui/format";
import { Bars } from "./Bars";
import { describe, isLoss, shownBy } from "./timeline";

/** A moment in the backups has to be restored, so the pages follow only once the slider rests. */
const REST_MILLIS = 200;

interface Props {
  timeline: Timeline;
  /** The revision that is shown; undefined for the present. */
  revision?: number;
  /** Whether there is room for marks and labels. */
  large?: boolean;
}

/** The revision itself if it can be shown, or else the next that can, in the direction of the move. */
function reachable(timeline: Timeline, revision: number, from: number): number {
  if (revision < from) return shownBy(timeline, revision);
  return Math.max(revision, timeline.spans.find(({ last }) => last >= revision)?.first ?? revision);
}

export function Slider({ timeline, revision, large }: Props) {
  const { first, last, buckets, bursts, spans } = timeline;
  const [moved, setMoved] = useState<number>();
  const resting = useRef<ReturnType<typeof setTimeout>>();
  useEffect(() => () => clearTimeout(resting.current), []);
  const value = moved ?? revision ?? last;
  const place = (one: number) => Math.min(100, Math.max(0, (100 * (one - first)) / Math.max(1, last - first)));
  const time = buckets.find((bucket) => bucket.last >= value)?.time;
  const label = value >= last ? "Newest" : `${time ? `About ${clock(time)}, revision` : "Revision"} ${value}`;

  const move = (wanted: number) => {
    const to = reachable(timeline, wanted, value);
    setMoved(to);
    clearTimeout(resting.current);
    resting.current = setTimeout(() => {
      go(changed({ at: to >= last ? null : to }), revision === undefined ? "push" : "replace");
      setMoved(undefined);
    }, REST_MILLIS);
  };
  return (
    <div class={large ? "slider large" : "slider"} style={{ "--place": `${place(value)}%` }}>
      {large && (
        <div class="marks">
          {bursts.map((burst, index) => (
            <a
              key={index}
              class={isLoss(burst) ? "bad" : "info"}
              style={{ left: `${place(burst.first)}%` }}
              href={changed({ at: burst.first - 1 })}
              title={describe(burst)}
              tabIndex={-1}
            >
              <span class="unseen">Just before: {describe(burst)}</span>
            </a>
          ))}
        </div>
      )}
      <div class="track">
        <Bars buckets={buckets} />
        <input
          type="range"
          aria-label="Moment"
          aria-valuetext={label}
          min={first}
          max={last}
          value={value}
          onInput={(event) => move(event.currentTarget.valueAsNumber)}
        />
        <span class="needle">{(large || moved !== undefined) && <span>{label}</span>}</span>
      </div>
      <div class="spans">
        {spans.map((span) => (
          <i
            key={span.first}
            class={span.from}
            style={{ left: `${place(span.first - 1)}%`, right: `${100 - place(span.last)}%` }}
          />
        ))}
      </div>
      {large && <Axis buckets={buckets} />}
    </div>
  );
}

function Axis({ buckets }: Pick<Timeline, "buckets">) {
  const ticks = [0, 0.25, 0.5, 0.75, 1].map((share) => {
    const bucket = buckets[Math.round(share * (buckets.length - 1))];
    return { time: bucket?.time, revision: share === 1 ? bucket?.last : bucket?.first };
  });
  return (
    <div class="axis muted">
      {axisLabels(ticks).map((label, index) => (
        <span key={index}>{label}</span>
      ))}
    </div>
  );
}
