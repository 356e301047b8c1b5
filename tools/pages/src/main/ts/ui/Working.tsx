import type { ComponentChildren } from "preact";
import type { Progress } from "../api/contract";
import { count } from "./format";

/** The progress of long work on the server. */
export function Working({ progress, children }: { progress: Progress; children?: ComponentChildren }) {
  const { what, done, total } = progress;
  return (
    <div class="working row">
      <span>{what}</span>
      {total > 0 ? <progress aria-label={what} value={done} max={total} /> : <progress aria-label={what} />}
      {done > 0 && <span class="muted">{total > 0 ? `${count(done)} of ${count(total)}` : count(done)}</span>}
      {children}
    </div>
  );
}
