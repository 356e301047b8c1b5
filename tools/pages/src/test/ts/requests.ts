import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { Console } from "./support/Console.js";
import { base64, type Member } from "./support/Member.js";
import type { Claims } from "./support/Stage.js";
import { button, card, link, putBack, shows } from "./support/seeing.js";

const numbered = (prefix: string, length: number) => Array.from({ length }, (_, index) => prefix + index);

async function fill(member: Member, keys: string[]): Promise<void> {
  await member.call("kv/txn", {
    success: keys.map((key) => ({ request_put: { key: base64(key), value: base64("v") } })),
  });
}

async function undoFirst(page: Page, list: string, keys: number): Promise<void> {
  await link(card(page, list), "Undo").first().click();
  await putBack(page, `Put back ${keys} keys`);
  await shows(card(page, "Result").locator(".notice.good"), `Put back ${keys} keys.`);
}

/** What one request deleted is one row, and nothing that the user has typed or the store has kept is out of reach. */
export const REQUESTS: Claims = {
  "a prefix that spans folders comes back whole": async ({ ui, member }) => {
    await fill(member, [...numbered("/web/k", 30), "/web-config/db", "/web-config/cache", "/webhook"]);
    await member.delete("/web", "/wec");
    const page = await ui.open("/history");
    await shows(card(page, "Large deletions"), "33 keys under /web deleted");
    await undoFirst(page, "Large deletions", 33);
    assert.equal((await member.range("/web", "/wec")).size, 33);
  },

  "three keys of one request are one row under a filter, and the undo of one names the others": async ({
    ui,
    member,
  }) => {
    await fill(member, ["/three/a", "/three/b", "/three/c"]);
    await member.delete("/three/", "/three0");
    const page = await ui.open("/history?key=/three/a");
    await link(page, "Put back").click();
    await putBack(page, "Put back 1 key", "2 keys that this plan leaves out: /three/b, /three/c");
    assert.equal(await page.locator(".notice.good").count(), 0);
    await link(page, "Undo all of it").click();
    await putBack(page, "Put back 2 keys", "Put back 2 keys.");

    await member.delete("/three/", "/three0");
    await ui.open("/history?kind=deleted&prefix=/three/b");
    await undoFirst(page, "Changes", 3);
    assert.equal((await member.range("/three/", "/three0")).size, 3);
  },

  "the undo of a folder that is gone since a snapshot names the rest of its request": async ({ browser, member }) => {
    await fill(member, ["/app/a", "/app/b", "/app-config/db", "/apple"]);
    const snapshot = member.snapshot();
    await member.delete("/app", "/apq");
    const ui = await Console.start(browser, `--endpoints=${member.url}`, `--snapshot=${snapshot}`, "--allow-writes");
    try {
      const page = await ui.open("/history");
      await link(card(page, "Gone since night.db").getByRole("row", { name: /^\/app\/ / }), "Undo").click();
      await putBack(page, "Put back 2 keys", "2 keys that this plan leaves out: /app-config/db, /apple");
      assert.equal(await page.locator(".notice.good").count(), 0);
      await link(page, "Undo all of it").click();
      await putBack(page, "Put back 2 keys", "Put back 2 keys.");
      assert.equal((await member.range("/app", "/apq")).size, 4);
      ui.checkFaults();
    } finally {
      await ui.stop();
    }
  },

  "keys without a folder come back, and a deletion nearby stays": async ({ ui, member }) => {
    await fill(member, [...numbered("user:", 40), "unrelated"]);
    await member.delete("user:", "user;");
    await member.delete("unrelated");
    const page = await ui.open("/history?kind=deleted");
    await link(page.getByRole("row", { name: /40 keys under user:/ }), "Undo").click();
    await putBack(page, "Put back 40 keys", "Put back 40 keys.");
    assert.equal((await member.range("u", "v")).size, 40);
  },

  "the next page goes on within a revision": async ({ ui, member }) => {
    await fill(member, numbered("/paged/", 120));
    const page = await ui.open("/history?prefix=/paged/");
    await link(page, "Older").click();
    await link(page, /^\/paged\/\s*0$/).waitFor();
    assert.equal(await link(card(page, "Changes"), "Undo").count(), 20);
  },

  "a time is taken as the page shows it, with the change of that second": async ({ ui, member }) => {
    const revision = await member.put("/timed", "v");
    const page = await ui.open("/history?prefix=/timed");
    await page.getByLabel("Revision or time").fill(await card(page, "Changes").locator("time").innerText());
    await button(page, "Go").click();
    await shows(card(page, "The moment shown"), `Revision ${revision}`);
  },

  "a draft outlasts another's write, a deletion and its dialog": async ({ ui, member }) => {
    await member.put("/draft", "first");
    const page = await ui.open("/keys?key=/draft");
    const dialog = page.getByRole("dialog");
    await button(page, "Edit").click();
    await dialog.getByLabel("Value").fill("mine");
    await page.keyboard.press("Escape");
    await button(page, "Edit").click();
    await member.put("/draft", "their\r\nlines");
    await shows(dialog, "Somebody has changed the key");
    assert.match(await dialog.getByLabel("Theirs").inputValue(), /their/);
    await member.delete("/draft");
    await button(dialog, "Create it again").click();
    await button(dialog, "Save").click();
    await dialog.waitFor({ state: "detached" });
    assert.equal(await member.get("/draft"), "mine");

    await button(page, "New key").click();
    await dialog.getByLabel("Key").fill("/draft");
    await button(dialog, "Save").click();
    await shows(dialog, "exists already");
  },

  "a search finds a backslash, and Space opens on what is large": async ({ ui, member }) => {
    await member.put("dir\\file", "x".repeat(5000));
    await member.put("/registry/configmaps/a/b", "{}");
    const page = await ui.open(`/keys?q=${encodeURIComponent("dir\\f")}`);
    await shows(card(page, "Browse"), "1 found");
    await page.reload();
    await ui.open("/space");
    await shows(card(page, "Largest keys"), "file");
  },

  "a value that outlasts a compaction or lies in a snapshot can be opened": async ({ browser, member }) => {
    await member.put("/kept", "older");
    await member.put("/kept", "outlasting");
    await member.put("/saved", "in the snapshot");
    const snapshot = member.snapshot();
    await member.delete("/saved");
    await member.call("kv/compaction", { revision: await member.put("/later", "") });
    for (const [key, value, ...flags] of [
      ["/kept", "outlasting"],
      ["/saved", "in the snapshot", `--snapshot=${snapshot}`],
    ]) {
      const ui = await Console.start(browser, `--endpoints=${member.url}`, ...flags);
      try {
        const page = await ui.open(`/history?key=${key}`);
        await shows(page.locator(".diff .added"), `${value}`);
        await link(page, "Whole value").click();
        await shows(card(page, "Selection"), `${value}`);
        ui.checkFaults();
      } finally {
        await ui.stop();
      }
    }
  },
};
