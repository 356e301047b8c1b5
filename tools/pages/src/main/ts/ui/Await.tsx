import type { ComponentChildren } from "preact";
import type { CallError } from "../api/client";
import type { Asked } from "../api/useApi";
import { changed, moment } from "../app/router";
import { Button } from "./Button";
import { Empty } from "./Empty";
import { Notice } from "./Notice";
import { Working } from "./Working";

const TITLES: Record<CallError["code"], string> = {
  invalid: "This cannot be shown",
  session: "You are signed out",
  forbidden: "This is not allowed",
  missing: "Nothing was found",
  conflict: "This is refused",
  gone: "This moment is no longer kept",
  busy: "The console is busy",
  internal: "The console has failed",
  unsupported: "This source cannot tell",
  unavailable: "There is no answer",
  stopped: "The write stopped half-way",
  offline: "The console has stopped",
};

interface Props<T> {
  for: Asked<T>;
  /** What to show instead of the failure "missing". */
  missing?: ComponentChildren;
  children: (data: T) => ComponentChildren;
}

/** Shows an answer, or that it is coming, or why it is not. */
export function Await<T>({ for: { data, error, preparing, loading, retry }, missing, children }: Props<T>) {
  if (data === undefined && error) {
    return missing && error.code === "missing" ? missing : <Failed error={error} retry={retry} />;
  }
  return (
    <>
      {preparing && <Working progress={preparing} />}
      {error && <Notice tone="warn">This may be out of date. {error.message}</Notice>}
      {data === undefined ? (
        !preparing && <Skeleton />
      ) : (
        <div class="answer" aria-busy={loading}>
          {children(data)}
        </div>
      )}
    </>
  );
}

function Failed({ error, retry }: { error: CallError; retry: () => void }) {
  const calm = error.code === "unsupported" || error.code === "missing";
  const ofMoment = (error.code === "gone" || error.code === "invalid") && moment() !== undefined;
  return (
    <div class="failure" role={calm ? "status" : "alert"}>
      <Empty icon={calm ? "info" : "warning"} title={TITLES[error.code]}>
        {error.message}
      </Empty>
      {ofMoment && <Button href={changed({ at: null })}>Show the present</Button>}
      {(error.passing || error.code === "internal") && <Button onClick={retry}>Try again</Button>}
    </div>
  );
}

function Skeleton() {
  return (
    <div class="skeleton" role="status" aria-label="Loading" aria-busy="true">
      <i />
      <i />
      <i />
    </div>
  );
}
