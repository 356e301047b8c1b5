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
    const buffer = Buffer.from(`\ufeff${await download(button(dialog, "Download"))}`);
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
    const file = { name: "app.json", mimeType: "application/json", buffer };
    await page.getByLabel("File").setInputFiles({ ...file, buffer: Buffer.from(buffer.toString(), "utf16le") });
    await shows(page.locator("main"), "The file is not UTF-8 text. If it is UTF-16, save it as UTF-8.");
    await page.getByLabel("File").setInputFiles(file);
    await write();
    assert.deepEqual(await member.range("app:", "app;"), before);
  },

  "a folder shows the start of each value as it changes, but no secret": async ({ ui, member }) => {
    await member.put("/db/login", JSON.stringify({ user: "ada", password: "not-a-real-one" }));
    await member.put("/db/mode", "slow");
    const content = (await ui.open("/keys?prefix=/db/")).getByRole("table", { name: "Content" });
    await shows(content, '"user": "ada"', '"password": "(hidden)"', "slow");
    await member.put("/db/mode", "fast");
    await shows(content, "fast");
  },

  "the focus stays with a key that is edited or deleted": async ({ ui, member }) => {
    await member.put("/focus", "first");
    const page = await ui.open("/keys?key=/focus");
    const dialog = page.getByRole("dialog");
    await button(page, "Edit").press("Enter");
    await dialog.getByLabel("Value").fill("second");
    await button(dialog, "Save").press("Enter");
    await shows(page.locator(".code"), "second");
    await shows(page.locator("button:focus"), "Edit");
    await button(page, "Delete").press("Enter");
    await button(dialog, "Delete").press("Enter");
    await shows(page.locator("h2:focus"), "/focus");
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
