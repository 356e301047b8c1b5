import type { Certificate, Cluster, Member } from "../api/contract";
import { Badge, type Tone } from "../ui/Badge";
import { Card } from "../ui/Card";
import { relative } from "../ui/format";
import { Table, TableCard } from "../ui/Table";
import { When } from "../ui/When";

const TONES: Record<Certificate["state"], Tone> = { valid: "good", expiring: "warn", early: "bad", expired: "bad" };

export function Actions({ actions, members }: { actions: Cluster["actions"]; members: Member[] }) {
  const allEtcd = members.length > 0 && members.every(({ server }) => server === "etcd");
  return (
    <Card title="Autopilot" hint="What the members did by themselves">
      <Table
        label="Actions of the autopilot"
        rows={actions}
        empty={allEtcd ? "etcd has no autopilot." : "No member reports an action since it started."}
        columns={[
          { title: "Time", cell: ({ time }) => <When time={time} /> },
          { title: "Member", cell: ({ member }) => member },
          { title: "Action", cell: ({ action }) => <Badge tone="info">{action}</Badge> },
          { title: "Reason", look: "wide", cell: ({ reason }) => reason },
        ]}
      />
    </Card>
  );
}

export function Certificates({ certificates }: { certificates: Certificate[] }) {
  return (
    <TableCard
      title="Certificates"
      rows={certificates}
      empty="None were seen. They appear when the members use TLS."
      columns={[
        { title: "Subject", look: "wide", cell: ({ subject }) => subject },
        {
          title: "Held by",
          look: "wide",
          cell: ({ holders }) => <span title={holders.join("\n")}>{holders.join(", ").replace(/\S*\//g, "")}</span>,
        },
        { title: "State", cell: ({ state }) => <Badge tone={TONES[state]}>{state}</Badge> },
        { title: "Ends", cell: ({ notAfter }) => <span title={notAfter}>{relative(notAfter)}</span> },
      ]}
    />
  );
}
