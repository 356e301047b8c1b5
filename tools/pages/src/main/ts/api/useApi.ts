import { useEffect, useRef, useState } from "preact/hooks";
import { type Answer, CallError, call, pause, type Route, type Takes } from "./client";
import type { Progress } from "./contract";

const RETRY_MILLIS = 3000;

/** Each request reads its values anew, so only a view within this size is refreshed often. */
export const SMALL_BYTES_MAX = 256 * 1024;

export interface Asked<T> {
  /** The last answer. It stays while the next one loads, and through a failure that may pass. */
  data?: T;
  error?: CallError;
  preparing?: Progress;
  /** Whether the answer to the present question is still to come. */
  loading: boolean;
  retry: () => void;
}

interface Options<T> {
  /** After how many milliseconds to ask again, if at all. */
  again?: (data: T) => number | false;
  /** Asks again when this changes, but lets a running call finish first. */
  version?: number;
}

interface Outcome<T> {
  question?: string;
  round?: string;
  data?: T;
  error?: CallError;
  preparing?: Progress;
}

/** Resolves at once in a visible tab, or else when it is shown. A hidden tab asks the cluster nothing. */
export async function visible(): Promise<void> {
  if (document.hidden) await new Promise((shown) => addEventListener("visibilitychange", shown, { once: true }));
}

/** The answer of a route, kept up to date for as long as the component is shown. */
export function useApi<R extends Route>(route: R, takes: Takes<R>, options: Options<Answer<R>> = {}): Asked<Answer<R>> {
  const question = JSON.stringify(takes);
  const [outcome, setOutcome] = useState<Outcome<Answer<R>>>({});
  const [attempt, setAttempt] = useState(0);
  const [version, setVersion] = useState(options.version);
  const again = useRef(options.again);
  again.current = options.again;
  const round = `${attempt} ${version}`;
  const loading = outcome.question !== question;
  const idle = !loading && outcome.round === round;

  useEffect(() => {
    if (idle) setVersion(options.version);
  }, [idle, options.version]);

  useEffect(() => {
    const abort = new AbortController();
    const update = (change: (old: Outcome<Answer<R>>) => Outcome<Answer<R>>) => {
      if (!abort.signal.aborted) setOutcome(change);
    };
    const ask = async () => {
      try {
        const onProgress = (preparing: Progress) => update((old) => ({ ...old, preparing }));
        const data = await call(route, JSON.parse(question), abort.signal, onProgress);
        update(() => ({ question, round, data }));
        return again.current?.(data);
      } catch (thrown) {
        const error = CallError.of(thrown);
        const keeps = (old: Outcome<Answer<R>>) => error.passing && old.question === question;
        update((old) => ({ question, round, error, data: keeps(old) ? old.data : undefined }));
        return error.passing && RETRY_MILLIS;
      }
    };
    (async () => {
      for (let millis = await ask(); millis && !abort.signal.aborted; millis = await ask()) {
        await pause(millis);
        await visible();
      }
    })();
    return () => abort.abort();
  }, [route, question, round]);

  return {
    data: outcome.data,
    error: loading ? undefined : outcome.error,
    preparing: outcome.preparing,
    loading,
    retry: () => setAttempt((count) => count + 1),
  };
}
