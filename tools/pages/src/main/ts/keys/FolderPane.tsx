import type { Key } from "../api/contract";
import { useApi } from "../api/useApi";
import { link, moment } from "../app/router";
import { ChangeTable } from "../history/ChangeTable";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Crumbs } from "../ui/Crumbs";
import { bytes, count } from "../ui/format";
import { Working } from "../ui/Working";

export function FolderPane({ prefix, version }: { prefix: Key; version: number }) {
  const at = moment();
  const again = ({ counting }: { counting: unknown }) => counting !== null && 1000;
  const folder = useApi("GET /api/tree", { prefix, at, limit: 1 }, { version, again }).data;
  const changes = useApi("GET /api/changes", { prefix, at, limit: 50 }, { version });
  return (
    <>
      <header>
        <h2>{prefix ? <Crumbs name={prefix} href={(above) => link("/keys", { prefix: above })} /> : "All keys"}</h2>
        <div class="actions">
          <Button icon="history" href={link("/history", { prefix: prefix || null, kind: "deleted" })}>
            Deleted keys
          </Button>
          <Button icon="treemap" href={link("/space", { prefix: prefix || null })}>
            What fills it
          </Button>
        </div>
      </header>
      <dl class="facts">
        <dt>Keys</dt>
        <dd>{count(folder?.keys)}</dd>
        <dt>Size</dt>
        <dd>{bytes(folder?.bytes)}</dd>
      </dl>
      {folder?.counting && <Working progress={folder.counting} />}
      <Await for={changes}>
        {(data) => (
          <ChangeTable
            key={changes.loading}
            changes={data.changes}
            empty="The history that is kept has no change here."
          />
        )}
      </Await>
    </>
  );
}
