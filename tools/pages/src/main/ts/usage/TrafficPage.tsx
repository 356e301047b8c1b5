import { useApi } from "../api/useApi";
import { useAbout, useLive } from "../app/about";
import { changed, moment, param } from "../app/router";
import { Await } from "../ui/Await";
import { Button } from "../ui/Button";
import { Card } from "../ui/Card";
import { Crumbs } from "../ui/Crumbs";
import { Page } from "../ui/Page";
import { Clients } from "./Clients";
import { HeatMap } from "./HeatMap";

export function TrafficPage() {
  const { source } = useAbout();
  const live = useLive();
  const prefix = param("prefix");
  const heat = useApi("GET /api/heat", { prefix, at: moment() }, { again: () => live && 5000 });
  return (
    <Page title="Traffic" hint="Who hammers the store">
      <Card
        title="Writes over time"
        hint={prefix && <Crumbs name={prefix} href={(above) => changed({ prefix: above })} />}
        actions={prefix && <Button href={changed({ prefix: null })}>All keys</Button>}
      >
        <Await for={heat}>{(data) => <HeatMap heat={data} />}</Await>
      </Card>
      {source !== "snapshot" && <Clients />}
    </Page>
  );
}
