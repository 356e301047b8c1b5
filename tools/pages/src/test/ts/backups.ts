import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Browser } from "playwright-core";
import { Console } from "./support/Console.js";
import { Member } from "./support/Member.js";
import { ENVIRONMENT, newDirectory, PATIENCE_MILLIS, ROOT } from "./support/Program.js";
import type { Claims, Stage } from "./support/Stage.js";
import { button, card, link, putBack, shows } from "./support/seeing.js";

/** A cluster that lost its pods after a backup, and has compacted its history since. */
export async function startAfterLoss(browser: Browser): Promise<Stage> {
  const member = await Member.start("Binnacle");
  const flags = [`--endpoints=${member.url}`, `--store-folder=${newDirectory()}`];
  const options = { env: ENVIRONMENT, timeout: PATIENCE_MILLIS };
  await promisify(execFile)(join(ROOT, "bin/etcdbrctl"), ["snapshot", "--once", ...flags], options);
  await member.delete("/registry/pods/shop/", "/registry/pods/shop0");
  await member.call("kv/compaction", { revision: await member.put("/later", ""), physical: true });
  return { server: "Binnacle", browser, member, ui: await Console.start(browser, ...flags, "--allow-writes") };
}

export const BACKUPS: Claims = {
  "the slider reaches into the backups, and what is there can be put back": async ({ ui, member }) => {
    const page = await ui.open("/time");
    await shows(card(page, "Moment"), "Backups");
    await page.getByRole("slider").fill("1056");
    await shows(card(page, "The moment shown"), "from the backups");
    await shows(card(page, "Compare"), /pods\s*−6/);
    await link(page, "Put back…").click();
    await page.getByRole("textbox", { name: "Namespace" }).fill("shop");
    await button(page, "Show the plan").click();
    await putBack(page, "Put back 6 keys", "Put back 6 keys.");
    assert.equal((await member.range("/registry/pods/shop/", "/registry/pods/shop0")).size, 6);
  },
};
