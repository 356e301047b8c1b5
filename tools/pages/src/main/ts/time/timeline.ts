import type { Burst, Timeline } from "../api/contract";
import { type Asked, useApi } from "../api/useApi";
import { useAbout } from "../app/about";
import { link, param } from "../app/router";
import { count, plural } from "../ui/format";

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

/** The first revision from this one on that can be shown. */
export function shownFrom({ spans }: Timeline, revision: number): number {
  return Math.max(revision, spans.find(({ last }) => last >= revision)?.first ?? revision);
}

export function describe(burst: Burst): string {
  const by = burst.requests > 1 && burst.group !== "wholeNamespace" ? ` by ${count(burst.requests)} requests` : "";
  return headline(burst) + by + (burst.partial ? ", and maybe more before the known changes" : "");
}

function headline({ kind, group, name, count: keys }: Burst): string {
  if (group === "wholeNamespace") return `Namespace ${name} deleted`;
  const where = name && (group === "namespace" ? ` in namespace ${name}` : ` under ${name}`);
  if (kind === "updated") return plural(keys, "update") + where;
  return `${plural(keys, "key")}${where} ${kind === "terminating" ? "marked for deletion" : kind}`;
}

export function isLoss({ kind, group }: Burst): boolean {
  return kind === "deleted" || group === "wholeNamespace";
}

/** The address of the plan that undoes a burst, if it was a loss. */
export function undoLink(burst: Burst): string | undefined {
  const { group, name, first, last } = burst;
  if (!isLoss(burst)) return undefined;
  if (group === "wholeNamespace") return link("/undo", { namespace: name, until: last, at: null });
  const subject = first === last || !name ? {} : { [group === "namespace" ? group : "prefix"]: name };
  return link("/undo", { ...subject, deletion: first === last ? first : `${first}-${last}`, at: null });
}
