import assert from "node:assert/strict";
import type { Claims } from "./support/Stage.js";
import { button, card, download, link, shows } from "./support/seeing.js";

/** A store without Kubernetes. */
export const DAILY: Claims = {
  "a plain store shows none of Kubernetes' words": async ({ ui, member }) => {
    for (const name of ["a", "b"]) await member.put(`app:user:${name}`, JSON.stringify({ name }));
    for (const address of [
      "/",
      "/keys",
      "/keys?key=app:user:a",
      "/history",
      "/time",
      "/time?at=2",
      "/undo",
      "/space",
      "/traffic",
      "/leases",
    ]) {
      const page = await ui.open(address);
      assert.doesNotMatch((await page.textContent("body")) ?? "", /kube|namespace|kind|terminating|yaml/i, address);
    }
  },

  "colons make folders, and a folder's table goes to a name": async ({ ui }) => {
    const page = await ui.open("/keys?prefix=app:");
    const content = page.getByRole("table", { name: "Content" });
    await link(content, "user:").click();
    await link(content, "a").waitFor();
    await page.getByRole("searchbox", { name: "Go to" }).fill("b");
    await page.keyboard.press("Enter");
    await link(content, "a").waitFor({ state: "detached" });
    await link(content, "b").click();
    assert.equal(String(await download(button(page, "Download the stored bytes"))), '{"name":"b"}');
    await button(page, "Edit").click();
    await page.getByRole("dialog").getByLabel("Value").fill("{");
    await shows(page.locator("form:invalid"), "not valid JSON");
  },

  "a prefix is exported, copied, deleted and imported, each after a preview": async ({ ui, member }) => {
    const before = await member.range("app:", "app;");
    const page = await ui.open("/keys?prefix=app:");
    const dialog = page.getByRole("dialog");
    const write = async () => {
      await shows(page.locator(".diff .added"), '"name": "a"');
      await button(page, "Write 2 keys").click();
      await button(dialog, "Write").click();
      await shows(card(page, "Result"), "Wrote 2 keys.");
    };
    await button(page, "Export").click();
    const buffer = Buffer.from(`\ufeff${await download(button(dialog, "Download"))}`, "utf16le");
    await link(page, "Copy all").click();
    await page.getByLabel("New prefix").fill("old:");
    await button(page, "Show the plan").click();
    await write();
    assert.equal(await member.get("old:user:b"), '{"name":"b"}');

    await link(await ui.open("/keys?prefix=app:"), "Delete all").click();
    await shows(page.locator(".diff .removed"), '"name": "a"');
    await button(page, "Delete 2 keys").click();
    await dialog.getByRole("textbox").fill("app:");
    await button(dialog, "Delete 2 keys").click();
    await shows(card(page, "Result"), "Deleted 2 keys.");
    assert.equal((await member.range("app:", "app;")).size, 0);

    await link(await ui.open("/keys"), "Import").click();
    await page.getByLabel("File").setInputFiles({ name: "app.json", mimeType: "application/json", buffer });
    await write();
    assert.deepEqual(await member.range("app:", "app;"), before);
  },

  "a lease is revoked once its keys were shown": async ({ ui, member }) => {
    await member.call("lease/grant", { ID: 7, TTL: 600 });
    await member.put("/lock", "held", "7");
    const page = await ui.open("/leases");
    await button(page, "Revoke").click();
    await shows(page.getByRole("dialog"), "/lock");
    await button(page, "Revoke, and delete 1 key").click();
    await card(page, "0 leases").waitFor();
    assert.equal(await member.get("/lock"), undefined);
  },
};
