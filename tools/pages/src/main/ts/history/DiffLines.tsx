import { Fragment } from "preact";
import type { Diff } from "../api/contract";
import { Empty } from "../ui/Empty";
import { hanging } from "../ui/highlight";
import { Scroller } from "../ui/Scroller";
import { useParts } from "../ui/useParts";
import { rowsOf } from "./diffRows";

const LOOKS = { " ": "line same", "+": "line added", "-": "line removed" };

export function DiffLines({ diff }: { diff: Diff }) {
  const [rows, more] = useParts(diff.hunks.flatMap(rowsOf));
  if (rows.length === 0 && !diff.truncated) {
    const absent = diff.from === null && diff.to === null;
    return (
      <Empty icon="check" title="No difference to show">
        {absent ? "The key exists at neither moment." : "The value is the same, apart from what is hidden here."}
      </Empty>
    );
  }
  return (
    <Scroller label="Changed lines">
      <div class="code diff">
        {rows.map(({ op, from, to, first, parts: [before, changed, after] }, index) => (
          <Fragment key={index}>
            {first && index > 0 && <hr />}
            <div class={LOOKS[op]} data-from={from} data-to={to}>
              <b>{op}</b>
              <span style={hanging(before + changed)}>
                {before}
                {changed && <mark>{changed}</mark>}
                {after}
              </span>
            </div>
          </Fragment>
        ))}
      </div>
      {more}
      {diff.truncated && <p class="nothing">The values are too long to be compared in full.</p>}
    </Scroller>
  );
}
