import type { Time } from "../api/contract";
import { clock, UNKNOWN } from "./format";

export function When({ time }: { time: Time | null }) {
  if (time === null) return <span title="Nothing records the time of this revision">{UNKNOWN}</span>;
  return (
    <time dateTime={time} title={time}>
      {clock(time)}
    </time>
  );
}
