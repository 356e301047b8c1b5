import type { History, Revision } from "../api/contract";
import { useApi } from "../api/useApi";
import { Command } from "../ui/Button";
import { Notice } from "../ui/Notice";

/** A deletion begins with the first mark. Kubernetes would delete a marked object again. */
function startOfDeletion(all: Revision[], revision: number): Revision | undefined {
  const whole = all.find((one) => one.revision < revision && one.kind !== "terminating")?.revision ?? 0;
  return all.findLast((one) => one.revision > whole);
}

/** When a key was deleted, and where to find out by whom. */
export function Deleter({ history: { key, revisions, audit }, chosen }: { history: History; chosen: number }) {
  const kind = revisions.find(({ revision }) => revision === chosen)?.kind;
  const began = startOfDeletion(revisions, chosen);
  if (!began || (kind !== "deleted" && kind !== "terminating")) return null;
  const time = began.time ?? began.about;
  const exact = began !== revisions.at(-1) || !audit;
  return (
    <Notice>
      The deletion began {exact ? "in" : "in or before"} revision {began.revision}
      {time && `, at ${began.time ? "" : "about "}${time.slice(0, 19)}Z`}.
      <Author name={key} revision={began.revision} audit={audit} />
    </Notice>
  );
}

function Author({ name, revision, audit }: { name: History["key"]; revision: number; audit: History["audit"] }) {
  const { data, error, loading } = useApi("GET /api/authors", { key: name, revision });
  if (error) return <> {error.message}</>;
  if (!data || loading) return null;
  const { searched, records, unreadable } = data;
  return (
    <>
      {!searched && " The store does not record who asked for it."}
      {searched &&
        records.length === 0 &&
        " The members' audit logs lack it: they skip its user, have a gap, or do not cover that time. binnacle audit tells which."}
      {unreadable.map((sentence) => ` ${sentence}`)}
      {records.map((record) => (
        <span key={record}>
          {" "}
          The audit log says: <strong>{record}</strong>.
        </span>
      ))}
      {audit && (
        <>
          {searched
            ? " If it went through the API server, that one's audit log has the user:"
            : " Only the API server's audit log does, if it keeps one:"}
          <Command text={audit} />
        </>
      )}
    </>
  );
}
