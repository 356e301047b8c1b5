import type { Key, Life, Step } from "../api/contract";
import { useApi } from "../api/useApi";
import { useLive } from "../app/about";
import { changed, link, moment } from "../app/router";
import { useFeed } from "../keys/useFeed";
import { Await } from "../ui/Await";
import { Badge, type Tone } from "../ui/Badge";
import { Card } from "../ui/Card";
import { duration, secondsBetween } from "../ui/format";
import { When } from "../ui/When";

const TONES: Record<Step["type"], Tone> = {
  created: "info",
  scheduled: "info",
  waiting: "info",
  running: "good",
  failed: "bad",
  ended: "plain",
  terminating: "warn",
  deleted: "bad",
  event: "plain",
};

export function PodLife({ name }: { name: Key }) {
  const version = useFeed(useLive()).versionOf(name);
  const life = useApi("GET /api/life", { key: name, at: moment() }, { version });
  return (
    <Await for={life}>
      {(data) => (
        <div class="columns aside">
          <Card title="Timeline" hint="The pod's states, with its events between them">
            <Steps steps={data.steps} />
          </Card>
          <Relatives life={data} />
        </div>
      )}
    </Await>
  );
}

function Steps({ steps }: { steps: Step[] }) {
  const born = steps.find(({ time }) => time)?.time;
  return (
    <ol class="steps">
      {steps.map(({ revision, time, estimated, type, title, detail, warning, key }, index) => (
        <li key={index} class={`${warning && type !== "failed" ? "warn" : TONES[type]} ${type}`}>
          <span class="muted when">
            <When time={time} about={estimated ? time : null} />
            {born && time && index > 0 && <small>+{duration(Math.floor(secondsBetween(born, time)))}</small>}
          </span>
          <i />
          <div>
            <strong>{title}</strong> {type === "event" && <Badge tone={warning ? "warn" : "plain"}>event</Badge>}
            <p class="muted">{detail}</p>
          </div>
          <a href={link("/history", { key, revision })} title="See what this revision changed">
            {revision}
          </a>
        </li>
      ))}
    </ol>
  );
}

function Relatives({ life: { uid, owners, others } }: { life: Life }) {
  return (
    <Card title="Pod">
      <dl class="properties">
        <dt>UID</dt>
        <dd class="key">{uid}</dd>
        <dt>Owned by</dt>
        {owners.length === 0 && <dd>Nothing</dd>}
        {owners.map(({ kind, name, key }) => (
          <dd key={kind + name}>
            <Badge>{kind}</Badge> {key ? <a href={link("/history", { key })}>{name}</a> : name}
          </dd>
        ))}
        {others.length > 0 && <dt>Other pods of this name</dt>}
        {others.map((other) => (
          <dd key={other.uid} class="key">
            <a href={changed({ at: other.revision })}>{other.uid}</a>
          </dd>
        ))}
      </dl>
    </Card>
  );
}
