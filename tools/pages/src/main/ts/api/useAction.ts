import { useState } from "preact/hooks";
import { CallError } from "./client";

export interface Action {
  run: () => void;
  running: boolean;
  error?: CallError;
}

/** A write that the user starts. It runs once at a time, and is never repeated by itself. */
export function useAction(write: () => Promise<void>): Action {
  const [state, setState] = useState<{ running: boolean; error?: CallError }>({ running: false });
  const run = () => {
    if (state.running) return;
    setState({ running: true });
    write().then(
      () => setState({ running: false }),
      (thrown) => setState({ running: false, error: CallError.of(thrown) }),
    );
  };
  return { ...state, run };
}
