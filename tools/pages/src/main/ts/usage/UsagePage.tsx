import { useEffect } from "preact/hooks";
import type { Usage } from "../api/contract";
import { useApi } from "../api/useApi";
import { useAbout, useLive } from "../app/about";
import { changed, choice, go, link, moment, param } from "../app/router";
import { Await } from "../ui/Await";
import { bytes, count, percent } from "../ui/format";
import { KeyName } from "../ui/KeyName";
import { Page } from "../ui/Page";
import { Stat } from "../ui/Stat";
import { TableCard } from "../ui/Table";
import { FileBar } from "./FileBar";

import { Shares, type Slice } from "./Shares";
import { sizeOf } from "./Treemap";

export function UsagePage() {
  return (
    <Page title="Space" hint="What fills the store">
      <Division />
    </Page>
  );
}

/** Kubernetes' keys all have one prefix, so their kinds tell more at first sight, unless other keys outweigh them. */
function Division() {
  const { kubernetes } = useAbout();
  const live = useLive();
  const prefix = param("prefix");
  const slice: Slice = {
    by: choice("by", ["prefix", "kind", "namespace"]) ?? (kubernetes && !prefix ? "kind" : "prefix"),
    prefix,
    kind: param("kind"),
    namespace: param("namespace"),
  };

  const usage = useApi("GET /api/usage", { ...slice, at: moment() }, { again: () => live && 15_000 });
  const hides =
    !(param("by") ?? slice.kind ?? slice.namespace) && usage.data && usage.data.uncountedBytes > usage.data.liveBytes;
  useEffect(() => {
    if (hides) go(changed({ by: "prefix" }), "replace");
  }, [hides]);
  return (
    <Await for={usage}>
      {(data) => (
        <>
          {data.file && <FileBar file={data.file} />}
          <dl class="stats">
            <Stat label={slice.by === "prefix" ? "Keys" : "Kubernetes' keys"} value={count(data.keys)} />
            <Stat label="Live data" value={bytes(data.liveBytes)}>
              {data.uncountedBytes > 0 && `Other keys have ${bytes(data.uncountedBytes)}`}
            </Stat>
            <Stat label="History" value={bytes(data.historyBytes)}>
              {data.estimatedBytes > 0
                ? `${bytes(data.estimatedBytes)} of it is estimated, from before revision ${data.historyFrom}`
                : `Since revision ${data.historyFrom}`}
            </Stat>
            <Stat label="Share of history" value={percent(data.historyBytes, sizeOf(data))} />
          </dl>
          <Shares usage={data} slice={slice} />
          <Extremes usage={data} />
        </>
      )}
    </Await>
  );
}

function Extremes({ usage: { largest, rewritten } }: { usage: Usage }) {
  return (
    <div class="columns">
      <TableCard
        title="Largest keys"
        rows={largest}
        empty="There are no keys here."
        columns={[
          { title: "Key", look: "wide", cell: ({ key }) => <KeyName name={key} href={link("/keys", { key })} /> },
          { title: "Size", look: "figure", cell: (row) => bytes(row.bytes) },
        ]}
      />
      <TableCard
        title="Most rewritten keys"
        rows={rewritten}
        empty="The history that is kept has no write here."
        columns={[
          { title: "Key", look: "wide", cell: ({ key }) => <KeyName name={key} href={link("/history", { key })} /> },
          { title: "Writes", look: "figure", cell: ({ writes }) => count(writes) },
          { title: "Written", look: "figure", cell: (row) => bytes(row.bytes) },
        ]}
      />
    </div>
  );
}
