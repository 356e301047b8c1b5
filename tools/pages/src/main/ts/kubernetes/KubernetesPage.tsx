import type { Kind } from "../api/contract";
import { useApi } from "../api/useApi";
import { useAbout, useLive } from "../app/about";
import { changed, go, link, moment, param } from "../app/router";
import { ExportButton } from "../keys/Export";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Card } from "../ui/Card";
import { Empty } from "../ui/Empty";
import { Select } from "../ui/Form";
import { count } from "../ui/format";
import { intoView } from "../ui/intoView";
import { Notice } from "../ui/Notice";
import { Page } from "../ui/Page";
import { Scroller } from "../ui/Scroller";
import { Tabs } from "../ui/Tabs";
import { Objects } from "./Objects";

export function KubernetesPage() {
  const { source } = useAbout();
  const live = useLive();
  const namespace = param("namespace");
  const at = moment();
  const kinds = useApi("GET /api/kinds", { namespace, at }, { again: () => live && 5000 });
  const actions = (
    <>
      <Select
        label="Namespace"
        all="All namespaces"
        value={namespace}
        options={kinds.data?.namespaces ?? []}
        onChange={(one) => go(changed({ namespace: one, start: null }))}
      />
      {namespace && (
        <>
          <Button icon="history" href={link("/history", { namespace })}>
            Changes
          </Button>
          <ExportButton namespace={namespace} at={at} />
          {at !== undefined && source !== "snapshot" && (
            <Button icon="undo" href={link("/undo", { namespace })}>
              Put back
            </Button>
          )}
        </>
      )}
    </>
  );
  return (
    <Page title="Kubernetes" hint="Objects by namespace, kind and name" actions={actions} fills>
      {kinds.data?.more && <Notice>There are too many namespaces or kinds to list. Keys has them all.</Notice>}
      <Await for={kinds}>{(data) => <Panes kinds={data.kinds} />}</Await>
    </Page>
  );
}

const nameOf = ({ resource, group }: Kind) => (group ? `${resource}.${group}` : resource);

function Panes({ kinds }: { kinds: Kind[] }) {
  const chosen = kinds.find((kind) => nameOf(kind) === (param("kind") ?? "pods")) ?? kinds[0];
  if (!chosen) return <Empty icon="box" title="There are no objects here at this moment" />;
  const pods = nameOf(chosen) === "pods";
  const troubled = pods && param("troubled") !== undefined;
  const tab = (title: string, only: boolean) => ({
    title,
    href: changed({ troubled: only ? 1 : null, start: null }),
    current: only === troubled,
  });
  return (
    <div class="panes kinds">
      <section class="card" aria-label="Kinds">
        <Scroller label="List of kinds">
          <ul class="list">
            {kinds.map((kind) => (
              <li key={kind.prefix} ref={kind === chosen ? intoView : undefined}>
                <a
                  class="row"
                  href={changed({ kind: nameOf(kind), start: null })}
                  aria-current={kind === chosen}
                  title={nameOf(kind)}
                >
                  <span class="clipped">{kind.resource}</span>
                  <span class="actions muted">{count(kind.count)}</span>
                </a>
              </li>
            ))}
          </ul>
        </Scroller>
      </section>
      <Card
        title={nameOf(chosen)}
        actions={pods && <Tabs label="Which pods" tabs={[tab("All", false), tab("Not ready", true)]} />}
      >
        <Objects key={chosen.prefix} prefix={chosen.prefix} troubled={troubled} />
      </Card>
    </div>
  );
}
