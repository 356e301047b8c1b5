import type { ComponentChildren } from "preact";
import type { Counts, Key } from "../api/contract";
import type { Bulk } from "../api/routes";
import { changed, link, param } from "../app/router";
import { Button } from "../ui/Button";
import { plural } from "../ui/format";
import { intoView } from "../ui/intoView";
import { KeyName } from "../ui/KeyName";
import { Scroller } from "../ui/Scroller";
import { ChangeBadge } from "./ChangeTable";
import { DiffPane } from "./DiffPane";

interface Row {
  key: Key;
  change: keyof Counts;
  /** The revision of its second state, if that is not the same for all. */
  at?: number;
  /** Stands for the badge of the change. */
  badge?: ComponentChildren;
}

interface Props {
  keys: Row[];
  /** Whether further keys differ. */
  more: boolean;
  from: number;
  to: number;
  bulk?: Bulk;
  /** What stands before each key. */
  control?: (key: Key) => ComponentChildren;
  /** Buttons above the list. */
  children?: ComponentChildren;
}

/** Keys that differ between two revisions, and the diff of the chosen one. */
export function Differences({ keys, more, from, to, bulk, control, children }: Props) {
  const row = keys.find(({ key }) => key === param("diff")) ?? keys[0];
  if (row === undefined) return null;
  const chosen = row.key;
  return (
    <div class="panes boxed">
      <section class="card" aria-label="Keys that differ">
        <header>
          <h2>{more ? `The first ${plural(keys.length, "key")}` : plural(keys.length, "key")}</h2>
          <div class="actions">{children}</div>
        </header>
        <Scroller label="List of keys">
          <ul class="list">
            {keys.map(({ key, change, badge }) => (
              <li key={key} ref={key === chosen ? intoView : undefined}>
                {control?.(key)}
                <a class="row" href={changed({ diff: key })} aria-current={key === chosen}>
                  {badge ?? <ChangeBadge kind={change} />}
                  <KeyName name={key} />
                </a>
              </li>
            ))}
          </ul>
        </Scroller>
      </section>
      <DiffPane name={chosen} from={from} to={row.at ?? to} bulk={bulk} title={<KeyName name={chosen} />}>
        <Button icon="history" href={link("/history", { key: chosen, at: null })}>
          Revisions
        </Button>
      </DiffPane>
    </div>
  );
}
