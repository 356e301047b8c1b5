// The routes of the console's server, and the types that contract.ts cannot take from the server's records.
//
// Session. The printed URL is http://127.0.0.1:PORT/#token=TOKEN. The page posts the token to /api/session, removes it
// from the address, keeps the answer in localStorage and sends it with every other call as "Authorization: Bearer …".
// There is no cookie, because cookies are shared between ports. 401 means: open the printed URL again.
//
// Files. Every GET outside /api/ that names no built file gets index.html, so a view can have any path.
//
// Calls. GET takes its parameters in the query, POST as a JSON object with "Content-Type: application/json". Any status
// from 400 on carries a Failure. Any GET may answer 202 with Preparing: show it, and ask again at once.

import type * as api from "./contract";

/** A key or prefix, fit to show and to send back. A backslash is doubled; other bytes that are no plain text are \xNN. */
export type Key = string;
/** RFC 3339, in UTC. */
export type Time = string;
/** A member, cluster or lease, in hexadecimal. */
export type Id = string;
/** A revision or a Time. Without one, a route shows the present, or the end of a snapshot. */
export type Moment = number | Time;

export type Verdict = api.Cluster["verdict"];
/** "terminating" is a put of a Kubernetes object that is marked for deletion. */
export type ChangeKind = api.Change["kind"];

export interface Member {
  id: Id | null;
  name: string;
  endpoint: string;
  learner: boolean;
  state: "healthy" | "unchecked" | "stalled" | "leaderless" | "unreachable" | "hidden" | "unstarted";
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

/** Which of the differing keys an undo writes. */
export interface UndoChoice {
  /** Also those that have a lease now. */
  withHeld?: boolean;
  /** Also those that had a lease only then. */
  withLeased?: boolean;
  /** One on each line, as are the kinds. */
  withoutKeys?: string;
  withoutKinds?: string;
}

interface At {
  at?: Moment;
}

/** For each route, what it takes and what it answers. */
export interface Routes {
  "POST /api/session": [{ token: string }, api.Session];
  "GET /api/about": [Record<string, never>, api.About];
  /** Observed every few seconds while somebody asks. Always the present. */
  "GET /api/cluster": [Record<string, never>, api.Cluster];
  "GET /api/series": [Record<string, never>, api.Series];
  /** The limit is 200 unless given, and at most 1,000. */
  "GET /api/tree": [At & { prefix?: Key; from?: Key; limit?: number }, api.Folder];
  /** 404 if the key does not exist at that moment; its history may. */
  "GET /api/key": [
    At & { key: Key; reveal?: boolean; managedFields?: boolean; as?: "yaml" | "json" | "hex" },
    api.Pair,
  ];
  /** Plain text, in any case. Secrets are not searched. At most 200 matches. */
  "GET /api/search": [At & { q: string; prefix?: Key; from?: Key; in?: "keys" | "all" }, api.SearchLine];
  /** Changes after a revision and up to the moment. kind=deleted finds deleted keys. The limit is as for the tree. */
  "GET /api/changes": [At & { after?: number; prefix?: Key; kind?: ChangeKind; limit?: number }, api.Changes];
  /** The one with this id, and the first others up to the limit, which is 500 at most. */
  "GET /api/leases": [At & { id?: Id; limit?: number }, api.Leases];
  "GET /api/access": [At, api.Access];
  "GET /api/history": [At & { key: Key; limit?: number }, api.History];
  /** The key at two moments. For one revision's change, from is that revision - 1. */
  "GET /api/diff": [{ key: Key; from: Moment; to?: Moment; reveal?: boolean; managedFields?: boolean }, api.Diff];
  /** The pod that had this key at the moment, or last before it. */
  "GET /api/life": [At & { key: Key }, api.Life];
  "GET /api/timeline": [Record<string, never>, api.Timeline];
  /** Turns a time into a revision, and a revision into a time. With after, finds the first moment known since. */
  "GET /api/moment": [At & { after?: Time }, api.Shown];
  "GET /api/compare": [{ from: Moment; to?: Moment; namespace?: string; kind?: string }, api.Comparison];
  /**
   * Give one of key, prefix and namespace. Without a moment, a key or namespace returns as it was just before its last
   * deletion began. Writes nothing, so it needs no --allow-writes. May answer 202. Instead, undo names a plan that
   * was applied, to reverse it.
   */
  "POST /api/undo/plan": [
    At & UndoChoice & { key?: Key; prefix?: Key; namespace?: string; undo?: string; deleteNewer?: boolean },
    api.UndoPlan,
  ];
  "POST /api/undo/apply": [{ id: string; force?: boolean }, api.UndoResult];
  /** 409 unless the key still has this mod revision; 0 creates it. A lease stays. Refuses Kubernetes' keys. */
  "POST /api/put": [{ key: Key; value: string; modRevision: number }, api.Written];
  "POST /api/delete": [{ key: Key; modRevision: number }, api.Written];
  /** By kind or namespace, only Kubernetes' keys count. Prefix, kind and namespace narrow everything. */
  "GET /api/usage": [
    At & { by?: "prefix" | "kind" | "namespace"; prefix?: Key; kind?: string; namespace?: string },
    api.Usage,
  ];
  "GET /api/heat": [At & { prefix?: Key }, api.Heat];
  "GET /api/load": [Record<string, never>, api.Load];
}
