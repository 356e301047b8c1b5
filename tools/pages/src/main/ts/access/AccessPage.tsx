import type { Role } from "../api/contract";
import { useApi } from "../api/useApi";
import { moment } from "../app/router";
import { Await } from "../ui/Await";
import { Badge } from "../ui/Badge";
import { Notice } from "../ui/Notice";
import { Page } from "../ui/Page";
import { TableCard } from "../ui/Table";

const RIGHTS = { read: "read", write: "write", readwrite: "read and write" };

export function AccessPage() {
  const at = moment();
  const access = useApi("GET /api/access", { at });
  return (
    <Page title="Users and roles" hint={at === undefined ? "Who may do what" : "They have no history of their own"}>
      <Await for={access}>
        {({ enabled, users, roles }) => (
          <>
            {enabled ? (
              <Notice tone="good">Authentication is on.</Notice>
            ) : (
              <Notice>
                Authentication is off, so every client may do everything. <code>etcdctl auth enable</code> turns it on.
              </Notice>
            )}
            <div class="columns">
              <TableCard
                title="Users"
                rows={users}
                empty="There are none. Add one with etcdctl user add."
                columns={[
                  { title: "User", cell: ({ name }) => <strong>{name}</strong> },
                  { title: "Roles", look: "wide", cell: (user) => user.roles.join(", ") || "none" },
                ]}
              />
              <TableCard
                title="Roles"
                rows={roles}
                empty="There are none. Add one with etcdctl role add."
                columns={[
                  { title: "Role", cell: ({ name }) => <strong>{name}</strong> },
                  { title: "Permissions", look: "wide", cell: (role) => <Permissions role={role} /> },
                ]}
              />
            </div>
          </>
        )}
      </Await>
    </Page>
  );
}

function Permissions({ role: { name, permissions } }: { role: Role }) {
  if (name === "root") return <Badge tone="warn">everything</Badge>;
  if (permissions.length === 0) return <>none</>;
  return (
    <ul class="stack">
      {permissions.map(({ type, shape, key, end }, index) => (
        <li key={index}>
          <Badge tone={type === "read" ? "plain" : "info"}>{RIGHTS[type]}</Badge> {shape}{" "}
          <span class="key">{key || "(all keys)"}</span>
          {shape === "range" && (end === null ? " and all after it" : [" up to ", <code key="end">{end}</code>])}
        </li>
      ))}
    </ul>
  );
}
