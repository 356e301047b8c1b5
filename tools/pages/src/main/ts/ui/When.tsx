import type { Change } from "../api/contract";
import { clock, UNKNOWN } from "./format";

export type Dated = Pick<Change, "time"> & Partial<Pick<Change, "between">>;

export const isDated = ({ time, between }: Dated) => Boolean(time ?? between);

export function When({ time, between }: Dated) {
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
