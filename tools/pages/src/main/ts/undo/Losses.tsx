import { useApi } from "../api/useApi";
import { useAbout } from "../app/about";
import { link } from "../app/router";
import { timeColumn } from "../history/ChangeTable";
import { Bursts } from "../time/Bursts";
import { isLoss, useTimeline } from "../time/timeline";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Card } from "../ui/Card";
import { KeyName } from "../ui/KeyName";
import { Notice } from "../ui/Notice";
import { Table } from "../ui/Table";
import { lostWith } from "./subject";

const KEYS_MAX = 12;

/** What was deleted lately, as a start for those who do not know the name or the moment. */
export function Losses() {
  const { kubernetesPrefix } = useAbout();
  const timeline = useTimeline();
  const deletions = useApi("GET /api/changes", { kind: "deleted", limit: 100 });
  return (
    <>
      <Card title="Large deletions">
        <Await for={timeline}>
          {({ bursts }) => <Bursts bursts={bursts.filter(isLoss)} empty="The known history has none." />}
        </Await>
        {timeline.data?.notes.map((note) => (
          <Notice key={note}>{note}</Notice>
        ))}
      </Card>
      <Card title="Latest deleted keys" actions={<a href={link("/history", { kind: "deleted" })}>See all</a>}>
        <Await for={deletions}>
          {({ changes }) => (
            <Table
              label="Latest deleted keys"
              rows={changes.filter((one) => one === changes.find(({ key }) => key === one.key)).slice(0, KEYS_MAX)}
              empty="The known history has none."
              columns={[
                { title: "Revision", cell: ({ revision }) => revision },
                ...timeColumn(changes),
                {
                  title: "Key",
                  look: "wide",
                  cell: ({ key, revision }) => <KeyName name={key} href={link("/history", { key, revision })} />,
                },
                {
                  title: "Actions",
                  look: "figure",
                  cell: ({ key }) => (
                    <Button icon="undo" href={link("/undo", { ...lostWith(key, kubernetesPrefix), at: null })}>
                      Undo
                    </Button>
                  ),
                },
              ]}
            />
          )}
        </Await>
      </Card>
    </>
  );
}
