import { useState } from "preact/hooks";
import { CallError, call, type Takes } from "../api/client";
import type { Shown, UndoPlan } from "../api/contract";
import type { Bulk, UndoChoice } from "../api/routes";
import { useAction } from "../api/useAction";
import { useApi } from "../api/useApi";
import { useAbout } from "../app/about";
import { changed, go, link } from "../app/router";
import { Differences } from "../history/Differences";
import { ExportButton } from "../keys/Export";
import { ORIGINS } from "../time/timeline";
import { Await } from "../ui/Await";
import { Button, Command } from "../ui/Button";
import { Card } from "../ui/Card";
import { Confirm } from "../ui/Dialog";
import { Checkbox } from "../ui/Form";
import { clock, count, plural, sentence } from "../ui/format";
import { Notice } from "../ui/Notice";
import { Choices, KeyChoice } from "./Choices";
import { Losses, showOutcome } from "./Outcome";
import { rowsOf } from "./rows";

type Subject = Takes<"POST /api/undo/plan">;

const sizeOf = (plan: UndoPlan) => plan.added + plan.changed + plan.removed;

const lookOf = (plan: UndoPlan) => (plan.danger || plan.changed + plan.removed > 0 ? "danger" : "primary");

function titleOf({ added, changed: overwritten, removed }: UndoPlan, verb: string): string {
  const back = `${verb} ${plural(added + overwritten, "key")}`;
  if (removed === 0) return back;
  return added + overwritten === 0 ? `Delete ${plural(removed, "key")}` : `${back} and delete ${count(removed)}`;
}

/** What an undo or another write of many keys would do, and the button that does it. */
export function Plan({ subject = {}, bulk }: { subject?: Subject; bulk?: Bulk }) {
  const { writable } = useAbout();
  const [choice, setChoice] = useState<UndoChoice>({ onlyMissing: subject.onlyMissing });
  const plan = useApi(bulk ? "POST /api/bulk/plan" : "POST /api/undo/plan", { ...subject, ...bulk, ...choice });
  // The plan as it was when its button was pressed. A later answer must not take its place.
  const [chosen, setChosen] = useState<UndoPlan>();
  const { data } = plan;
  const verb = bulk ? "Write" : "Put back";
  const actions = data?.id && (
    <>
      {subject.namespace && <ExportButton namespace={subject.namespace} at={data.shown.revision} />}
      <Button onClick={plan.retry}>Plan again</Button>
      <Button
        icon={data.removed === sizeOf(data) ? "trash" : bulk ? "edit" : "undo"}
        look={lookOf(data)}
        disabled={!writable || plan.loading}
        onClick={() => setChosen(data)}
      >
        {titleOf(data, verb)}
      </Button>
    </>
  );

  return (
    <>
      <Card title="Plan" hint={data && !bulk && origin(data.shown)} actions={actions}>
        <Await for={plan}>{(one) => <Summary plan={one} subject={subject} />}</Await>
        {data && <Choices plan={data} choice={choice} onChange={setChoice} />}
        {data?.id && !writable && (
          <Notice>
            This console is read-only. To carry out the plan, start it with <code>--allow-writes</code>
            {data.command ? (
              <>
                , or run:
                <Command text={data.command} />
              </>
            ) : (
              "."
            )}
          </Notice>
        )}
      </Card>
      {data && (
        <Differences
          keys={rowsOf(data, bulk ? "add" : "bring back")}
          control={(key) => <KeyChoice name={key} plan={data} choice={choice} onChange={setChoice} />}
          more={sizeOf(data) > data.keys.length || data.choices.omitted > data.choices.omittedKeys.length}
          bulk={bulk}
          from={data.liveRevision}
          to={data.shown.revision}
        />
      )}
      {chosen?.id && (
        <Apply
          verb={verb}
          word={bulk?.remove ?? subject.prefix ?? subject.namespace ?? "delete"}
          plan={chosen}
          id={chosen.id}
          done={bulk ? "Wrote" : verb}
          onClose={() => setChosen(undefined)}
        />
      )}
    </>
  );
}

function origin({ revision, time, from }: Shown): string {
  return `Values of revision ${revision}${time ? ` of about ${clock(time)}` : ""}${ORIGINS[from]}`;
}

function Summary({ plan, subject }: { plan: UndoPlan; subject: Subject }) {
  const { key, prefix, namespace, deleteNewer } = subject;
  const others = plan.choices.omittedKeys.some(({ omission }) => omission === "otherDeletion");
  return (
    <>
      <p class="plan-sentence">
        <strong>{plan.sentence}</strong>{" "}
        {plan.unchanged + plan.newerKept > 0 && (
          <span class="muted">It does not touch {plural(plan.unchanged + plan.newerKept, "other key")}.</span>
        )}
      </p>
      {plan.byKind && <p class="plan-sentence muted">{plan.byKind}</p>}
      {plan.id === null && plan.choices.omitted + plan.shortfall + plan.losses.length === 0 && (
        <Notice tone="good">There is nothing to write. The cluster has these values already.</Notice>
      )}
      {plan.danger && <Notice tone="bad">{sentence(plan.danger)}</Notice>}
      <Losses plan={plan} />
      {plan.warnings.map((warning) => (
        <Notice key={warning} tone="warn">
          {sentence(warning)}
        </Notice>
      ))}
      {others && (
        <Notice>
          Keys that were deleted at another time stay deleted. To get those too,{" "}
          <a href={link("/undo", { key, prefix, namespace, onlyMissing: 1, at: plan.shown.revision })}>
            go back to that moment
          </a>
          .
        </Notice>
      )}
      {deleteNewer !== undefined && (plan.newerKept > 0 || deleteNewer) && (
        <Checkbox look="toolbar" checked={deleteNewer} onChange={(on) => go(changed({ deleteNewer: on ? 1 : null }))}>
          Also delete the keys that did not exist then
        </Checkbox>
      )}
    </>
  );
}

interface ApplyProps {
  plan: UndoPlan;
  id: string;
  /** What must be typed if the plan deletes. */
  word: string;
  verb: string;
  /** The verb in the past tense. */
  done: string;
  onClose: () => void;
}

function Apply({ plan, id, word, verb, done, onClose }: ApplyProps) {
  const { name } = useAbout();
  const [force, setForce] = useState(false);
  const apply = useAction(async () => {
    const result = await call("POST /api/undo/apply", { id, force }).catch((thrown) => {
      if (thrown instanceof CallError && thrown.code === "stopped") return thrown;
      throw thrown;
    });
    showOutcome({ result, plan, verb: done });
  });
  return (
    <Confirm
      title={`${titleOf(plan, verb)}?`}
      verb={plan.removed > 0 ? titleOf(plan, verb) : verb}
      look={lookOf(plan)}
      action={apply}
      onClose={onClose}
    >
      <p>
        {plan.sentence} The cluster is <strong>{name}</strong>. A key that has changed since the plan is left alone.{" "}
      </p>
      {plan.choices.racesControllers && apply.running && (
        <Notice>
          To see that kube-controller-manager has stopped takes about 15 seconds. Closing this does not cancel the
          write.
        </Notice>
      )}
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
          <Checkbox required checked={force} onChange={setForce}>
            Put it back all the same
          </Checkbox>
        </>
      )}
    </Confirm>
  );
}
