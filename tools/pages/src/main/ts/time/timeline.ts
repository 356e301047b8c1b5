import type { Burst, Timeline } from "../api/contract";
import { type Asked, useApi } from "../api/useApi";
import { useAbout } from "../app/about";
import { link } from "../app/router";
import { plural } from "../ui/format";

export function useTimeline(): Asked<Timeline> {
  const running = useAbout().source !== "snapshot";
  return useApi("GET /api/timeline", {}, { again: ({ reading }) => (reading ? 1000 : running && 5000) });
}

export function describe({ kind, group, name, count }: Burst): string {
  if (group === "wholeNamespace") return `Namespace ${name} deleted`;
  const where = { all: "", prefix: ` under ${name}`, namespace: ` in namespace ${name}` }[group];
  if (kind === "updated") return plural(count, "update") + where;
  return `${plural(count, "key")}${where} ${kind === "terminating" ? "marked for deletion" : kind}`;
}

export function isLoss({ kind, group }: Burst): boolean {
  return kind === "deleted" || group === "wholeNamespace";
}

/** The address of the plan that undoes a burst, if it was a loss with a name. */
export function undoLink(burst: Burst): string | undefined {
  if (!isLoss(burst) || burst.group === "all") return undefined;
  return link("/undo", { [burst.group === "prefix" ? "prefix" : "namespace"]: burst.name, at: burst.first - 1 });
}
