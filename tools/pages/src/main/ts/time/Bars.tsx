import type { Timeline } from "../api/contract";
import { secondsBetween } from "../ui/format";

/** Many times are whole seconds, which would make any pace infinite. */
const SECONDS_MIN = 0.25;

/**
 * Buckets are equally wide in revisions, so they hold about as many changes. Their height is therefore the pace, where
 * times tell it: the changes a second around the bucket.
 */
function paces(buckets: Timeline["buckets"]): number[] {
  const paced = buckets.map(({ changes }, index) => {
    const near = buckets.slice(Math.max(0, index - 1), index + 2);
    const [early, late] = [near[0]?.time, near.at(-1)?.time];
    return early && late ? (changes ?? 0) / Math.max(SECONDS_MIN, secondsBetween(early, late)) : undefined;
  });
  const known = paced.filter((pace) => pace !== undefined).sort((one, other) => one - other);
  const usual = known[known.length >> 1];
  return buckets.map(({ changes }, index) => paced[index] ?? (changes && (usual ?? changes)) ?? 0);
}

/** The changes behind the slider, with the share of deletions in red. */
export function Bars({ buckets }: Pick<Timeline, "buckets">) {
  const pace = paces(buckets).map(Math.sqrt);
  const most = Math.max(...pace) || 1;
  const heights = pace.map((one) => (100 * one) / most);
  const deleted = buckets.map(({ changes, deletions }, index) => ((heights[index] ?? 0) * deletions) / (changes || 1));
  const path = (all: number[]) => all.map((one, index) => `M${index + 0.1} 100v${-one}h.8v${one}z`).join("");
  return (
    <svg viewBox={`0 0 ${Math.max(1, buckets.length)} 100`} preserveAspectRatio="none" aria-hidden="true">
      <path class="changes" d={path(heights)} />
      <path class="deletions" d={path(deleted)} />
    </svg>
  );
}
