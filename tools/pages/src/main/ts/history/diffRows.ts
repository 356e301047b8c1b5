import type { Hunk } from "../api/contract";

export interface Row {
  op: Hunk["lines"][number]["op"];
  /** Its number on each side that has it. */
  from?: number;
  to?: number;
  /** Whether it begins a hunk. */
  first: boolean;
  /** The text, with what differs from the line that it replaces in the middle. */
  parts: [string, string, string];
}

export function rowsOf({ fromLine, toLine, lines }: Hunk): Row[] {
  const rows = lines.map(
    ({ op, text }, index): Row => ({
      op,
      from: op === "+" ? undefined : fromLine++,
      to: op === "-" ? undefined : toLine++,
      first: index === 0,
      parts: [text, "", ""],
    }),
  );
  // Where as many lines are added as removed, each probably replaces its counterpart.
  const ops = lines.map(({ op }) => op).join("");
  for (const { index, 1: removed = "", 2: added = "" } of ops.matchAll(/(-+)(\+*)/g)) {
    if (removed.length !== added.length) continue;
    for (let at = index; at < index + removed.length; at++) markWords(rows[at], rows[at + removed.length]);
  }
  return rows;
}

function markWords(one?: Row, other?: Row): void {
  if (!one || !other) return;
  const words = (row: Row) => row.parts[0].split(/\b/);
  const [old, now] = [words(one), words(other)];
  const shorter = Math.min(old.length, now.length);
  let head = 0;
  while (head < shorter && old[head] === now[head]) head++;
  let tail = 0;
  while (tail < shorter - head && old.at(-1 - tail) === now.at(-1 - tail)) tail++;
  const cut = (all: string[]): Row["parts"] => {
    const end = all.length - tail;
    return [all.slice(0, head).join(""), all.slice(head, end).join(""), all.slice(end).join("")];
  };
  if (head + tail > 0) [one.parts, other.parts] = [cut(old), cut(now)];
}
