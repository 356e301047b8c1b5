import { useEffect, useRef, useState } from "preact/hooks";
import { CallError, search, type Takes } from "../api/client";
import type { Key, SearchLine } from "../api/contract";

export type Match = Extract<SearchLine, { type: "match" }>;

interface Found {
  matches: Match[];
  state: "running" | "cancelled" | "ended";
  /** How many keys were looked at. */
  done: number;
  total: number;
  next: Key | null;
  failure?: string;
}

const NOTHING: Found = { matches: [], state: "running", done: 0, total: 0, next: null };

function withLine(found: Found, line: SearchLine): Found {
  switch (line.type) {
    case "match":
      return { ...found, matches: [...found.matches, line] };
    case "progress":
      return { ...found, done: line.done, total: line.total };
    case "end":
      return { ...found, state: "ended", done: line.done, next: line.next };
    case "failure":
      return { ...found, state: "ended", failure: line.error };
  }
}

/** A search on the server. It stops there too when it is cancelled or no longer shown. */
export function useSearch(takes: Takes<"GET /api/search">): Found & { cancel: () => void } {
  const question = JSON.stringify(takes);
  const [found, setFound] = useState(NOTHING);
  const running = useRef<AbortController>();
  useEffect(() => {
    const abort = new AbortController();
    running.current = abort;
    const fail = (failure: string) =>
      abort.signal.aborted || setFound((old) => (old.state === "running" ? { ...old, state: "ended", failure } : old));
    setFound(NOTHING);
    (async () => {
      for await (const lines of search(JSON.parse(question), abort.signal)) {
        setFound((old) => lines.reduce(withLine, old));
      }
      fail("The search broke off. Start it again.");
    })().catch((thrown) => fail(CallError.of(thrown).message));
    return () => abort.abort();
  }, [question]);
  const cancel = () => {
    running.current?.abort();
    setFound((old) => ({ ...old, state: "cancelled" }));
  };
  return { ...found, cancel };
}
