import type { ComponentChildren } from "preact";
import type { Tone } from "./Badge";

interface Props {
  label: string;
  value: ComponentChildren;
  tone?: Tone;
  children?: ComponentChildren;
}

/** A headline figure. It belongs in a list with the class "stats". */
export function Stat({ label, value, tone, children }: Props) {
  return (
    <div class="stat">
      <dt>{label}</dt>
      <dd class={`figure ${tone ?? ""}`}>{value}</dd>
      {children && <dd class="muted">{children}</dd>}
    </div>
  );
}
