import { useState } from "preact/hooks";
import { call } from "../api/client";
import type { Lease } from "../api/contract";
import { useAction } from "../api/useAction";
import { useApi } from "../api/useApi";
import { useAbout, useLive } from "../app/about";
import { changed, link, moment, param } from "../app/router";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Card } from "../ui/Card";
import { Confirm } from "../ui/Dialog";
import { count, duration, plural } from "../ui/format";
import { KeyName } from "../ui/KeyName";
import { Meter } from "../ui/Meter";
import { Page } from "../ui/Page";
import { Table } from "../ui/Table";

const KEYS_UNFOLDED_MAX = 2;

/** Each lease costs the cluster a call, so a longer list is not kept up to date. */
const FOLLOWED_MAX = 25;

export function LeasesPage() {
  const live = useLive();
  const { writable } = useAbout();
  const [revoked, revoke] = useState<Lease>();
  const few = param("more") === undefined;
  const asked = { at: moment(), id: param("id"), limit: few ? FOLLOWED_MAX : undefined };
  const leases = useApi("GET /api/leases", asked, { again: () => live && few && 5000 });
  const chosen = (lease: Lease) => lease.id === param("id");
  return (
    <Page title="Leases" hint="A lease deletes its keys when it ends">
      <Await for={leases}>
        {({ total, leases: rows }) => (
          <Card
            actions={
              few ? (
                total > rows.length && <Button href={changed({ more: 1 })}>Show more</Button>
              ) : (
                <Button onClick={leases.retry}>Refresh</Button>
              )
            }
            title={plural(total, "lease")}
            hint={total > rows.length && `The first ${count(rows.length)}`}
          >
            <Table
              label="Leases"
              rows={rows.toSorted((one, other) => Number(chosen(other)) - Number(chosen(one)))}
              selected={chosen}
              empty="There are none. A client gets one with etcdctl lease grant."
              columns={[
                { title: "Lease", cell: ({ id }) => <code>{id}</code> },
                { title: "Granted for", look: "figure", cell: ({ grantedSeconds }) => duration(grantedSeconds) },
                { title: "Ends in", look: "figure", cell: (lease) => <Remaining lease={lease} /> },
                { title: "Keys", look: "wide", cell: (lease) => <Keys lease={lease} /> },
                writable &&
                  live && { title: "Actions", cell: (lease) => <Button onClick={() => revoke(lease)}>Revoke</Button> },
              ]}
            />
          </Card>
        )}
      </Await>
      {revoked && (
        <Revoke
          lease={revoked}
          onClose={() => {
            revoke(undefined);
            leases.retry();
          }}
        />
      )}
    </Page>
  );
}

function Revoke({ lease, onClose }: { lease: Lease; onClose: () => void }) {
  const action = useAction(() => call("POST /api/revoke", { id: lease.id, keys: lease.keyCount }).then(onClose));
  return (
    <Confirm
      title={`Revoke lease ${lease.id}?`}
      verb={`Revoke, and delete ${plural(lease.keyCount, "key")}`}
      look="danger"
      action={action}
      onClose={onClose}
    >
      <p>Its holder loses these keys, and any lock that they stand for:</p>
      <Keys lease={lease} />
    </Confirm>
  );
}

function Remaining({ lease: { remainingSeconds, grantedSeconds } }: { lease: Lease }) {
  return (
    <span class="row end">
      {duration(remainingSeconds)}
      {remainingSeconds !== null && <Meter part={remainingSeconds} whole={grantedSeconds ?? 0} />}
    </span>
  );
}

function Keys({ lease: { keys, keyCount } }: { lease: Lease }) {
  if (keyCount === 0) return <span class="muted">none</span>;
  const list = keys.map((key) => (
    <div key={key}>
      <KeyName name={key} href={link("/keys", { key })} />
    </div>
  ));
  if (keyCount <= KEYS_UNFOLDED_MAX) return <>{list}</>;
  return (
    <details>
      <summary>{plural(keyCount, "key")}</summary>
      {list}
      {keyCount > keys.length && <span class="muted">and {count(keyCount - keys.length)} more</span>}
    </details>
  );
}
