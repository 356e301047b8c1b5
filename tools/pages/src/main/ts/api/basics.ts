// The types that contract.ts cannot take from the server's records.

/** A key or prefix, fit to show and to send back. A backslash is doubled; other bytes that are no plain text are \xNN. */
export type Key = string;
/** RFC 3339, in UTC. */
export type Time = string;
/** A member, cluster or lease, in hexadecimal. */
export type Id = string;
/** A revision or a Time. Without one, a route shows the present, or the end of a snapshot. */
export type Moment = number | Time;

export type Verdict = "healthy" | "unknown" | "degraded" | "critical";
/** "terminating" is a put of a Kubernetes object that is marked for deletion. */
export type ChangeKind = "created" | "updated" | "terminating" | "deleted";

export interface Member {
  id: Id | null;
  name: string;
  endpoint: string;
  learner: boolean;
  standby?: true;
  /** A standby has every write that was acknowledged this long ago. */
  lagMillis?: number | null;
  state: "healthy" | "unchecked" | "stalled" | "leaderless" | "unreachable" | "hidden" | "unstarted";
  error: string;
  // The rest is absent if it did not answer.
  server?: "binnacle" | "etcd" | "unknown";
  /** The version of etcd that it is, or stands in for. */
  version?: string;
  /** Binnacle's own release and commit. */
  release?: string;
  commit?: string;
  committedIndex?: number;
  appliedIndex?: number;
  lag?: number;
  fileBytes?: number;
  inUseBytes?: number;
  /** What counts against the quota. */
  chargedBytes?: number;
  quotaBytes?: number | null;
}

export interface Certificate {
  subject: string;
  notBefore: Time;
  notAfter: Time;
  state: "early" | "valid" | "expiring" | "expired";
  holders: string[];
}

/** What "binnacle status -w json" prints. */
export interface Status {
  verdict: Verdict;
  time: Time;
  clusterId: Id | null;
  leader: Id | null;
  voters: number | null;
  healthyVoters: number;
  /** How many more voters may fail. */
  tolerance: number | null;
  members: Member[];
  alarms: { type: string; member: Id | null }[];
  certificates: Certificate[];
}

/** A member's /debug/traffic. Each list has the worst twenty over the last seconds. */
export interface Traffic {
  seconds: number;
  clients: {
    address: string;
    user: string;
    agent: string;
    requests: number;
    failures: number;
    receivedBytes: number;
    sentBytes: number;
  }[];
  /** The address is the last caller's. */
  reads: { key: string; rangeEnd: string; address: string; requests: number; keys: number; sentBytes: number }[];
  /** Behind by revisions, because the client does not read, or because it catches up from the history. */
  watchers: { address: string; key: string; rangeEnd: string; behind: number; cause: "client" | "history" }[];
}
