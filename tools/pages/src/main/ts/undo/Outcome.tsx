import type { UndoPlan, UndoResult } from "../api/contract";
import { link } from "../app/router";
import { Badge } from "../ui/Badge";
import { Button } from "../ui/Button";
import { Card } from "../ui/Card";
import { count, plural } from "../ui/format";
import { KeyName } from "../ui/KeyName";
import { Notice } from "../ui/Notice";
import { Table } from "../ui/Table";

export function Outcome({
  result: { written, skipped, skips },
  plan,
  verb,
}: {
  verb: string;
  result: UndoResult;
  plan: UndoPlan;
}) {
  const done = plan.keys.filter(({ key }) => !skips.some((skip) => skip.key === key));
  const rows = [
    ...skips.map(({ key, reason }) => ({ key, text: reason, done: false })),
    ...done.map(({ key, change }) => ({ key, text: change === "removed" ? "deleted" : "written", done: true })),
  ];
  const actions = (
    <>
      <a href={link("/history", { at: null })}>See the latest changes</a>
      {written > 0 && (
        <Button icon="undo" href={link("/undo", { undo: plan.id, at: null })}>
          Undo this
        </Button>
      )}
    </>
  );
  return (
    <Card title="Result" actions={actions}>
      <Notice tone={skipped > 0 ? "warn" : "good"}>
        {plan.removed === 0 ? verb : plan.added + plan.changed === 0 ? "Deleted" : `${verb} or deleted`}{" "}
        {plural(written, "key")}.{skipped > 0 && ` Left alone: ${count(skipped)}. Make a new plan for those.`}
      </Notice>
      <Table
        label="Result by key"
        rows={rows}
        empty="No key was written."
        columns={[
          {
            title: "Key",
            look: "wide",
            cell: ({ key }) => <KeyName name={key} href={link("/keys", { key, at: null })} />,
          },
          {
            title: "Result",
            cell: (row) => <Badge tone={row.done ? "good" : "warn"}>{row.text}</Badge>,
          },
        ]}
      />
    </Card>
  );
}
