import type { Key, Share, Usage } from "../api/contract";
import { useAbout } from "../app/about";
import { changed, link } from "../app/router";
import { resourceOf } from "../kubernetes/resources";
import { Button } from "../ui/Button";
import { Card } from "../ui/Card";
import { Crumbs } from "../ui/Crumbs";
import { Empty } from "../ui/Empty";
import { bytes, count } from "../ui/format";
import { Table } from "../ui/Table";
import { Tabs } from "../ui/Tabs";
import { type Tile, Treemap } from "./Treemap";

/** The part of the store that is shown, and how it is divided. */
export interface Slice {
  by: "prefix" | "kind" | "namespace";
  prefix?: Key;
  kind?: string;
  namespace?: string;
}

const TITLES = { prefix: "Prefix", kind: "Kind", namespace: "Namespace" };

/** A click goes one level down: from kinds to their namespaces or the other way, and then to the keys. */
function tileOf(share: Share, { by, prefix = "", kind, namespace }: Slice): Tile {
  const { name, rest, folder } = share;
  if (rest) return { ...share, title: "All others" };
  if (by === "prefix") {
    const title = (name.startsWith(prefix) && name.slice(prefix.length)) || name;
    return { ...share, title, href: folder ? changed({ prefix: name }) : link("/history", { key: name }) };
  }
  const next = by === "kind" ? namespace === undefined && "namespace" : kind === undefined && "kind";
  return {
    ...share,
    title: by === "kind" ? resourceOf(name) : name || "No namespace",
    href: folder ? changed({ [by]: name, by: next || "prefix" }) : undefined,
  };
}

export function Shares({ usage, slice }: { usage: Usage; slice: Slice }) {
  const { kubernetes } = useAbout();
  const tiles = usage.shares.map((share) => tileOf(share, slice));
  const tabs = Object.entries(TITLES).map(([by, title]) => ({
    title,
    href: changed({ by }),
    current: by === slice.by,
  }));
  const actions = (
    <>
      {(["prefix", "kind", "namespace"] as const)
        .filter((one) => slice[one] !== undefined)
        .map((one) => (
          <Button key={one} icon="close" href={changed({ [one]: null })}>
            {one === "prefix"
              ? "Prefix"
              : `${TITLES[one]} ${one === "kind" ? resourceOf(slice.kind ?? "") : slice[one]}`}
          </Button>
        ))}
      {kubernetes && <Tabs label="Divide by" tabs={tabs} />}
    </>
  );
  const hint = slice.prefix && <Crumbs name={slice.prefix} href={(prefix) => changed({ prefix })} />;
  return (
    <Card title="Shares" hint={hint} actions={actions}>
      {tiles.length === 0 ? (
        <Empty icon="treemap" title="Nothing is stored here">
          {slice.by !== "prefix" && "Only Kubernetes' keys have kinds and namespaces. Divide by prefix instead."}
        </Empty>
      ) : (
        <div class="shares">
          <div>
            <Treemap tiles={tiles} />
            <ul class="legend">
              <li>
                <i data-part="live" /> Live data
              </li>
              <li>
                <i data-part="history" /> History, which a compaction frees
              </li>
            </ul>
          </div>
          <Table
            label="Shares"
            rows={tiles}
            empty=""
            columns={[
              {
                title: TITLES[slice.by],
                look: "wide",
                cell: ({ title, href }) => (
                  <a class="key" href={href}>
                    {title}
                  </a>
                ),
              },
              { title: "Keys", look: "figure", cell: ({ keys }) => count(keys) },
              { title: "Live", look: "figure", cell: ({ liveBytes }) => bytes(liveBytes) },
              { title: "History", look: "figure", cell: ({ historyBytes }) => bytes(historyBytes) },
            ]}
          />
        </div>
      )}
    </Card>
  );
}
