// Generated from Contract.java, which documents the fields. To regenerate it, build the console and run:
//   bin/test -Dcontract.write=true contract.ContractTest
import type { Key, Status, Time, Traffic } from "./basics";

export type * from "./basics";

export type About = {
  version: string;
  source: "cluster" | "snapshot" | "demo";
  name: string;
  backups: string | null;
  writable: boolean;
  reveals: boolean;
  decrypts: boolean;
  kubernetesPrefix: Key;
  kubernetesPrefixes: Key[];
  visiblePrefix: Key;
};
export type Access = {
  enabled: boolean;
  users: User[];
  roles: Role[];
};
export type Action = {
  time: Time;
  member: string;
  action: string;
  reason: string;
};
export type Authors = {
  searched: boolean;
  records: string[];
  unreadable: string[];
};
export type Bucket = {
  first: number;
  last: number;
  time: Time | null;
  changes: number | null;
  deletions: number;
};
export type Burst = {
  kind: "created" | "updated" | "terminating" | "deleted";
  group: "all" | "kind" | "namespace" | "wholeNamespace";
  name: Key;
  first: number;
  last: number;
  time: Time | null;
  count: number;
  requests: number;
  partial: boolean;
};
export type Change = {
  revision: number;
  time: Time | null;
  key: Key;
  kind: "created" | "updated" | "terminating" | "deleted";
  bytes: number;
  between: Interval | null;
  about: Time | null;
};
export type Changes = {
  revision: number;
  changes: Revision[];
  more: boolean;
  unlisted: number;
  folded: number;
  pending: boolean;
  stalled: string | null;
};
export type Child = {
  key: Key;
  name: Key;
  folder: boolean;
  keys: number | null;
  bytes: number | null;
  revision?: number;
  time: Time | null;
};
export type Choices = {
  existing: number;
  recreated: number;
  held: number;
  leased: number;
  kinds: Record<string, number>;
  overwrites: boolean;
  racesControllers: boolean;
  omitted: number;
  omittedKeys: PlannedKey[];
};
export type Cluster = {
  verdict: "healthy" | "degraded" | "unknown" | "critical";
  sentence: string;
  status: Status | null;
  snapshot: SnapshotFile | null;
  findings: Finding[];
  space: Space | null;
  syncMillis: Record<string, number>;
  actions: Action[];
  events: ClusterEvent[];
  backup: LastBackup | null;
};
export type ClusterEvent = {
  from: Time;
  to: Time;
  text: string;
};
export type Column = {
  first: number;
  last: number;
  time: Time | null;
};
export type ComparedKey = {
  namespace: string;
  kind: string;
  key: Key;
  change: keyof Counts;
};
export type Comparison = {
  from: Shown;
  to: Shown;
  added: number;
  changed: number;
  removed: number;
  groups: Group[];
  keys: ComparedKey[];
  more: boolean;
};
export type Counts = {
  added: number;
  changed: number;
  removed: number;
};
export type Diff = {
  key: Key;
  from: number | null;
  to: number | null;
  masked: boolean;
  truncated: boolean;
  hunks: Hunk[];
};
export type Download = {
  shown: Shown;
  count: number;
  notes: Record<string, number>;
  withheld: Key[];
  failed: number;
  warnings: string[];
  text: string;
  named: Record<string, string[]>;
};
export type Exported = {
  shown: Shown;
  count: number;
  notes: Record<string, number>;
  withheld: Key[];
  failed: number;
  warnings: string[];
};
export type Failure = {
  error: string;
  code: "invalid" | "session" | "forbidden" | "missing" | "conflict" | "gone" | "busy" | "internal" | "unsupported" | "unavailable" | "stopped";
};
export type FileParts = {
  live: number;
  history: number;
  estimated: number;
  rest: number;
  free: number;
};
export type Finding = {
  verdict: "healthy" | "degraded" | "unknown" | "critical";
  text: string;
  cure: string[];
};
export type Folder = {
  shown: Shown;
  prefix: Key;
  keys: number | null;
  bytes: number | null;
  children: Child[];
  next: Key | null;
  counting: Progress | null;
};
export type Group = {
  namespace: string;
  kind: string;
  plain: boolean;
  added: number;
  changed: number;
  removed: number;
};
export type Heat = {
  axis: "time" | "revision";
  columns: Column[];
  rows: Row[];
};
export type History = {
  key: Key;
  revisions: Revision[];
  next: number | null;
  compacted: boolean;
  audit: string | null;
};
export type Hunk = {
  fromLine: number;
  toLine: number;
  lines: Line[];
};
export type Interval = {
  from: Time;
  to: Time;
};
export type Kind = {
  resource: Key;
  group: string;
  prefix: Key;
  count: number;
};
export type Kinds = {
  namespaces: Key[];
  kinds: Kind[];
  more: boolean;
};
export type LargeKey = {
  key: Key;
  bytes: number;
};
export type LastBackup = {
  revision: number | null;
  time: Time | null;
  error: string | null;
};
export type Lease = {
  id: string;
  grantedSeconds: number | null;
  remainingSeconds: number | null;
  keyCount: number;
  keys: Key[];
};
export type Leases = {
  shown: Shown;
  total: number;
  leases: Lease[];
};
export type Life = {
  key: Key;
  uid: string;
  owners: Owner[];
  steps: Step[];
  others: OtherPod[];
};
export type Line = {
  op: " " | "-" | "+";
  text: string;
};
export type Load = {
  members: MemberLoad[];
};
export type MemberLoad = {
  name: string;
  error: string | null;
  traffic: Traffic | null;
};
export type ObjectName = {
  apiVersion: string;
  kind: string;
  namespace: string;
  name: string;
  uid: string;
};
export type ObjectRow = {
  key: Key;
  namespace: Key;
  name: Key;
  cells: string[];
  trouble: string | null;
  created: Time | null;
  bytes: number;
};
export type ObjectTable = {
  shown: Shown;
  columns: string[];
  rows: ObjectRow[];
  next: Key | null;
  unsorted: Key | null;
  readBytes: number;
};
export type OtherPod = {
  uid: string;
  revision: number;
};
export type Owner = {
  kind: string;
  name: string;
  key: Key | null;
};
export type Pair = {
  shown: Shown;
  key: Key;
  createRevision: number;
  modRevision: number;
  version: number;
  lease: string | null;
  bytes: number;
  editable: string | null;
  value: Value;
};
export type Permission = {
  type: "read" | "write" | "readwrite";
  shape: "key" | "prefix" | "range";
  key: Key;
  end: Key | null;
};
export type PlannedKey = {
  key: Key;
  change: keyof Counts;
  at: number;
  omission: "recreated" | "unreadable" | "exists" | "present" | "otherDeletion" | "orphan" | "held" | "leased" | "declined" | null;
};
export type Preparing = {
  preparing: Progress;
};
export type Preview = {
  key: Key;
  text: string;
};
export type Previews = {
  previews: Preview[];
};
export type Progress = {
  what: string;
  done: number;
  total: number;
};
export type Request = {
  count: number;
  prefix: Key;
  keys: Key[];
};
export type Revision = {
  revision: number;
  time: Time | null;
  key: Key;
  kind: "created" | "updated" | "terminating" | "deleted";
  bytes: number;
  between: Interval | null;
  about: Time | null;
  manager: string | null;
  summary: string;
  request: Request | null;
};
export type RewrittenKey = {
  key: Key;
  writes: number;
  bytes: number;
  version: number;
};
export type Role = {
  name: string;
  permissions: Permission[];
};
export type Row = {
  name: Key;
  rest: boolean;
  writes: number[];
};
export type SavedSnapshot = {
  name: string;
  revision: number;
  time: Time;
  bytes: number;
};
export type SearchEnd = {
  type: "end";
  shown: Shown;
  done: number;
  next: Key | null;
};
export type SearchFailure = {
  type: "failure";
  error: string;
  code: "invalid" | "session" | "forbidden" | "missing" | "conflict" | "gone" | "busy" | "internal" | "unsupported" | "unavailable" | "stopped";
};
export type SearchLine = SearchEnd | SearchFailure | SearchMatch | SearchProgress;
export type SearchMatch = {
  type: "match";
  key: Key;
  revision: number;
  in: "key" | "value";
  before: string;
  match: string;
  after: string;
};
export type SearchProgress = {
  type: "progress";
  done: number;
  total: number;
};
export type Series = {
  time: number[];
  reads: (number | null)[];
  writes: (number | null)[];
  failures: (number | null)[];
  requestP50: (number | null)[];
  requestP99: (number | null)[];
  syncP99: (number | null)[];
};
export type Session = {
  session: string;
};
export type Share = {
  name: Key;
  rest: boolean;
  folder: boolean;
  keys: number;
  liveBytes: number;
  historyBytes: number;
};
export type Shown = {
  revision: number;
  time: Time | null;
  from: "cluster" | "snapshot" | "backup";
};
export type Size = {
  keys: number;
  liveBytes: number;
  historyBytes: number;
};
export type Skip = {
  key: Key;
  reason: string;
};
export type SnapshotFile = {
  fileBytes: number;
  revision: number;
  compactRevision: number;
};
export type Space = {
  usedBytes: number;
  quotaBytes: number | null;
  bytesPerHour: number | null;
  fullAt: Time | null;
};
export type Span = {
  first: number;
  last: number;
  from: "cluster" | "snapshot" | "backup";
};
export type Step = {
  revision: number;
  time: Time | null;
  estimated: boolean;
  type: "created" | "scheduled" | "waiting" | "running" | "failed" | "ended" | "terminating" | "deleted" | "event";
  title: string;
  detail: string;
  warning: boolean;
  key: Key;
};
export type Timeline = {
  first: number;
  last: number;
  spans: Span[];
  buckets: Bucket[];
  bursts: Burst[];
  snapshots: SavedSnapshot[];
  reading: Progress | null;
  notes: string[];
};
export type UndoPlan = {
  sentence: string;
  byKind: string;
  shown: Shown;
  liveRevision: number;
  added: number;
  changed: number;
  removed: number;
  unchanged: number;
  newerKept: number;
  shortfall: number;
  losses: string[];
  wholeDeletion: string | null;
  keys: PlannedKey[];
  choices: Choices;
  id: string | null;
  warnings: string[];
  danger: string | null;
  command: string | null;
};
export type UndoResult = {
  written: number;
  skipped: number;
  skips: Skip[];
};
export type Usage = {
  shown: Shown;
  keys: number;
  liveBytes: number;
  historyBytes: number;
  historyFrom: number;
  estimatedBytes: number;
  uncountedBytes: number;
  file: FileParts | null;
  shares: Share[];
  largest: LargeKey[];
  rewritten: RewrittenKey[];
};
export type User = {
  name: string;
  roles: string[];
};
export type Value = {
  format: "protobuf" | "json" | "cbor" | "text" | "binary" | "encrypted";
  syntax: "yaml" | "json" | "text" | "hex";
  text: string;
  masked: boolean;
  encryption: string | null;
  note: string | null;
  object: ObjectName | null;
};
export type Written = {
  revision: number;
};
