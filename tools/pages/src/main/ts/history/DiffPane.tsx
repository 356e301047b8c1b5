import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { Key, Moment } from "../api/contract";
import type { Bulk } from "../api/routes";
import { useApi } from "../api/useApi";
import { useAbout } from "../app/about";
import { ManagedFieldsButton, RevealButton, showsManagedFields } from "../keys/Toggles";
import { Await } from "../ui/Await";
import { DiffLines } from "./DiffLines";

interface Props {
  name: Key;
  from: Moment;
  to?: Moment;
  /** Shows what this would write instead. */
  bulk?: Bulk;
  title: ComponentChildren;
  /** Further buttons. */
  children?: ComponentChildren;
}

/** How a key differs between two moments. */
export function DiffPane({ name, from, to, bulk, title, children }: Props) {
  const { kubernetes, kubernetesPrefixes } = useAbout();
  // Secrets are revealed for one diff, and masked again in the next.
  const subject = `${from} ${to} ${name}`;
  const [revealedFor, setRevealedFor] = useState<string>();
  const reveal = revealedFor === subject;
  const diff = useApi(bulk ? "POST /api/bulk/diff" : "GET /api/diff", {
    key: name,
    reveal,
    ...(bulk ?? { from, to, managedFields: showsManagedFields() }),
  });
  return (
    <section class="card" aria-label="Difference">
      <header>
        <h2>{title}</h2>
        <div class="actions">
          {(diff.data?.masked || reveal) && (
            <RevealButton revealed={reveal} onChange={(on) => setRevealedFor(on ? subject : undefined)} />
          )}
          {kubernetes && kubernetesPrefixes.some((prefix) => name.startsWith(prefix)) && <ManagedFieldsButton />}
          {children}
        </div>
      </header>
      <Await for={diff}>{(data) => <DiffLines diff={data} />}</Await>
    </section>
  );
}
