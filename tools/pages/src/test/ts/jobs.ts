import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { Console } from "./support/Console.js";
import type { Claims } from "./support/Stage.js";
import { button, card, download, link, putBack, shows } from "./support/seeing.js";

const CLICKS_MAX = 4;
const REASON = "0/2 nodes are available";

/** Does a job from the first page, and counts the clicks that the browser gets. */
async function job(ui: Console, steps: (page: Page) => Promise<void>): Promise<void> {
  const page = await ui.open("/");
  const counter = await page.evaluateHandle(() => {
    const seen = { clicks: 0 };
    addEventListener("mousedown", () => seen.clicks++);
    return seen;
  });
  await steps(page);
  const { clicks } = await counter.jsonValue();
  assert.ok(clicks <= CLICKS_MAX, `${clicks} clicks`);
}

const visit = (page: Page, name: string) => link(page.getByRole("banner"), name).click();

async function undoLoss(page: Page, loss: RegExp): Promise<void> {
  await visit(page, "History");
  await link(page.getByRole("row", { name: loss }), "Undo").click();
  await putBack(page, /^Put back \d+ keys/, "Put back");
}

/** What operators come for. The last one compacts the history. */
export const JOBS: Claims = {
  "job: is my cluster well": ({ ui }) =>
    job(ui, async (page) => {
      await shows(page.locator(".verdict"), "healthy");
      await shows(card(page, "Latest events"), "Namespace staging deleted");
    }),

  "job: who deleted it, and when": ({ ui }) =>
    job(ui, async (page) => {
      await visit(page, "History");
      await link(card(page, "Large deletions"), "Namespace staging deleted").click();
      await shows(
        page.getByRole("status"),
        /began in revision 954, at about 2026-\S+Z/,
        "audit log",
        '.objectRef.name=="staging"',
      );
    }),

  "job: put my namespace back": ({ ui, member }) =>
    job(ui, async (page) => {
      await member.deleteAll(/\/(deployments|secrets)\/staging\//); // an earlier test has put it all back
      await undoLoss(page, /Namespace staging deleted/);
      assert.equal((await member.range("/registry/deployments/staging/", "/registry/deployments/staging0")).size, 1);
    }),

  "job: what fills my store": ({ ui }) =>
    job(ui, async (page) => {
      await visit(page, "Space");
      await shows(card(page, "Largest keys").locator("tbody tr").first(), "price-list");
      await shows(page.getByRole("banner"), "Healthy");
    }),

  "job: what changed in ten minutes": ({ ui, member }) =>
    job(ui, async (page) => {
      for (const size of [1, 2]) await member.put("/pool", JSON.stringify({ size }));
      await member.put("/registry/leases/shop/routine", "");
      await visit(page, "History");
      await link(page, "10 min").click();
      await ui.settled();
      await shows(card(page, "Changes"), "size: 1 → 2");
      assert.doesNotMatch(await card(page, "Changes").innerText(), /routine|shop\/\s*flags/);
    }),

  "job: why is this pod pending": ({ ui, member }) =>
    job(ui, async (page) => {
      const status = {
        phase: "Pending",
        conditions: [{ type: "PodScheduled", status: "False", reason: "Unschedulable", message: REASON }],
      };
      await member.put(
        "/registry/pods/shop/huge",
        JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "huge" }, status }),
      );
      await visit(page, "Kubernetes");
      await link(page, "Not ready").click();
      await shows(page.getByRole("row", { name: /huge/ }), "Pending", REASON);
      await link(page, "huge").click();
      await shows(card(page, "Timeline"), "Unschedulable");
    }),

  "job: export my namespace from last night's snapshot, or put it back": async ({ browser, member }) => {
    const pods = () => member.range("/registry/pods/staging/", "/registry/pods/staging0");
    const [before, snapshot] = [await pods(), member.snapshot()];
    await member.deleteAll(/\/staging(\/|$)/);
    await member.call("kv/compaction", { revision: await member.put("/later", "") });
    const ui = await Console.start(browser, `--endpoints=${member.url}`, `--snapshot=${snapshot}`, "--allow-writes");
    await job(ui, async (page) => {
      await visit(page, "History");
      await button(page, "Export").click();
      assert.match(String(await download(button(page, "Download"))), /kind: Namespace.*kind: Deployment/s);
    });
    await job(ui, (page) => undoLoss(page, /^Namespace staging/));
    assert.ok(before.size > 0);
    assert.deepEqual(await pods(), before);
    ui.checkFaults();
    await ui.stop();
  },
};
