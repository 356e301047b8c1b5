import { link, param } from "../app/router";
import { KeyTabs } from "../keys/KeyTabs";
import { Crumbs } from "../ui/Crumbs";
import { Page } from "../ui/Page";
import { Past } from "./Past";
import { PodLife } from "./PodLife";
import { Revisions } from "./Revisions";

export function HistoryPage() {
  const key = param("key");
  if (key === undefined) return <Past />;
  const life = param("view") === "life";
  return (
    <Page
      title="History"
      fills={!life}
      hint={<Crumbs name={key} href={(prefix) => link("/history", { prefix })} />}
      actions={<KeyTabs name={key} current={life ? "life" : "history"} />}
    >
      {life ? <PodLife key={key} name={key} /> : <Revisions key={key} name={key} />}
    </Page>
  );
}
