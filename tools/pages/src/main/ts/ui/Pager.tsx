import type { Key } from "../api/contract";
import { changed, param } from "../app/router";
import { Button } from "./Button";

/** Leads through a list whose page begins at the address's "start". */
export function Pager({ next }: { next: Key | null }) {
  if (next === null && !param("start")) return null;
  return (
    <div class="toolbar pager">
      {param("start") && <Button href={changed({ start: null })}>First page</Button>}
      {next !== null && <Button href={changed({ start: next })}>Next page</Button>}
    </div>
  );
}
