import type { Change } from "../api/contract";
import { clock, UNKNOWN } from "./format";

export type Dated = Pick<Change, "time"> & Partial<Pick<Change, "between" | "about">>;

export const isDated = ({ time, between, about }: Dated) => Boolean(time ?? between ?? about);

export function When({ time, between, about }: Dated) {
  if (about)
    return (
      <span>
        about <When time={about} />
      </span>
    );
  if (between)
    return (
      <span title="The console was out of touch meanwhile">{`${clock(between.from)} to ${clock(between.to)}`}</span>
    );
  if (time === null) return <span title="Nothing records the time of this revision">{UNKNOWN}</span>;
  return (
    <time dateTime={time} title={time}>
      {clock(time)}
    </time>
  );
}
