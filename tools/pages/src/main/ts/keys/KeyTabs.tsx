import type { Key } from "../api/contract";
import { useAbout } from "../app/about";
import { link } from "../app/router";
import { Tabs } from "../ui/Tabs";

/** The views of one key. */
export function KeyTabs({ name, current }: { name: Key; current: "value" | "history" | "life" }) {
  const isPod = name.startsWith(`${useAbout().kubernetesPrefix}pods/`);
  const life = {
    title: "Pod's life",
    href: link("/history", { key: name, view: "life" }),
    current: current === "life",
  };
  return (
    <Tabs
      label="Views of the key"
      tabs={[
        { title: "Value", href: link("/keys", { key: name }), current: current === "value" },
        { title: "Revisions", href: link("/history", { key: name }), current: current === "history" },
        ...(isPod ? [life] : []),
      ]}
    />
  );
}
