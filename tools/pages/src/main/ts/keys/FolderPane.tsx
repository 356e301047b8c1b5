import type { Child, Folder, Key } from "../api/contract";
import { SMALL_BYTES_MAX, useApi } from "../api/useApi";
import { useAbout, useLive } from "../app/about";
import { changed, go, link, moment, param } from "../app/router";
import { NameFilter, Objects } from "../kubernetes/Objects";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Crumbs } from "../ui/Crumbs";
import { Field, Form } from "../ui/Form";
import { age, bytes, count, plural, UNKNOWN } from "../ui/format";
import { Pager } from "../ui/Pager";
import { type Column, Table } from "../ui/Table";
import { Working } from "../ui/Working";
import { ExportButton } from "./Export";

export function FolderPane({ prefix, version }: { prefix: Key; version: number }) {
  const { writable, kubernetes, kubernetesPrefixes } = useAbout();
  const live = useLive();
  // The pages of a sorted table do not begin at keys.
  const from = param("sort") ? undefined : param("start");
  const again = ({ counting }: Folder) => counting !== null && 1000;
  const folder = useApi("GET /api/tree", { prefix, from, at: moment() }, { version, again });
  const children = folder.data?.children ?? [];
  const registries = kubernetes ? kubernetesPrefixes : [];
  const ofKubernetes = registries.some((registry) => prefix.startsWith(registry));
  const ofObjects =
    ofKubernetes && !registries.includes(prefix) && children.length > 0 && children.every((child) => !child.folder);
  if (!prefix && children[0]?.keys === folder.data?.keys && children.length === 1 && children[0]?.folder)
    return <FolderPane prefix={children[0].key} version={version} />;
  return (
    <>
      <header>
        <h2>{prefix ? <Crumbs name={prefix} href={(above) => link("/keys", { prefix: above })} /> : "All keys"}</h2>
        {folder.data?.keys != null && (
          <p class="muted">
            {plural(folder.data.keys, "key")}, {bytes(folder.data.bytes)}
          </p>
        )}
        <div class="actions">
          <Button icon="history" href={link("/history", { prefix: prefix || null })}>
            Changes
          </Button>
          <Button icon="treemap" href={link("/space", { prefix: prefix || null })}>
            What fills it
          </Button>
        </div>
      </header>
      <div class="toolbar">
        {ofObjects ? (
          <NameFilter />
        ) : (
          <Form
            label="Go to a name"
            onSubmit={(text) => go(changed({ start: text("start") && prefix + text("start") }))}
          >
            <Field
              name="start"
              type="search"
              label="Go to"
              placeholder="Go to a name…"
              value={from?.slice(prefix.length)}
            />
          </Form>
        )}
        {!ofKubernetes && (
          <div class="actions">
            <ExportButton prefix={prefix} at={moment()} />
            {writable && live && prefix && !registries.some((registry) => registry.startsWith(prefix)) && (
              <>
                <Button icon="copy" href={link("/keys", { copy: prefix })}>
                  Copy all
                </Button>
                <Button icon="trash" href={link("/keys", { remove: prefix })}>
                  Delete all
                </Button>
              </>
            )}
          </div>
        )}
      </div>
      {folder.data?.counting && <Working progress={folder.data.counting} />}
      {ofObjects ? <Objects prefix={prefix} /> : <Await for={folder}>{(data) => <Children folder={data} />}</Await>}
    </>
  );
}

/** The column with the start of each value, if there are values. The table does not wait for them. */
function useValues({ prefix, children }: Folder): Column<Child> | false {
  const live = useLive();
  const keys = children.filter(({ folder }) => !folder);
  const small = keys.reduce((sum, key) => sum + (key.bytes ?? 0), 0) <= SMALL_BYTES_MAX;
  const version = small ? keys.reduce((sum, key) => sum + (key.revision ?? 0), 0) : 0;
  const { data, loading } = useApi(
    "GET /api/previews",
    { prefix, from: param("start"), at: moment() },
    { version, again: () => live && !small && 60_000 },
  );
  const texts = new Map(data?.previews.map(({ key, text }) => [key, text]));
  const cell = ({ key, folder }: Child) =>
    !folder && (
      <span class="key muted" aria-busy={loading}>
        {!loading && (texts.get(key) ?? UNKNOWN)}
      </span>
    );
  return keys.length > 0 && { title: "Value", look: "cut", cell };
}

function Children({ folder }: { folder: Folder }) {
  const { children, next, shown } = folder;
  const now = useLive() ? new Date().toISOString() : shown.time;
  const values = useValues(folder);
  const counts: Column<Child> = { title: "Keys", look: "figure", cell: (child) => child.folder && count(child.keys) };
  const changes: Column<Child> = {
    title: "Changed",
    look: "figure",
    cell: ({ time, revision }) => (time && now ? `about ${age(time, now)} ago` : revision && `in revision ${revision}`),
  };
  return (
    <>
      <Table
        label="Content"
        rows={children}
        place={param("start") ?? ""}
        empty="There are no keys here."
        columns={[
          {
            title: "Name",
            look: "wide",
            cell: ({ key, name, folder }) => (
              <a class="key" href={link("/keys", folder ? { prefix: key } : { key })}>
                {name || key}
              </a>
            ),
          },
          children.some((child) => child.folder) && counts,
          { title: "Size", look: "figure", cell: (child) => bytes(child.bytes) },
          values && changes,
          values,
        ]}
      />
      <Pager next={next} />
    </>
  );
}
