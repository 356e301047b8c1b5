// The contract between the console's server and its pages.
//
// Session. The printed URL is http://127.0.0.1:PORT/#token=TOKEN. The page posts the token to /api/session, removes it
// from the address, keeps the answer in localStorage and sends it with every other call as "Authorization: Bearer …".
// There is no cookie, because cookies are shared between ports. 401 means: open the printed URL again.
//
// Files. Every GET outside /api/ that names no built file gets index.html, so a view can have any path.
//
// Calls. GET takes its parameters in the query, POST as a JSON object with "Content-Type: application/json". Any status
// from 400 on carries a Failure. Any GET may answer 202 with Preparing: show it, and ask again at once.

/** A key or prefix, fit to show and to send back. A backslash is doubled; other bytes that are no plain text are \xNN. */
export type Key = string;
/** RFC 3339, in UTC. */
export type Time = string;
/** A member, cluster or lease, in hexadecimal. */
export type Id = string;
/** A revision or a Time. Without one, a route shows the present, or the end of a snapshot. */
export type Moment = number | Time;

export interface Failure {
  /** What went wrong and what to do, for people. */
  error: string;
  code:
    | "invalid" // 400
    | "session" // 401
    | "forbidden" // 403: a foreign host or origin, no --allow-writes, or the cluster denies it
    | "missing" // 404
    | "conflict" // 409: the key has changed, or an undo is refused
    | "gone" // 410: the moment is compacted, and no backup has it
    | "busy" // 429
    | "internal" // 500
    | "unsupported" // 501: this source cannot tell, such as the members of a snapshot
    | "unavailable"; // 503: the cluster or the store of backups does not answer
}

export interface Progress {
  /** Such as "Reading keys" or "Restoring revision 953 from the backups". */
  what: string;
  done: number;
  /** 0 if unknown. */
  total: number;
}

export interface Preparing {
  preparing: Progress;
}

/** The moment that an answer shows. */
export interface Shown {
  revision: number;
  /** Null if nothing tells it: etcd keeps no times. */
  time: Time | null;
  from: "cluster" | "snapshot" | "backup";
}

export interface About {
  version: string;
  source: "cluster" | "snapshot" | "demo";
  /** The endpoints, or the file's name. */
  name: string;
  /** Where the backups are; null without a store. */
  backups: string | null;
  writable: boolean;
  /** Whether --encryption-config was given. */
  decrypts: boolean;
  /** Ends in a slash. */
  kubernetesPrefix: Key;
}

// Cluster

export type Verdict = "healthy" | "degraded" | "unknown" | "critical";

