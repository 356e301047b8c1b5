import type { Kind } from "../api/contract";
import { link, param } from "../app/router";
import { count } from "../ui/format";
import { intoView } from "../ui/intoView";
import { nameOf, sectionsOf } from "./resources";

/** The kinds by section. The list is one stop for Tab, and the arrows move within it. */
export function Kinds({ kinds, chosen }: { kinds: Kind[]; chosen?: Kind }) {
  const sections = sectionsOf(kinds);
  const stop = chosen ?? sections[0]?.kinds[0];
  return (
    <nav class="card" aria-label="Kinds" onKeyDown={(event) => move(event, event.currentTarget)}>
      <div class="scroller">
        {sections.map((section) => (
          <div key={section.title}>
            <h2>{section.title}</h2>
            <ul class="list" aria-label={section.title}>
              {section.kinds.map((kind) => (
                <li key={kind.prefix} ref={kind === chosen ? intoView : undefined}>
                  <a
                    class="row"
                    href={link("/kubernetes", { namespace: param("namespace"), kind: nameOf(kind) })}
                    aria-current={kind === chosen}
                    tabIndex={kind === stop ? 0 : -1}
                    title={nameOf(kind)}
                  >
                    <span class="clipped">{kind.resource}</span>
                    <span class="actions muted">{count(kind.count)}</span>
                  </a>
                </li>
              ))}
            </ul>
          </div>
        ))}
      </div>
    </nav>
  );
}

function move(event: KeyboardEvent, list: HTMLElement): void {
  const links = [...list.querySelectorAll("a")];
  const at = links.indexOf(event.target as HTMLAnchorElement);
  const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: links.length - 1 }[event.key];
  if (to === undefined || event.altKey) return;
  event.preventDefault();
  links[to]?.focus();
}
