import type { ComponentChildren } from "preact";
import type { Tone } from "./Badge";
import { Icon, type IconName } from "./Icon";

export const TONE_ICONS: Record<Tone, IconName> = {
  plain: "info",
  info: "info",
  good: "check",
  warn: "warning",
  bad: "error",
};

export function Notice({ tone = "info", children }: { tone?: Tone; children: ComponentChildren }) {
  return (
    <div class={`notice ${tone}`} role={tone === "bad" ? "alert" : "status"}>
      <Icon name={TONE_ICONS[tone]} />
      <div>{children}</div>
    </div>
  );
}