export interface Member {
  id: Id | null;
  name: string;
  endpoint: string;
  learner: boolean;
  state: "healthy" | "unchecked" | "stalled" | "leaderless" | "unreachable" | "unstarted";
  error: string;
  // The rest is absent if it did not answer.
  server?: "binnacle" | "etcd" | "unknown";
  version?: string;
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

export interface Finding {
  /** "healthy" is a mere note. */
  verdict: Verdict;
  text: string;
  /** The commands that cure it. */
  cure: string[];
}

export interface Cluster {
  verdict: Verdict;
  /** Is it well, in one sentence. */
  sentence: string;
  /** Null for a snapshot. */
  status: Status | null;
  /** Only for a snapshot. */
  snapshot: { fileBytes: number; revision: number; compactRevision: number } | null;
  /** Worst first. */
  findings: Finding[];
  /** Of the fullest member; null if none answered. */
  space: { usedBytes: number; quotaBytes: number | null; bytesPerHour: number | null; fullAt: Time | null } | null;
  /** The mean time of each member's log syncs, by its id. */
  syncMillis: Record<Id, number>;
  /** What the autopilot did, newest first. */
  actions: { time: Time; member: string; action: string; reason: string }[];
  /** Null without a store. With an error, the rest may be null. */
  backup: { revision: number | null; time: Time | null; error: string | null } | null;
}

/** Columns for a chart, summed over the members: a point every two seconds, for fifteen minutes at most. */
export interface Series {
  /** Unix seconds. */
  time: number[];
  /** Requests a second. Null where no member answered. */
  reads: (number | null)[];
  writes: (number | null)[];
  failures: (number | null)[];
  /** Milliseconds. Null where nothing was measured. */
  requestP50: (number | null)[];
  requestP99: (number | null)[];
  syncP99: (number | null)[];
}

// Keys

export interface Child {
  /** A folder's ends in a slash. */
  key: Key;
  /** The part after the listed prefix. Empty for a key that equals the prefix. */
  name: Key;
  folder: boolean;
  /** The keys in a folder, or 1. Null while they are not counted yet. */
  keys: number | null;
  /** Of keys and values. Null while they are not counted yet. */
  bytes: number | null;
  /** Of the last change; only for a key. */
  revision?: number;
}

export interface Folder {
  shown: Shown;
  prefix: Key;
  keys: number | null;
  bytes: number | null;
  /** In key order. */
  children: Child[];
  /** Pass it as "from" for the next page; null after the last. */
  next: Key | null;
  /** Not null while counts and sizes are being read. The names are complete all the same. Ask again in a second. */
  counting: Progress | null;
}

/** A value, decoded. */
export interface Value {
  /** How it is stored, below any encryption. "encrypted" if that could not be opened. */
  format: "protobuf" | "json" | "cbor" | "text" | "binary" | "encrypted";
  /** How to read the text. */
  syntax: "yaml" | "json" | "text" | "hex";
  text: string;
  /** Whether secrets in the text are masked. Ask with reveal for them. */
  masked: boolean;
  /** Such as "k8s:enc:aescbc:v1:key1". */
  encryption: string | null;
  /** Why it is not shown better, and what to do. */
  note: string | null;
  object: { apiVersion: string; kind: string; namespace: string; name: string; uid: string } | null;
}

export interface Pair {
  shown: Shown;
  key: Key;
  createRevision: number;
  modRevision: number;
  version: number;
  lease: Id | null;
  /** Of the stored value. */
  bytes: number;
  value: Value;
  /** The exact stored text, if it may be edited: plain UTF-8 and no Kubernetes object. Writing needs About.writable. */
  editable: string | null;
}

/** The answer to a search is one of these a line. To cancel it, abort the request. */
export type SearchLine =
  | { type: "progress"; done: number; total: number }
  | { type: "match"; key: Key; revision: number; in: "key" | "value"; before: string; match: string; after: string }
  /** With "next", the limit of matches was reached: pass it as "from" for more. */
  | { type: "end"; shown: Shown; done: number; next: Key | null }
  | ({ type: "failure" } & Failure);

/** "terminating" is a put of a Kubernetes object that is marked for deletion. */
export type ChangeKind = "created" | "updated" | "terminating" | "deleted";

export interface Change {
  revision: number;
  time: Time | null;
  key: Key;
  kind: ChangeKind;
  /** Of key and value; 0 for a deletion. */
  bytes: number;
}

export interface Changes {
  /** The newest revision that was looked at. To follow the present, pass it as "after" a second later. */
  revision: number;
  /** Newest first. */
  changes: Change[];
  /** Whether older ones were left out for the limit. */
  more: boolean;
  /** Why the console does not follow the cluster just now. */
  stalled: string | null;
}

export interface Leases {
  shown: Shown;
  total: number;
  leases: {
    id: Id;
    /** Null in the past, if the lease has ended since. */
    grantedSeconds: number | null;
    /** Only in the present of a cluster. */
    remainingSeconds: number | null;
    keyCount: number;
    /** The first twenty. */
    keys: Key[];
  }[];
}

/** Users and roles have no history: a cluster shows those of the present, a backup those of its full snapshot. */
export interface Access {
  enabled: boolean;
  users: { name: string; roles: string[] }[];
  roles: {
    name: string;
    /** "end" is set only for a range; null there means no end. */
    permissions: {
      type: "read" | "write" | "readwrite";
      shape: "key" | "prefix" | "range";
      key: Key;
      end: Key | null;
    }[];
  }[];
}

// History

export interface Revision extends Change {
  /** The program that made the change, as the object names it. Unverified. */
  manager: string | null;
  /** The change in a few words, such as "spec.replicas: 2 → 3". May be empty. */
  summary: string;
}

export interface History {
  key: Key;
  /** Newest first. */
  revisions: Revision[];
  /** Pass it as "at" for older ones; null if there are none. */
  next: number | null;
  /** Whether older revisions existed, and are compacted. */
  compacted: boolean;
}

export interface Diff {
  key: Key;
  /** The key's mod revision on each side; null where it did not exist. */
  from: number | null;
  to: number | null;
  masked: boolean;
  /** Whether the values or their differences are too long to show in full. */
  truncated: boolean;
  /** Empty if the sides show the same. Lines count from 1. */
  hunks: { fromLine: number; toLine: number; lines: { op: " " | "-" | "+"; text: string }[] }[];
}

export interface Life {
  key: Key;
  uid: string;
  /** The nearest first. The key is null if the owner cannot be found. */
  owners: { kind: string; name: string; key: Key | null }[];
  /** Oldest first. */
  steps: {
    revision: number;
    time: Time | null;
    type: "created" | "scheduled" | "waiting" | "running" | "failed" | "ended" | "terminating" | "deleted" | "event";
    title: string;
    detail: string;
    warning: boolean;
    /** The pod's, or the event's. */
    key: Key;
  }[];
  /** Other pods that had this name. Pass the revision as "at". */
  others: { uid: string; revision: number }[];
}

// Time travel

export interface Burst {
  kind: ChangeKind;
  /** "wholeNamespace": Kubernetes was told to delete the namespace. */
  group: "all" | "prefix" | "namespace" | "wholeNamespace";
  /** The namespace or prefix. */
  name: Key;
  /** The moment before it is first - 1. */
  first: number;
  last: number;
  time: Time | null;
  count: number;
}

export interface Timeline {
  /** The oldest and the newest revision that can be shown. */
  first: number;
  last: number;
  /** In order. Revisions between two spans cannot be shown. */
  spans: { first: number; last: number; from: Shown["from"] }[];
  /** At most 240, of equal width, from first to last. "changes" is null where they were not read. */
  buckets: { first: number; last: number; time: Time | null; changes: number | null; deletions: number }[];
  bursts: Burst[];
  /** Not null while the history is being read. */
  reading: Progress | null;
  /** What is missing, and why. */
  notes: string[];
}

export interface Counts {
  added: number;
  changed: number;
  removed: number;
}

export interface Comparison extends Counts {
  from: Shown;
  to: Shown;
  /** For keys outside Kubernetes, the namespace is empty and the kind is the first part of the key. */
  groups: ({ namespace: string; kind: string } & Counts)[];
  /** Those of the chosen namespace and kind, or of all; the first 1,000. */
  keys: { key: Key; namespace: string; kind: string; change: keyof Counts }[];
  more: boolean;
}

// Undo

/** What putting back would write. Show a key's diff with /api/diff?from=liveRevision&to=shown.revision. */
export interface UndoPlan extends Counts {
  /** Null if there is nothing to write. Only the newest plans are kept, for ten minutes. */
  id: string | null;
  /** The moment that is put back. */
  shown: Shown;
  liveRevision: number;
  unchanged: number;
  /** Keys that did not exist then, and stay. */
  newerKept: number;
  /** The first 1,000. */
  keys: { key: Key; change: keyof Counts }[];
  warnings: string[];
  /** If not null, applying needs "force". */
  danger: string | null;
}

export interface UndoResult {
  written: number;
  skipped: number;
  /** The first 1,000 that were left alone, mostly because they changed after the plan. */
  skips: { key: Key; reason: string }[];
}

// What fills it

export interface Share {
  /** A prefix or key, a kind or a namespace. The rest beyond the largest 100 is one share with "rest". */
  name: Key;
  rest: boolean;
  /** Whether it can be opened: as "prefix" if by prefix, else as "kind" or "namespace". */
  folder: boolean;
  keys: number;
  liveBytes: number;
  /** Earlier values and deleted keys that the store still holds. */
  historyBytes: number;
}

export interface Usage {
  shown: Shown;
  keys: number;
  liveBytes: number;
  historyBytes: number;
  /** The revision from which history is counted. */
  historyFrom: number;
  /** Largest first. */
  shares: Share[];
  largest: { key: Key; bytes: number }[];
  /** "writes" since historyFrom; "version" since the key was created, or 0 if it is deleted. */
  rewritten: { key: Key; writes: number; bytes: number; version: number }[];
}

export interface Heat {
  /** At most 60, of equal width in time if all changes have times, else in revisions. */
  axis: "time" | "revision";
  columns: { first: number; last: number; time: Time | null }[];
  /** The busiest 24 prefixes, busiest first, and then the rest. */
  rows: { name: Key; rest: boolean; writes: number[] }[];
}

/** Binnacle's own counters, for each member that has them. */
export interface Load {
  members: {
    name: string;
    /** Why there are no counters: it is etcd, it does not answer, or the user is not root. */
    error: string | null;
    /** Null with an error. Each list has the worst twenty over the last seconds. */
    traffic: {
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
    } | null;
  }[];
}

interface At {
  at?: Moment;
}

/** For each route, what it takes and what it answers. */
export interface Routes {
  "POST /api/session": [{ token: string }, { session: string }];
  "GET /api/about": [Record<string, never>, About];
  /** Observed every few seconds while somebody asks. Always the present. */
  "GET /api/cluster": [Record<string, never>, Cluster];
  "GET /api/series": [Record<string, never>, Series];
  /** The limit is 200 unless given, and at most 1,000. */
  "GET /api/tree": [At & { prefix?: Key; from?: Key; limit?: number }, Folder];
  /** 404 if the key does not exist at that moment; its history may. */
  "GET /api/key": [At & { key: Key; reveal?: boolean; managedFields?: boolean; as?: "yaml" | "json" | "hex" }, Pair];
  /** Plain text, in any case. Secrets are not searched. At most 200 matches. */
  "GET /api/search": [At & { q: string; prefix?: Key; from?: Key; in?: "keys" | "all" }, SearchLine];
  /** Changes after a revision and up to the moment. kind=deleted finds deleted keys. The limit is as for the tree. */
  "GET /api/changes": [At & { after?: number; prefix?: Key; kind?: ChangeKind; limit?: number }, Changes];
  /** The first 500. */
  "GET /api/leases": [At, Leases];
  "GET /api/access": [At, Access];
  "GET /api/history": [At & { key: Key; limit?: number }, History];
  /** The key at two moments. For one revision's change, from is that revision - 1. */
  "GET /api/diff": [{ key: Key; from: Moment; to?: Moment; reveal?: boolean; managedFields?: boolean }, Diff];
  /** The pod that had this key at the moment, or last before it. */
  "GET /api/life": [At & { key: Key }, Life];
  "GET /api/timeline": [Record<string, never>, Timeline];
  /** Turns a time into a revision, and a revision into a time. */
  "GET /api/moment": [At, Shown];
  "GET /api/compare": [{ from: Moment; to?: Moment; namespace?: string; kind?: string }, Comparison];
  /**
   * Give one of key, prefix and namespace. Without a moment, a key or namespace returns as it was just before its last
   * deletion began. Writes nothing, so it needs no --allow-writes. May answer 202.
   */
  "POST /api/undo/plan": [At & { key?: Key; prefix?: Key; namespace?: string; deleteNewer?: boolean }, UndoPlan];
  "POST /api/undo/apply": [{ id: string; force?: boolean }, UndoResult];
  /** 409 unless the key still has this mod revision; 0 creates it. A lease stays. Refuses Kubernetes' keys. */
  "POST /api/put": [{ key: Key; value: string; modRevision: number }, { revision: number }];
  "POST /api/delete": [{ key: Key; modRevision: number }, { revision: number }];
  /** By kind or namespace, only Kubernetes' keys count. Prefix, kind and namespace narrow everything. */
  "GET /api/usage": [
    At & { by?: "prefix" | "kind" | "namespace"; prefix?: Key; kind?: string; namespace?: string },
    Usage,
  ];
  "GET /api/heat": [At & { prefix?: Key }, Heat];
  "GET /api/load": [Record<string, never>, Load];
}
