import assert from "node:assert/strict";
import { Console } from "./support/Console.js";
import { base64 } from "./support/Member.js";
import type { Claims } from "./support/Stage.js";
import { card, link, press, putBack, shows } from "./support/seeing.js";

/** Tables of Kubernetes' objects. The last claim compacts the history. */
export const OBJECTS: Claims = {
  "kinds stand in sections, and the keyboard is soon at a pod or another kind": async ({ ui }) => {
    const page = await ui.open("/");
    await link(page.getByRole("banner"), "Kubernetes").press("Enter");
    await shows(
      page.getByRole("navigation", { name: "Kinds" }),
      /^Workloadspods.*Networkservices.*Configurationconfigmaps.*The restevents.*clusterroles/,
    );
    await ui.settled();
    await press(page, "Tab", "Enter");
    await page.locator("tr:first-child a.key:focus").waitFor();
    await page.getByRole("combobox", { name: "Namespace" }).focus();
    await press(page, "Tab", "ArrowDown", "Enter");
    await card(page, "deployments").waitFor();
    await press(page, "Tab");
    await page.locator("input:focus").waitFor();
  },

  "sorting and the filter take in all pages of a long list": async ({ ui, member }) => {
    const prefix = "/registry/pods/crowd/";
    const put = (at: number) => {
      const pod = { apiVersion: "v1", kind: "Pod", metadata: {}, spec: { nodeName: `node-${400 - at}` } };
      return { request_put: { key: base64(`${prefix}pod-${at}`), value: base64(JSON.stringify(pod)) } };
    };
    for (const first of [100, 200, 300])
      await member.call("kv/txn", { success: Array.from({ length: 100 }, (_, index) => put(first + index)) });
    const page = await ui.open("/kubernetes?namespace=crowd");
    const top = page.locator("tbody tr:first-child");
    await link(page.locator("thead"), "Node").click();
    await shows(top, /pod-399.*node-1\b/);
    await link(page.locator(".pager"), "Next page").click();
    await shows(top, "node-201");
    await link(page.locator("[aria-sort=ascending]"), "Node").click();
    await shows(top, "node-300");
    await press(page, "/");
    await page.locator("input:focus").fill("377");
    await press(page, "Enter");
    await shows(card(page, "pods").locator("tbody tr:only-child"), "pod-377");
    await member.delete(prefix, `${prefix}~`);
  },

  "the newest event comes first, with its object and a colour for a warning": async ({ ui, member }) => {
    const event = {
      type: "Warning",
      involvedObject: { kind: "Pod", name: "late" },
      lastTimestamp: "2100-01-01T00:00:00Z",
    };
    await member.put(
      "/registry/events/shop/z",
      JSON.stringify({ apiVersion: "v1", kind: "Event", metadata: {}, ...event }),
    );
    const top = (await ui.open("/kubernetes?kind=events")).locator("tbody tr:first-child");
    await shows(top, "pod/late");
    await shows(top.locator(".warn"), "Warning");
  },

  "in a wide window a row's figures stay near its name": async ({ ui }) => {
    const page = await ui.open("/kubernetes?namespace=shop&kind=deployments");
    const usual = page.viewportSize();
    await page.setViewportSize({ width: 1920, height: 1080 });
    const name = await page.getByRole("cell", { name: "web", exact: true }).boundingBox();
    if (usual) await page.setViewportSize(usual);
    assert.ok(name && name.width < 300, `the name takes ${name?.width} px`);
  },

  "Space calls kinds as kubectl does, and has one colour for history": async ({ ui }) => {
    const page = await ui.open("/space");
    const colours = await page
      .locator("i[data-part=history]")
      .evaluateAll((swatches) => swatches.map((one) => getComputedStyle(one).backgroundColor));
    assert.deepEqual(colours, [colours[0], colours[0]]);
    await link(card(page, "Shares"), "nodes").click();
    await shows(card(page, "Shares"), "Kind nodes", "No namespace");
  },

  "what is gone since a snapshot is named, and Undo brings back that object": async ({ browser, member }) => {
    const key = "/registry/deployments/shop/web";
    await member.deleteAll(/\/(masterleases|events)\//); // their leases may end at any time
    const [before, snapshot] = [await member.range(key, ""), member.snapshot()];
    await member.call("kv/compaction", { revision: await member.put("/later", "") });
    const ui = await Console.start(browser, `--endpoints=${member.url}`, `--snapshot=${snapshot}`, "--allow-writes");
    const gone = card(await ui.open("/history"), "Gone since night.db");
    await shows(gone, "Nothing is gone.");
    await member.deleteAll(/\/(deployments|pods)\/shop\/web|\/kube-public(\/|$)/);
    const page = await ui.open("/history");
    await shows(gone, /Also gone:pods 3$/);
    assert.deepEqual(await gone.locator("td.wide").allInnerTexts(), [
      "Namespace kube-public",
      "deployments/web in shop",
    ]);
    await link(gone, "Undo").last().click();
    await putBack(page, "Put back 1 key", "Put back 1 key");
    assert.deepEqual(await member.range(key, ""), before);
    ui.checkFaults();
    await ui.stop();
  },
};
