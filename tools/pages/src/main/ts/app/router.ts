import { useLayoutEffect, useState } from "preact/hooks";
import type { Moment } from "../api/contract";
import { type Query, queryOf } from "../api/query";
import { ZONE } from "../ui/format";

// The address is the state of every view. The application renders anew when it changes, so components just read it.

export function param(name: string): string | undefined {
  return new URLSearchParams(location.search).get(name) ?? undefined;
}

/** A parameter that must be one of some words. */
export function choice<T extends string>(name: string, words: readonly T[]): T | undefined {
  return words.find((word) => word === param(name));
}

/** A time as the pages show it, which is in their zone. */
const WITHOUT_ZONE = /(^|[ T])\d\d?:\d\d(:\d\d(\.\d+)?)?$/;

/** The moment that all pages show, or another one in the address. Undefined means the present. */
export function moment(name = "at"): Moment | undefined {
  const text = param(name);
  if (text && WITHOUT_ZONE.test(text)) return `${text} ${ZONE}`;
  return text && /^\d+$/.test(text) ? Number(text) : text || undefined;
}

/** The address of another view, at the same moment unless the query says otherwise. */
export function link(path: string, query: Query = {}): string {
  return path + queryOf({ ...query, at: "at" in query ? query.at : moment() });
}

/** The address of this view, with some parameters changed. */
export function changed(query: Query): string {
  return location.pathname + queryOf({ ...Object.fromEntries(new URLSearchParams(location.search)), ...query });
}

export function go(address: string, how: "push" | "replace" = "push"): void {
  if (address === location.pathname + location.search) return;
  history[how === "push" ? "pushState" : "replaceState"](null, "", address);
  dispatchEvent(new PopStateEvent("popstate"));
}

function follow(event: MouseEvent): void {
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  const address = event.target instanceof Element ? event.target.closest("a")?.getAttribute("href") : null;
  if (!address?.startsWith("/")) return;
  event.preventDefault();
  go(address);
}

/** Follows links without loading the page again, and returns the path. */
export function useRouter(): string {
  const [, setAddress] = useState(location.href);
  useLayoutEffect(() => {
    const listening = new AbortController();
    addEventListener("popstate", () => setAddress(location.href), listening);
    addEventListener("click", follow, listening);
    return () => listening.abort();
  }, []);
  return location.pathname;
}
