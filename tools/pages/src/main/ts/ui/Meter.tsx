import type { Tone } from "./Badge";

/** A bar that illustrates a figure next to it. */
export function Meter({ part, whole, tone = "info" }: { part: number; whole: number; tone?: Tone }) {
  return (
    <span class={`meter ${tone}`}>
      <i style={{ width: `${whole > 0 ? Math.min(100, (100 * part) / whole) : 0}%` }} />
    </span>
  );
}
