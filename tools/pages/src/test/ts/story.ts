import assert from "node:assert/strict";
import type { Console } from "./support/Console.js";
import type { Claims } from "./support/Stage.js";
import { button, card, link, shows } from "./support/seeing.js";

const WEB = "/registry/deployments/shop/web";

/** The answers that the story of the ShopCluster gives. */
export const STORY: Claims<{ ui: Console }> = {
  "a deployment's revisions tell who changed what": async ({ ui }) => {
    const page = await ui.open(`/keys?key=${WEB}`);
    await shows(card(page, "Selection"), "kind: Deployment", "replicas: 3");
    await link(page, "Revisions").click();
    for (const [revision, before, after] of [
      [453, /image: .*:1\.0/, /image: .*:1\.1/],
      [553, /image: .*:1\.1/, /image: .*:2\.0/],
      [680, /replicas: 2/, /replicas: 3/],
    ] as const) {
      await link(card(page, "Revisions"), new RegExp(`^${revision} `)).click();
      await shows(page.locator(".diff .removed"), before);
      await shows(page.locator(".diff .added"), after);
    }
    await shows(link(card(page, "Revisions"), /^453 /), "kubectl");
  },

  "a key that was deleted and created again keeps all its revisions": async ({ ui }) => {
    const page = await ui.open("/history?kind=deleted&prefix=/registry/configmaps/");
    await link(page, /flags$/).click();
    await shows(card(page, "Revisions"), /1013\s*created.*1010\s*deleted.*1005\s*created/);
    await shows(page.locator(".diff .removed"), "name: flags");
  },

  "a deleted pod's life has its states, events and owners": async ({ ui }) => {
    const page = await ui.open("/keys?key=/registry/pods/shop/web-55b9554bd8-k9m4f");
    await shows(card(page, "Selection"), "This key does not exist");
    await link(page, "Pod's life").click();
    await shows(card(page, "Timeline"), "node-1", "Pulled", "Killing");
    const revisions = await card(page, "Timeline").getByRole("link").allInnerTexts();
    for (const revision of ["401", "403", "407", "425", "485", "498", "512"])
      assert.ok(revisions.includes(revision), revision);
    await shows(card(page, "Pod"), /ReplicaSet\s*web-55b9554bd8.*Deployment\s*web/);
    await ui.open("/history?key=/registry/pods/shop/web-7686c4d56c-9j6xw&view=life");
    await shows(card(page, "Timeline"), /OOMKilled.*CrashLoopBackOff/);
  },

  "the slider takes every page to its moment, and back": async ({ ui }) => {
    const page = await ui.open("/time");
    await page.getByRole("slider").fill("452");
    await shows(card(page, "The moment shown"), "Revision 452");
    await link(page, "Browse this moment").click();
    for (const name of [/^deployments\//, /^web/]) await page.getByRole("treeitem", { name }).click();
    await shows(card(page, "Selection"), /image: \S+:1\.0/);
    await page.getByRole("slider").press("ArrowRight");
    await shows(card(page, "Selection"), /image: \S+:1\.1/);
    await link(page, /^Return to/).click();
    await shows(card(page, "Selection"), /image: \S+:2\.0/);
    await page.goBack();
    await shows(card(page, "The moment shown"), "Revision 453");
  },

  "two moments are compared by namespace and kind": async ({ ui }) => {
    const page = await ui.open("/history");
    await link(page.getByRole("row", { name: /Namespace staging deleted/ }), "What changed").click();
    await shows(card(page, "The moment shown"), "Revision 953");
    await page.getByLabel("Other moment").fill("1001");
    await button(page, "Compare").click();
    await shows(card(page, "Compare"), "From 953 to 1001");
    await link(page.getByRole("row", { name: /^staging/ }), /^secrets/).click();
    await shows(card(page, "Keys that differ"), /^1 key.*removed\s*\/registry\/secrets\/staging\//);
    await shows(page.locator(".diff .removed"), "kind: Secret");
  },

  "the largest and the most rewritten keys lead their lists": async ({ ui }) => {
    const page = await ui.open("/space?at=1056&by=prefix");
    await shows(page.locator(".stats"), /Keys\s*332/);
    await shows(
      card(page, "Largest keys").locator("tbody tr").first(),
      "/registry/configmaps/shop/price-list",
      "294 kB",
    );
    await shows(card(page, "Most rewritten keys"), /kube-controller-manager\s*522.*shop\/heartbeat\s*121/);
    await link(page, "Kind").click();
    await page.locator(".treemap a", { hasText: "configmaps" }).click();
    await shows(card(page, "Shares").getByRole("row").nth(1), /^shop/);
    await link(page, "Traffic").click();
    await shows(card(page, "Writes over time"), "/registry/leases/");
  },
};
