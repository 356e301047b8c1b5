import type { Group, SavedSnapshot, Timeline } from "../api/contract";
import { useApi } from "../api/useApi";
import { link } from "../app/router";
import { ExportButton } from "../keys/Export";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Card } from "../ui/Card";
import { foldersOf } from "../ui/Crumbs";
import { bytes, plural } from "../ui/format";
import { Table } from "../ui/Table";
import { When } from "../ui/When";

export function Snapshots({ snapshots }: Pick<Timeline, "snapshots">) {
  return (
    <Card
      title="Snapshots"
      hint="Before the last compaction, only their members' ids say that they are of this cluster"
    >
      <Table
        label="Snapshots"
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
    </Card>
  );
}

/** The namespaces and plain keys that a snapshot has and the cluster lacks. Their deletion may be long compacted. */
export function Gone({ snapshot: { name, revision: at } }: { snapshot: SavedSnapshot }) {
  const comparison = useApi("GET /api/compare", { from: at, quick: true });
  const subject = ({ namespace, kind }: Group) =>
    namespace ? { namespace } : foldersOf(kind).includes(kind) ? { prefix: kind, onlyMissing: 1 } : { key: kind };
  return (
    <Card title={`Gone since ${name}`}>
      <Await for={comparison}>
        {({ groups }) => (
          <div class="short">
            <Table
              label="Gone"
              rows={groups.filter(({ plain, kind, removed }) => removed > 0 && (plain || kind === "namespaces"))}
              empty={<a href={link("/time", { at })}>See what differs</a>}
              columns={[
                {
                  title: "What",
                  look: "wide",
                  cell: ({ namespace, kind, removed }) =>
                    namespace ? `Namespace ${namespace}` : `${kind} (${plural(removed, "key")})`,
                },
                {
                  title: "Actions",
                  look: "figure",
                  cell: (group) => (
                    <span class="row end">
                      <Button icon="undo" href={link("/undo", { ...subject(group), at })}>
                        Undo
                      </Button>
                      <ExportButton
                        {...(group.plain ? { prefix: group.kind } : { namespace: group.namespace })}
                        at={at}
                      />
                    </span>
                  ),
                },
              ]}
            />
          </div>
        )}
      </Await>
    </Card>
  );
}
