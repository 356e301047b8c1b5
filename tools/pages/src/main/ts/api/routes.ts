// The routes of the console's server.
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
import type { ChangeKind, Id, Key, Moment, Time } from "./contract";

/** Which of the differing keys an undo writes. */
export interface UndoChoice {
  /** None that exists. */
  onlyMissing?: boolean;
  /** Also those that exist, which a namespace and the undo of a deletion leave alone by default. */
  overwrite?: boolean;
  /** Also the objects that have another uid now. */
  replaceRecreated?: boolean;
  /** Also those that have a lease now. */
  withHeld?: boolean;
  /** Also those that had a lease only then. */
  withLeased?: boolean;
  /** Without waiting for kube-controller-manager to stop. */
  whileControllersRun?: boolean;
  /** One on each line, as are the kinds. */
  withoutKeys?: string;
  withoutKinds?: string;
}

/** One of: a prefix to delete, a prefix to copy to another, and the text of an exported file. */
export interface Bulk {
  remove?: Key;
  copy?: Key;
  to?: Key;
  import?: string;
}

interface ChangeFilter {
  after?: number;
  /** Leaves out what is known to be older than this time. */
  since?: string;
  prefix?: Key;
  kind?: ChangeKind;
  namespace?: string;
  resource?: string;
  /** Only counts Kubernetes' leases, events and changes of status. */
  fold?: boolean;
  /** Reads values for the summaries that are not known yet. */
  summaries?: boolean;
  /** One row for all that a revision deleted. */
  byRequest?: boolean;
  /** How many rows of the newest revision an earlier page has shown. */
  skip?: number;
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
  /** The start of each value on that page of the tree. */
  "GET /api/previews": [At & { prefix?: Key; from?: Key }, api.Previews];
  /** 404 if the key does not exist at that moment; its history may. */
  "GET /api/key": [
    At & { key: Key; reveal?: boolean; managedFields?: boolean; as?: "yaml" | "json" | "hex" | "base64" },
    api.Pair,
  ];
  /** Plain text, in any case. Secrets are not searched. At most 200 matches. */
  "GET /api/search": [At & { q: string; prefix?: Key; from?: Key; in?: "keys" | "all" }, api.SearchLine];
  /** Changes after a revision and up to the moment. kind=deleted finds deleted keys. The limit is as for the tree. */
  "GET /api/changes": [At & ChangeFilter & { limit?: number }, api.Changes];
  /** The one with this id, and the first others up to the limit, which is 500 at most. */
  "GET /api/leases": [At & { id?: Id; limit?: number }, api.Leases];
  "GET /api/access": [At, api.Access];
  "GET /api/history": [At & { key: Key; limit?: number }, api.History];
  "GET /api/authors": [{ key: Key; revision: number }, api.Authors];
  /** The key at two moments. For one revision's change, from is that revision - 1. At 0, no key exists. */
  "GET /api/diff": [{ key: Key; from: Moment; to?: Moment; reveal?: boolean; managedFields?: boolean }, api.Diff];
  /** The pod that had this key at the moment, or last before it. */
  "GET /api/life": [At & { key: Key }, api.Life];
  "GET /api/timeline": [{ since?: string }, api.Timeline];
  /** Turns a time into a revision, and a revision into a time. With after, finds the first moment known since. */
  "GET /api/moment": [At & { after?: Time }, api.Shown];
  "GET /api/compare": [
    { from: Moment; to?: Moment; namespace?: string; kind?: string; quick?: boolean; gone?: boolean },
    api.Comparison,
  ];
  /**
   * Give one of key, prefix and namespace, and either a moment or the revisions of a deletion, such as 12-15. With
   * neither, a key's or namespace's last deletion is undone, or the last one up to until. Instead, undo names an applied
   * plan or a list of revisions to reverse. That and a deletion need no key, and then mean all of theirs. Writes
   * nothing, so it needs no --allow-writes. May answer 202.
   */
  "POST /api/undo/plan": [
    At &
      UndoChoice & {
        key?: Key;
        prefix?: Key;
        namespace?: string;
        deletion?: string;
        undo?: string;
        until?: Moment;
        deleteNewer?: boolean;
      },
    api.UndoPlan,
  ];
  /** Fails with the code "stopped" if only some keys were written. The plan can be undone all the same. */
  "POST /api/undo/apply": [{ id: string; force?: boolean }, api.UndoResult];
  /** 409 unless the key still has this mod revision; 0 creates it. A lease stays. Refuses Kubernetes' keys. */
  "POST /api/put": [{ key: Key; value: string; modRevision: number }, api.Written];
  "POST /api/delete": [{ key: Key; modRevision: number }, api.Written];
  /** By kind or namespace, only Kubernetes' keys count. Prefix, kind and namespace narrow everything. */
  "GET /api/usage": [
    At & { by?: "prefix" | "kind" | "namespace"; prefix?: Key; kind?: string; namespace?: string },
    api.Usage,
  ];
  /** Plans as an undo does, and the same route applies it. */
  "POST /api/bulk/plan": [Bulk & UndoChoice, api.UndoPlan];
  "POST /api/bulk/diff": [Bulk & { key: Key; reveal?: boolean }, api.Diff];
  /** 409 unless the lease still has this number of keys. */
  "POST /api/revoke": [{ id: Id; keys: number }, api.Written];
  /** A namespace as YAML, or a prefix as JSON. */
  "GET /api/export": [At & { namespace?: string; prefix?: Key; reveal?: boolean }, api.Download];
  "GET /api/kinds": [At & { namespace?: string }, api.Kinds];
  /** The name is any part of one, in any case. Sorts by "key", "Namespace", "Name", "Age", "Size" or a column. */
  "GET /api/objects": [
    At & { prefix: Key; from?: Key; troubled?: boolean; name?: string; sort?: string; descending?: boolean },
    api.ObjectTable,
  ];
  "GET /api/heat": [At & { prefix?: Key }, api.Heat];
  "GET /api/load": [Record<string, never>, api.Load];
}
