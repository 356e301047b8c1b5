import { CallError } from "../api/client";
import type { Key, UndoPlan, UndoResult } from "../api/contract";
import { useAbout } from "../app/about";
import { go, link, param } from "../app/router";
import { Badge, type Tone } from "../ui/Badge";
import { Button } from "../ui/Button";
import { Card } from "../ui/Card";
import { count, plural, sentence } from "../ui/format";
import { KeyName } from "../ui/KeyName";
import { Notice } from "../ui/Notice";
import { Page } from "../ui/Page";
import { Table } from "../ui/Table";
import { OMISSIONS } from "./rows";

interface Applied {
  verb: string;
  /** An error if the write stopped half-way. */
  result: UndoResult | CallError;
  plan: UndoPlan;
}

let last: Applied | undefined;

/** Leaves the plan, which is used up, and returns to the present. */
export function showOutcome(applied: Applied): void {
  last = applied;
  go(link("/undo", { done: applied.plan.id, at: null }), "replace");
}

const focus = (element: HTMLElement | null) => element?.focus();

/** The result of the plan in the address. Once the page is loaded again, only its undo is left. */
export function Outcome() {
  const id = param("done");
  const applied = last?.plan.id === id ? last : undefined;
  const actions = (
    <>
      <a href={link("/history")} ref={focus}>
        See the latest changes
      </a>
      {(applied?.result instanceof CallError || applied?.result.written !== 0) && (
        <Button icon="undo" href={link("/undo", { undo: id })}>
          Undo this
        </Button>
      )}
    </>
  );
  return (
    <Page title="After the plan">
      <Card title="Result" actions={actions}>
        {applied ? <Result {...applied} /> : <Notice>The console's output says what this plan wrote.</Notice>}
      </Card>
    </Page>
  );
}

interface Row {
  key: Key;
  text: string;
  tone: Tone;
}

function Result({ result, plan, verb }: Applied) {
  const { kubernetesPrefix } = useAbout();
  if (result instanceof CallError)
    return <Notice tone="bad">{sentence(result.message)} Make a new plan for the rest, or undo this one.</Notice>;
  const { written, skipped, skips } = result;
  const { shortfall, losses } = plan;
  const partial = losses.length > 0 || plan.choices.omittedKeys.some(({ omission }) => omission === "declined");
  const done = plan.keys
    .filter(({ key }) => !skips.some((skip) => skip.key === key))
    .map(({ key, change }): Row => ({ key, text: change === "removed" ? "deleted" : "written", tone: "good" }));
  const omitted = plan.choices.omittedKeys.map(
    ({ key, omission }): Row => ({ key, text: `left out: ${OMISSIONS[omission ?? "declined"]}`, tone: "plain" }),
  );
  const planned = shortfall > 0 || partial ? [...omitted, ...done] : [...done, ...omitted];
  const isEvent = ({ key }: Row) => key.startsWith(`${kubernetesPrefix}events/`);
  const events = planned.every(isEvent) ? [] : planned.filter(isEvent);
  const rows = [
    ...skips.map(({ key, reason }): Row => ({ key, text: reason, tone: "warn" })),
    ...planned.filter((row) => events.length === 0 || !isEvent(row)),
  ];
  return (
    <>
      <Notice tone={skipped + shortfall > 0 || partial ? "warn" : "good"}>
        {plan.removed === 0 ? verb : plan.added + plan.changed === 0 ? "Deleted" : `${verb} or deleted`}{" "}
        {plural(written, "key")}.{skipped > 0 && ` Left alone: ${count(skipped)}. Make a new plan for those.`}
        {shortfall > 0 && ` The plan left out ${plural(shortfall, "key")}.`}
      </Notice>
      <Losses plan={plan} />
      <Rows label="Result by key" rows={rows} />
      {events.length > 0 && (
        <details class="folded">
          <summary>
            {plural(events.length, "Event")}
            {events.every(({ tone }) => tone === "plain") && " left out"}
          </summary>
          <Rows label="Events" rows={events} />
        </details>
      )}
    </>
  );
}

/** What stays lost after a plan. The rest of a request comes first, with the way to it. */
export function Losses({ plan: { losses, wholeDeletion } }: { plan: UndoPlan }) {
  return (
    <>
      {losses.map((loss, index) => (
        <Notice key={loss} tone="warn">
          {sentence(loss)}{" "}
          {index === 0 && wholeDeletion && (
            <a href={link("/undo", { deletion: wholeDeletion, at: null })}>Undo all of it</a>
          )}
        </Notice>
      ))}
    </>
  );
}

function Rows({ label, rows }: { label: string; rows: Row[] }) {
  return (
    <Table
      label={label}
      rows={rows}
      empty="No key was written."
      columns={[
        {
          title: "Key",
          look: "wide",
          cell: ({ key }) => <KeyName name={key} href={link("/keys", { key, at: null })} />,
        },
        { title: "Result", cell: ({ text, tone }) => <Badge tone={tone}>{text}</Badge> },
      ]}
    />
  );
}
