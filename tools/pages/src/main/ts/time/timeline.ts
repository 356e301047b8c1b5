import type { Burst, Timeline } from "../api/contract";
import { type Asked, useApi } from "../api/useApi";
import { useAbout } from "../app/about";
import { link, param } from "../app/router";
import { plural } from "../ui/format";

export function useTimeline(since?: string): Asked<Timeline> {
  const running = useAbout().source !== "snapshot";
  return useApi("GET /api/timeline", { since }, { again: ({ reading }) => (reading ? 1000 : running && 5000) });
}

export const ORIGINS = { cluster: "", snapshot: " from a snapshot", backup: " from the backups" };

/** The start of the span that the address chooses. */
export function since(): string | undefined {
  return param("last") && `${param("last")} ago`;
}

/** The revision itself if it can be shown, or else the nearest earlier one that can. */
export function shownBy({ spans }: Timeline, revision: number): number {
  return Math.min(revision, spans.findLast(({ first }) => first <= revision)?.last ?? revision);
}

export function describe(burst: Burst): string {
  return headline(burst) + (burst.partial ? ", and maybe more before the known changes" : "");
}

function headline({ kind, group, name, count }: Burst): string {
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
  const { group, name, first, last } = burst;
  if (!isLoss(burst) || group === "all") return undefined;
  const subject =
    group === "wholeNamespace" ? { namespace: name, until: last } : { [group]: name, deletion: `${first}-${last}` };
  return link("/undo", { ...subject, at: null });
}
