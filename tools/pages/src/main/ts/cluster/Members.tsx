import type { Cluster, Member, Status } from "../api/contract";
import { Badge, type Tone } from "../ui/Badge";
import { Card } from "../ui/Card";
import { bytes, count, millis, UNKNOWN } from "../ui/format";
import { Meter } from "../ui/Meter";
import { Notice } from "../ui/Notice";
import { Table } from "../ui/Table";
import { fullness } from "./Figures";

const TONES: Record<Member["state"], Tone> = {
  healthy: "good",
  unchecked: "plain",
  hidden: "plain",
  unstarted: "warn",
  stalled: "bad",
  leaderless: "bad",
  unreachable: "bad",
};

export function Members({ status, syncMillis }: { status: Status; syncMillis: Cluster["syncMillis"] }) {
  const role = ({ id, learner, standby }: Member) => {
    if (learner) return standby ? "standby" : "learner";
    return id !== null && id === status.leader ? <Badge tone="info">leader</Badge> : "voter";
  };
  const behind = ({ lag, standby, lagMillis }: Member) => {
    if (!standby) return count(lag);
    return typeof lagMillis === "number" ? `≤ ${count(Math.ceil(lagMillis / 1000))} s` : UNKNOWN;
  };
  const state = (member: Member) => (
    <span class="row">
      <Badge tone={TONES[member.state]}>{member.state === "hidden" ? "not reachable from here" : member.state}</Badge>
      {status.alarms
        .filter((alarm) => alarm.member === member.id)
        .map(({ type }) => (
          <Badge key={type} tone="bad">
            {type}
          </Badge>
        ))}
    </span>
  );
  return (
    <Card title="Members">
      <Table
        label="Members"
        rows={status.members}
        empty="No member answers. Check --endpoints and the certificates."
        columns={[
          { title: "Member", cell: ({ name, id }) => <strong title={id ?? ""}>{name || (id ?? UNKNOWN)}</strong> },
          { title: "Role", cell: role },
          { title: "State", cell: state },
          { title: "Endpoint", cell: ({ endpoint }) => <code>{endpoint}</code> },
          { title: "Version", cell: (member) => <Program member={member} /> },
          { title: "Lag", look: "figure", cell: behind },
          { title: "Mean disk sync", look: "figure", cell: ({ id }) => millis(syncMillis[id ?? ""]) },
          { title: "Space", look: "figure", cell: (member) => <Used member={member} /> },
        ]}
      />
      {status.members
        .filter(({ error, state }) => error && state !== "hidden")
        .map(({ name, id, endpoint, error }) => (
          <Notice key={id ?? endpoint} tone="warn">
            <strong>{name || (id ?? endpoint)}</strong>: {error}
          </Notice>
        ))}
    </Card>
  );
}

function Program({ member: { server, version, release, commit } }: { member: Member }) {
  if (!release) return <>{(server === "etcd" ? "etcd " : "") + (version || UNKNOWN)}</>;
  return <span title={`Commit ${commit}, compatible with etcd ${version}`}>Binnacle {release}</span>;
}

function Used({ member: { chargedBytes, quotaBytes, fileBytes } }: { member: Member }) {
  if (chargedBytes === undefined || !quotaBytes) return <>{bytes(chargedBytes)}</>;
  return (
    <span class="row end" title={`The file has ${bytes(fileBytes)}, and the quota is ${bytes(quotaBytes)}`}>
      {bytes(chargedBytes)}
      <Meter part={chargedBytes} whole={quotaBytes} tone={fullness(chargedBytes, quotaBytes)} />
    </span>
  );
}
