import type { UndoPlan, UndoResult } from "../api/contract";
import { link } from "../app/router";
import { Badge } from "../ui/Badge";
import { Card } from "../ui/Card";
import { count, plural } from "../ui/format";
import { KeyName } from "../ui/KeyName";
import { Notice } from "../ui/Notice";
import { Table } from "../ui/Table";

export function Outcome({ result: { written, skipped, skips }, keys }: { result: UndoResult; keys: UndoPlan["keys"] }) {
  const done = keys.filter(({ key }) => !skips.some((skip) => skip.key === key));
  const rows = [...skips, ...done.map(({ key }) => ({ key, reason: null }))];
  return (
    <Card title="Result" actions={<a href={link("/history", { at: null })}>See the latest changes</a>}>
      <Notice tone={skipped > 0 ? "warn" : "good"}>
        Put back {plural(written, "key")}.{skipped > 0 && ` Left alone: ${count(skipped)}. Make a new plan for those.`}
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
            cell: ({ reason }) => <Badge tone={reason ? "warn" : "good"}>{reason ?? "put back"}</Badge>,
          },
        ]}
      />
    </Card>
  );
}
