import { useEffect, useState } from "preact/hooks";
import { CallError, call, pause } from "../api/client";
import type { Change, Key } from "../api/contract";
import { visible } from "../api/useApi";

const PERIOD_MILLIS = 1000;
const CHANGES_MAX = 1000;

export interface Feed {
  /** The revision of the last change that may concern this key or prefix. It is 0 until there is one. */
  versionOf: (prefix: Key) => number;
  /** Why changes do not arrive just now. */
  stalled: string | null;
}

interface Seen {
  changes: Change[];
  /** The newest revision of which changes were left out. */
  forgotten: number;
  stalled: string | null;
}

/** Follows the cluster's changes, so that a page asks again only for what has changed. */
export function useFeed(live: boolean): Feed {
  const [seen, setSeen] = useState<Seen>({ changes: [], forgotten: 0, stalled: null });
  useEffect(() => {
    if (!live) return undefined;
    const abort = new AbortController();
    (async () => {
      let after: number | undefined;
      while (!abort.signal.aborted) {
        try {
          const limit = after === undefined ? 1 : CHANGES_MAX;
          const news = await call("GET /api/changes", { after, limit }, abort.signal);
          after = news.revision;
          setSeen((old) => {
            const all = [...news.changes, ...old.changes];
            const forgotten = news.more ? news.revision : Math.max(old.forgotten, all[CHANGES_MAX]?.revision ?? 0);
            return { changes: all.slice(0, CHANGES_MAX), forgotten, stalled: news.stalled };
          });
        } catch (thrown) {
          if (!abort.signal.aborted) setSeen((old) => ({ ...old, stalled: CallError.of(thrown).message }));
          after = undefined;
        }
        await pause(PERIOD_MILLIS);
        await visible();
      }
    })();
    return () => abort.abort();
  }, [live]);
  const newest = (prefix: Key) => seen.changes.find(({ key }) => key.startsWith(prefix))?.revision ?? 0;
  return { versionOf: (prefix) => Math.max(seen.forgotten, newest(prefix)), stalled: live ? seen.stalled : null };
}
