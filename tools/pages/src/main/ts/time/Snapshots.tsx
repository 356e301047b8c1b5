import type { Timeline } from "../api/contract";
import { link } from "../app/router";
import { Button } from "../ui/Button";
import { bytes } from "../ui/format";
import { TableCard } from "../ui/Table";
import { When } from "../ui/When";

export function Snapshots({ snapshots }: Pick<Timeline, "snapshots">) {
  return (
    <TableCard
      title="Snapshots"
      hint="Before the last compaction, only their members' ids say that they are of this cluster"
      rows={snapshots.toReversed()}
      empty="There are none."
      columns={[
        { title: "File", look: "wide", cell: ({ name }) => <code>{name}</code> },
        { title: "Saved", cell: ({ time }) => <When time={null} about={time} /> },
        { title: "Revision", look: "figure", cell: ({ revision }) => revision },
        { title: "Size", look: "figure", cell: (one) => bytes(one.bytes) },
        {
          title: "Actions",
          look: "figure",
          cell: ({ revision: at }) => (
            <span class="row end">
              <Button href={link("/keys", { at })}>Browse</Button>
              <Button href={link("/time", { at })}>Compare with now</Button>
              <Button icon="undo" href={link("/undo", { at })}>
                Put back…
              </Button>
            </span>
          ),
        },
      ]}
    />
  );
}
