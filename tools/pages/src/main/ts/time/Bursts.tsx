import type { Burst, Timeline } from "../api/contract";
import { useAbout } from "../app/about";
import { link } from "../app/router";
import { ChangeBadge, timeColumn } from "../history/ChangeTable";
import { Button } from "../ui/Button";
import { Table } from "../ui/Table";
import { describe, isLoss, shownBy, undoLink } from "./timeline";

export function Bursts({ bursts, timeline }: { bursts: Burst[]; timeline: Timeline }) {
  const { source, kubernetesPrefix } = useAbout();
  const rows = bursts.map((burst) => ({ ...burst, about: burst.time }));
  const actions = (burst: Burst) => {
    const at = shownBy(timeline, burst.first - 1);
    const undo = source !== "snapshot" && undoLink(burst);
    return (
      <span class="row end">
        {undo && (
          <Button icon="undo" href={undo}>
            Undo
          </Button>
        )}
        <Button href={link("/time", { at, to: shownBy(timeline, burst.last) === burst.last ? burst.last : null })}>
          What changed
        </Button>
        <Button
          href={
            burst.group === "wholeNamespace"
              ? link("/kubernetes", { namespace: burst.name, at })
              : link("/keys", { at })
          }
        >
          Just before
        </Button>
      </span>
    );
  };
  return (
    <Table
      label="Bursts"
      rows={rows.toSorted((one, other) => other.first - one.first)}
      empty="Nothing stands out in the history that is known."
      columns={[
        { title: "Revisions", cell: ({ first, last }) => (first === last ? first : `${first}–${last}`) },
        timeColumn(rows),
        { title: "Change", cell: (burst) => <ChangeBadge kind={isLoss(burst) ? "deleted" : burst.kind} /> },
        {
          title: "What happened",
          look: "wide",
          cell: (burst) =>
            burst.group === "wholeNamespace" ? (
              <a
                href={link("/history", {
                  key: `${kubernetesPrefix}namespaces/${burst.name}`,
                  revision: burst.last,
                  at: null,
                })}
              >
                {describe(burst)}
              </a>
            ) : (
              describe(burst)
            ),
        },
        { title: "Actions", look: "figure", cell: actions },
      ]}
    />
  );
}
