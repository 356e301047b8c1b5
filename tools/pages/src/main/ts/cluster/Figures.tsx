import type { Cluster, Status } from "../api/contract";
import { link } from "../app/router";
import { useTimeline } from "../time/timeline";
import type { Tone } from "../ui/Badge";
import { bytes, count, percent, plural, relative, UNKNOWN } from "../ui/format";
import { Meter } from "../ui/Meter";
import { Stat } from "../ui/Stat";

/** The same bound as that of binnacle status. */
const QUOTA_SHARE_WARNED = 0.9;

export function fullness(used: number, quota: number): Tone {
  return used >= quota ? "bad" : used >= quota * QUOTA_SHARE_WARNED ? "warn" : "info";
}

export function Figures({ cluster: { status, snapshot, space, backup } }: { cluster: Cluster }) {
  return (
    <dl class="stats">
      {status && <Quorum status={status} />}
      {status && <Space space={space} />}
      {snapshot && (
        <>
          <Stat label="File" value={bytes(snapshot.fileBytes)}>
            <a href={link("/space")}>See what fills it</a>
          </Stat>
          <Stat label="Revision" value={snapshot.revision}>
            <a href={link("/keys")}>Browse its keys</a>
          </Stat>
          <Stat label="History" value={`from ${Math.max(1, snapshot.compactRevision)}`}>
            <a href={link("/time")}>Travel through it</a>
          </Stat>
        </>
      )}
      <Backup backup={backup} />
    </dl>
  );
}

function Quorum({ status: { verdict, tolerance, healthyVoters, voters } }: { status: Status }) {
  const lost = verdict === "critical" && voters !== null && healthyVoters <= voters / 2;
  return (
    <Stat
      label="Can lose"
      value={lost ? "No quorum" : tolerance === null ? UNKNOWN : plural(tolerance, "member")}
      tone={lost ? "bad" : undefined}
    >
      Voters serving: {healthyVoters} of {count(voters)}
    </Stat>
  );
}

function Space({ space }: Pick<Cluster, "space">) {
  if (!space) {
    return (
      <Stat label="Space" value={UNKNOWN}>
        No member answers
      </Stat>
    );
  }
  const { usedBytes, quotaBytes, bytesPerHour, fullAt } = space;
  const growth = bytesPerHour && bytesPerHour > 0 ? `Grows by ${bytes(bytesPerHour)} an hour` : "It does not grow";
  return (
    <>
      <Stat label="Space" value={bytes(usedBytes)}>
        {quotaBytes ? (
          <span class="row">
            <Meter part={usedBytes} whole={quotaBytes} tone={fullness(usedBytes, quotaBytes)} />
            {percent(usedBytes, quotaBytes)} of {bytes(quotaBytes)}
          </span>
        ) : (
          "The quota is not known"
        )}
      </Stat>
      <Stat
        label="Quota runs out"
        value={
          fullAt ? relative(fullAt) : bytesPerHour === null || bytesPerHour > 0 ? "Not known yet" : "Not at this rate"
        }
      >
        {bytesPerHour === null ? "The trend needs a few minutes" : growth}
      </Stat>
    </>
  );
}

function Backup({ backup }: Pick<Cluster, "backup">) {
  const saved = useTimeline().data?.snapshots.at(-1);
  if (!backup && saved)
    return (
      <Stat label="Newest snapshot" value={relative(saved.time)}>
        {saved.name}
      </Stat>
    );
  if (!backup) {
    return (
      <Stat label="Newest backup" value={UNKNOWN}>
        Add <code>--snapshot</code> or a store
      </Stat>
    );
  }
  const age = backup.time ? relative(backup.time) : "None";
  return (
    <Stat label="Newest backup" value={age} tone={backup.error ? "bad" : undefined}>
      {backup.error ?? (backup.revision !== null && `Up to revision ${backup.revision}`)}
    </Stat>
  );
}
