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
import { Notice } from "../ui/Notice";
import { Page } from "../ui/Page";
import { Tabs } from "../ui/Tabs";
import { Kinds } from "./Kinds";
import { NameFilter, Objects } from "./Objects";
import { nameOf, sectionsOf } from "./resources";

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
    <Page
      title="Kubernetes"
      hint="Objects by namespace, kind and name"
      actions={actions}
      skip={{ to: "the first object", selector: "td a.key" }}
      fills
    >
      {kinds.data?.more && <Notice>There are too many namespaces or kinds to list. Keys has them all.</Notice>}
      <Await for={kinds}>{(data) => <Panes kinds={data.kinds} />}</Await>
    </Page>
  );
}

function Panes({ kinds }: { kinds: Kind[] }) {
  const wanted = param("kind");
  const chosen = wanted ? kinds.find((kind) => nameOf(kind) === wanted) : sectionsOf(kinds)[0]?.kinds[0];
  if (kinds.length === 0) return <Empty icon="box" title="There are no objects here at this moment" />;
  return (
    <div class="panes kinds">
      <Kinds kinds={kinds} chosen={chosen} />
      {chosen ? <OfKind chosen={chosen} /> : <Empty icon="box" title={`There are no ${wanted} here at this moment`} />}
    </div>
  );
}

function OfKind({ chosen }: { chosen: Kind }) {
  const pods = nameOf(chosen) === "pods";
  const troubled = pods && param("troubled") !== undefined;
  const tab = (title: string, only: boolean) => ({
    title,
    href: changed({ troubled: only ? 1 : null, start: null }),
    current: only === troubled,
  });
  return (
    <Card
      title={nameOf(chosen)}
      actions={
        <>
          <NameFilter />
          {pods && <Tabs label="Which pods" tabs={[tab("All", false), tab("Not ready", true)]} />}
        </>
      }
    >
      <Objects key={chosen.prefix} prefix={chosen.prefix} troubled={troubled} kind={nameOf(chosen)} />
    </Card>
  );
}
