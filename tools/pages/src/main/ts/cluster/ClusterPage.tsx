import type { Cluster, Verdict } from "../api/contract";
import { useApi } from "../api/useApi";
import { useAbout } from "../app/about";
import { link, moment } from "../app/router";
import { Await } from "../ui/Await";
import type { Tone } from "../ui/Badge";
import { Command } from "../ui/Button";
import { Card } from "../ui/Card";
import { sentence } from "../ui/format";
import { Icon } from "../ui/Icon";
import { Notice, TONE_ICONS } from "../ui/Notice";
import { Page } from "../ui/Page";
import { When } from "../ui/When";
import { Charts } from "./Charts";
import { Events } from "./Events";
import { Figures } from "./Figures";
import { Members } from "./Members";
import { Actions, Certificates } from "./Records";

const TONES: Record<Verdict, Tone> = { healthy: "good", unknown: "plain", degraded: "warn", critical: "bad" };

export function ClusterPage() {
  const running = useAbout().source !== "snapshot";
  const cluster = useApi("GET /api/cluster", {}, { again: () => running && 2000 });
  const status = cluster.data?.status;
  return (
    <Page
      title="Cluster"
      hint={
        status && (
          <>
            {status.clusterId && <code>{status.clusterId}</code>} as seen at <When time={status.time} />
          </>
        )
      }
    >
      {running && moment() !== undefined && <Notice>Health has no history. This page shows the present.</Notice>}
      <Await for={cluster}>{(data) => <Overview cluster={data} />}</Await>
    </Page>
  );
}

const WORDS: Record<Verdict, string> = {
  healthy: "Healthy",
  unknown: "Health unknown",
  degraded: "Needs attention",
  critical: "In trouble",
};

/** The verdict in a word, for every page. */
export function Health() {
  const { data, error } = useApi("GET /api/cluster", {}, { again: () => 5000 });
  const verdict = (!error && data?.verdict) || "unknown";
  return (
    <a class={`health ${TONES[verdict]}`} href={link("/")} title={error?.message ?? data?.sentence}>
      <Icon name={TONE_ICONS[TONES[verdict]]} />
      {WORDS[verdict]}
    </a>
  );
}

function Overview({ cluster }: { cluster: Cluster }) {
  const { status } = cluster;
  const tone = TONES[cluster.verdict];
  const leader = status?.members.find(({ id }) => id !== null && id === status.leader);
  return (
    <>
      <p class={`verdict row ${tone}`} role="status">
        <Icon name={TONE_ICONS[tone]} />
        {cluster.sentence}
        {leader && status?.voters !== 1 && ` The leader is ${leader.name || leader.id}.`}
      </p>
      <Figures cluster={cluster} />
      {cluster.findings.length > 0 && <Findings cluster={cluster} />}
      {status && (
        <>
          <Members status={status} syncMillis={cluster.syncMillis} />
          <Events events={cluster.events} />
          <Charts />
          <div class="columns">
            <Actions actions={cluster.actions} members={status.members} />
            <Certificates certificates={status.certificates} />
          </div>
        </>
      )}
    </>
  );
}

function Findings({ cluster }: { cluster: Cluster }) {
  return (
    <Card title="Findings" hint="What the doctor sees, worst first">
      <ul class="findings">
        {cluster.findings.map(({ verdict, text, cure }, index) => {
          const tone = verdict === "healthy" ? "info" : TONES[verdict];
          const named = cluster.status?.members.some(({ name }) => text.startsWith(`${name} `));
          return (
            <li key={index} class={tone}>
              <Icon name={TONE_ICONS[tone]} />
              <div>
                <p>{named ? `${text}.` : sentence(text)}</p>
                {cure.map((command) => (
                  <Command key={command} text={command} />
                ))}
              </div>
            </li>
          );
        })}
      </ul>
    </Card>
  );
}
