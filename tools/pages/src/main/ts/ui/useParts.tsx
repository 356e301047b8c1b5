import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Button } from "./Button";
import { plural } from "./format";

const LINES_AT_ONCE = 1500;

/** The first lines of a text, and a button for more if there are more. This keeps the page quick. */
export function useParts<T>(lines: T[]): [shown: T[], more: ComponentChildren] {
  const [limit, setLimit] = useState(LINES_AT_ONCE);
  if (lines.length <= limit) return [lines, null];
  const more = (
    <p class="nothing">
      <Button onClick={() => setLimit(limit + LINES_AT_ONCE)}>Show more</Button>{" "}
      <Button onClick={() => setLimit(lines.length)}>Show all</Button> {plural(lines.length - limit, "line")} left
    </p>
  );
  return [lines.slice(0, limit), more];
}
