import { useState } from "preact/hooks";
import { call, type Takes } from "../api/client";
import type { UndoPlan, UndoResult } from "../api/contract";
import type { UndoChoice } from "../api/routes";
import { useAction } from "../api/useAction";
import { useApi } from "../api/useApi";
import { useAbout } from "../app/about";
import { changed, go } from "../app/router";
import { Differences } from "../history/Differences";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Card } from "../ui/Card";
import { Confirm } from "../ui/Dialog";
import { clock, count, plural, sentence } from "../ui/format";
import { Notice } from "../ui/Notice";
import { Choices, KeyChoice } from "./Choices";
import { Outcome } from "./Outcome";

type Subject = Takes<"POST /api/undo/plan">;

const sizeOf = (plan: UndoPlan) => plan.added + plan.changed + plan.removed;

function titleOf({ added, changed: overwritten, removed }: UndoPlan): string {
  const back = `Put back ${plural(added + overwritten, "key")}`;
  if (removed === 0) return back;
  return added + overwritten === 0 ? `Delete ${plural(removed, "key")}` : `${back} and delete ${count(removed)}`;
}

/** What putting back would write, and the button that does it. */
export function Plan({ subject }: { subject: Subject }) {
  const { writable } = useAbout();
  const [choice, setChoice] = useState<UndoChoice>({});
  const plan = useApi("POST /api/undo/plan", { ...subject, ...choice });
  const [confirming, setConfirming] = useState(false);
  const [result, setResult] = useState<UndoResult>();
  const { data } = plan;
  if (result && data) return <Outcome result={result} plan={data} />;
  const actions = data?.id && (
    <>
      <Button onClick={plan.retry}>Plan again</Button>
      <Button
        icon="undo"
        look={data.removed > 0 ? "danger" : "primary"}
        disabled={!writable || plan.loading}
        onClick={() => setConfirming(true)}
      >
        {titleOf(data)}
      </Button>
    </>
  );
  const hint =
    data && `Back to revision ${data.shown.revision}${data.shown.time ? ` of about ${clock(data.shown.time)}` : ""}`;
  return (
    <>
      <Card title="Plan" hint={hint} actions={actions}>
        <Await for={plan}>{(one) => <Summary plan={one} deleteNewer={subject.deleteNewer} />}</Await>
        {data && <Choices plan={data} choice={choice} onChange={setChoice} />}
        {data?.id && !writable && (
          <Notice>
            This console is read-only. To carry out the plan, start it with <code>--allow-writes</code>.
          </Notice>
        )}
      </Card>
      {data && (
        <Differences
          keys={[...data.keys, ...data.choices.omittedKeys].sort((one, other) => (one.key < other.key ? -1 : 1))}
          control={(key) => <KeyChoice name={key} plan={data} choice={choice} onChange={setChoice} />}
          more={sizeOf(data) > data.keys.length || data.choices.omitted > data.choices.omittedKeys.length}
          from={data.liveRevision}
          to={data.shown.revision}
        />
      )}
      {confirming && data?.id && (
        <Apply
          word={subject.prefix ?? subject.namespace ?? "delete"}
          plan={data}
          id={data.id}
          onDone={setResult}
          onClose={() => setConfirming(false)}
        />
      )}
    </>
  );
}

function Summary({ plan, deleteNewer }: { plan: UndoPlan; deleteNewer?: boolean }) {
  return (
    <>
      <dl class="facts">
        <dt>To add</dt>
        <dd>{count(plan.added)}</dd>
        <dt>To overwrite</dt>
        <dd>{count(plan.changed)}</dd>
        <dt>To delete</dt>
        <dd>{count(plan.removed)}</dd>
        <dt>Unchanged</dt>
        <dd>{count(plan.unchanged)}</dd>
        <dt>Newer, and kept</dt>
        <dd>{count(plan.newerKept)}</dd>
        <dt>Left out</dt>
        <dd>{count(plan.choices.omitted)}</dd>
      </dl>
      {(plan.newerKept > 0 || deleteNewer) && (
        <label class="toolbar">
          <input
            type="checkbox"
            checked={deleteNewer}
            onChange={() => go(changed({ deleteNewer: deleteNewer ? null : 1 }))}
          />
          Also delete the keys that did not exist then
        </label>
      )}
      {plan.id === null && plan.choices.omitted === 0 && (
        <Notice tone="good">There is nothing to put back. The cluster has what it had then.</Notice>
      )}
      {plan.danger && <Notice tone="bad">{sentence(plan.danger)}</Notice>}
      {plan.warnings.map((warning) => (
        <Notice key={warning} tone="warn">
          {sentence(warning)}
        </Notice>
      ))}
    </>
  );
}

interface ApplyProps {
  plan: UndoPlan;
  id: string;
  /** What must be typed if the plan deletes. */
  word: string;
  onDone: (result: UndoResult) => void;
  onClose: () => void;
}

function Apply({ plan, id, word, onDone, onClose }: ApplyProps) {
  const { name } = useAbout();
  const [force, setForce] = useState(false);
  const apply = useAction(async () => onDone(await call("POST /api/undo/apply", { id, force })));
  const look = plan.danger || plan.removed > 0 ? "danger" : "primary";
  return (
    <Confirm
      title={`${titleOf(plan)}?`}
      verb={plan.removed > 0 ? titleOf(plan) : "Put back"}
      look={look}
      action={apply}
      onClose={onClose}
    >
      <p>
        This adds {count(plan.added)}, overwrites {count(plan.changed)} and deletes {count(plan.removed)} in{" "}
        <strong>{name}</strong>. A key that has changed since the plan is left alone.
      </p>
      {plan.removed > 0 && (
        <label class="field">
          <span>
            To confirm the deletions, type <code>{word}</code>
          </span>
          <input
            required
            autocomplete="off"
            onInput={({ currentTarget: field }) => field.setCustomValidity(field.value === word ? "" : `Type ${word}`)}
          />
        </label>
      )}
      {plan.danger && (
        <>
          <Notice tone="bad">{sentence(plan.danger)}</Notice>
          <label class="row">
            <input type="checkbox" required checked={force} onChange={() => setForce(!force)} />
            Put it back all the same
          </label>
        </>
      )}
    </Confirm>
  );
}
