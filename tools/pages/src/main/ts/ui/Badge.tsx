import type { ComponentChildren } from "preact";

/** The meaning of a colour. */
export type Tone = "plain" | "info" | "good" | "warn" | "bad";

export function Badge({ tone = "plain", children }: { tone?: Tone; children: ComponentChildren }) {
  return <span class={`badge ${tone}`}>{children}</span>;
}
