import { changed, choice, moment, param } from "../app/router";
import { Button } from "../ui/Button";
import { Empty } from "../ui/Empty";
import { count, plural } from "../ui/format";
import { KeyName } from "../ui/KeyName";
import { Notice } from "../ui/Notice";
import { Scroller } from "../ui/Scroller";
import { Tabs } from "../ui/Tabs";
import { Working } from "../ui/Working";
import { useSearch } from "./useSearch";

/** More context would push the match out of a narrow list. */
const BEFORE_MAX = 24;

export function Matches({ sought }: { sought: string }) {
  const scope = choice("in", ["keys"]);
  const found = useSearch({ q: sought, in: scope ?? "all", from: param("from"), at: moment() });
  const { matches, state, done, total, next, failure } = found;
  return (
    <>
      <div class="toolbar">
        <Tabs
          label="Where to search"
          tabs={[
            { title: "Keys and values", href: changed({ in: null, from: null }), current: !scope },
            { title: "Keys only", href: changed({ in: "keys", from: null }), current: scope === "keys" },
          ]}
        />
        <a href={changed({ q: null, in: null, from: null })}>Back to the tree</a>
      </div>
      {failure && <Notice tone="bad">{failure}</Notice>}
      {state === "running" ? (
        <Working progress={{ what: "Searching", done, total }}>
          <Button onClick={found.cancel}>Cancel</Button>
        </Working>
      ) : (
        <p class="working row muted" role="status">
          {state === "cancelled" && "Cancelled. "}
          {count(matches.length)} found in {plural(done, "key")}
        </p>
      )}
      <Scroller label="Matches">
        {state === "ended" && !failure && matches.length === 0 && (
          <Empty icon="search" title="Nothing matches">
            The search is for plain text, in any case. It leaves out secrets and deleted keys.
          </Empty>
        )}
        <ul class="list">
          {matches.map((match) => (
            <li key={match.key}>
              <a href={changed({ key: match.key, prefix: null })} aria-current={match.key === param("key")}>
                <KeyName name={match.key} />
                {match.in === "value" && (
                  <code class="muted clipped">
                    {match.before.length > BEFORE_MAX ? `…${match.before.slice(-BEFORE_MAX)}` : match.before}
                    <mark>{match.match}</mark>
                    {match.after}
                  </code>
                )}
              </a>
            </li>
          ))}
        </ul>
        {next !== null && (
          <p class="nothing">
            <Button href={changed({ from: next })}>Search on</Button>
          </p>
        )}
      </Scroller>
    </>
  );
}
