import type { Burst } from "../api/contract";
import { useAbout } from "../app/about";
import { link } from "../app/router";
import { ChangeBadge, timeColumn } from "../history/ChangeTable";
import { Button } from "../ui/Button";
import { Table } from "../ui/Table";
import { describe, isLoss, undoLink } from "./timeline";

export function Bursts({ bursts, empty }: { bursts: Burst[]; empty: string }) {
  const running = useAbout().source !== "snapshot";
  const rows = bursts.map((burst) => ({ ...burst, about: burst.time }));
  const actions = (burst: Burst) => {
    const undo = running && undoLink(burst);
    return (
      <span class="row end">
        {undo && (
          <Button icon="undo" href={undo}>
            Undo
          </Button>
        )}
        <Button href={link("/time", { at: burst.first - 1, to: burst.last })}>What changed</Button>
        <Button href={link("/keys", { at: burst.first - 1 })}>Just before</Button>
      </span>
    );
  };
  return (
    <Table
      label="Bursts"
      rows={rows.toSorted((one, other) => other.first - one.first)}
      empty={empty}
      columns={[
        { title: "Revisions", cell: ({ first, last }) => (first === last ? first : `${first}–${last}`) },
        ...timeColumn(rows),
        { title: "Change", cell: (burst) => <ChangeBadge kind={isLoss(burst) ? "deleted" : burst.kind} /> },
        { title: "What happened", look: "wide", cell: describe },
        { title: "Actions", look: "figure", cell: actions },
      ]}
    />
  );
}
