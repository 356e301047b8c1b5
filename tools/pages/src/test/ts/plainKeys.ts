import assert from "node:assert/strict";
import { base64 } from "./support/Member.js";
import type { Claims } from "./support/Stage.js";
import { button, card, link, putBack, shows } from "./support/seeing.js";

/** Keys outside Kubernetes, which the tests write themselves. */
export const PLAIN_KEYS: Claims = {
  "a large folder comes in pages, and a link finds a key on any of them": async ({ ui, member }) => {
    for (const hundred of [1, 2, 3, 4, 5]) {
      const keys = Array.from({ length: 100 }, (_, index) => base64(`/many/${100 * hundred + index}`));
      await member.call("kv/txn", { success: keys.map((key) => ({ request_put: { key } })) });
    }
    const page = await ui.open("/keys?prefix=/many/");
    await shows(page.getByRole("treeitem", { name: /^many\// }), "500");
    await page.getByRole("treeitem", { name: "Further keys" }).click();
    await page.getByTitle("/many/300").waitFor();
    assert.equal(await page.getByTitle(/^\/many\/\d/).count(), 200);
    await ui.open("/keys?key=/many/577");
    await shows(page.getByRole("treeitem", { selected: true }), "577");
  },

  "a key of any bytes has a link that finds it": async ({ ui, member }) => {
    const names = [
      "a&b=c#d?e+f %41",
      "back\\slash\\x41",
      "javascript:alert(1)",
      "line\nbreak",
      "\u202egnp.exe",
      "ключ",
    ];
    const keys = [...names.map((name) => Buffer.from(`odd/${name}`)), Buffer.from("odd/\xff\x00", "latin1")];
    keys.sort(Buffer.compare);
    for (const [index, key] of keys.entries()) await member.put(key, `value ${index}`);
    const page = await ui.open("/keys?prefix=odd/");
    const rows = page.getByTitle(/^odd\/./);
    for (const index of keys.keys()) {
      await rows.nth(index).click();
      await shows(card(page, "Selection"), `value ${index}`);
    }
    await page.reload();
    await shows(card(page, "Selection"), "odd/\\xff\\x00", `value ${keys.length - 1}`);
  },

  "a key that changes after the plan is left alone": async ({ ui, member }) => {
    await member.put("/config/a", "old");
    const revision = await member.put("/config/b", "old");
    await member.delete("/config/", "/config0");
    const page = await ui.open("/undo?scope=prefix");
    await page.getByRole("textbox", { name: "Prefix" }).fill("/config/");
    await page.getByLabel("As it was at").fill(revision);
    await button(page, "Show the plan").click();
    await button(page, "Put back 2 keys").click();
    await member.put("/config/b", "another's");
    await button(page.getByRole("dialog"), "Put back").click();
    await shows(card(page, "Result"), "Put back 1 key. Left alone: 1.");
    assert.equal(await card(page, "The moment shown").count(), 0, "the console is back in the present");
    await page.locator("main :focus").waitFor();
    assert.deepEqual([await member.get("/config/a"), await member.get("/config/b")], ["old", "another's"]);
  },

  "an edit never overwrites another's, and a deleted key comes back": async ({ ui, member }) => {
    const page = await ui.open("/keys");
    const dialog = page.getByRole("dialog");
    await button(page, "New key").click();
    await dialog.getByLabel("Key").fill("/edited");
    await dialog.getByLabel("Value").fill("first");
    await button(dialog, "Save").click();
    await button(page, "Edit").click();
    await dialog.getByLabel("Value").fill("mine");
    await member.put("/edited", "theirs");
    await shows(page.locator(".code"), "theirs");
    await button(dialog, "Save").click();
    await dialog.getByRole("alert").waitFor();
    assert.equal(await dialog.getByLabel("Value").inputValue(), "mine");
    assert.equal(await member.get("/edited"), "theirs");
    await button(dialog, "Cancel").click();

    await button(page, "Delete").click();
    await button(dialog, "Delete").click();
    await link(page, "its revisions").click();
    await shows(card(page, "Revisions"), "deleted");
    await link(page, "Put back").click();
    await putBack(page, "Put back 1 key", "Put back 1 key.");
    assert.equal(await member.get("/edited"), "theirs");
  },

  "an unticked key stays out while the plan widens": async ({ ui, member }) => {
    await member.put("/ticks/a", "old");
    const revision = await member.put("/ticks/b", "old");
    await member.delete("/ticks/a");
    await member.put("/ticks/b", "new");
    const page = await ui.open(`/undo?prefix=/ticks/&at=${revision}&onlyMissing=1`);
    await page.getByLabel("Include /ticks/a").click();
    await page.getByLabel("Also overwrite").click();
    await ui.settled();
    await putBack(page, "Put back 1 key", "Put back 1 key.");
    assert.deepEqual([await member.get("/ticks/a"), await member.get("/ticks/b")], [undefined, "old"]);
  },

  "a plan begins with its overwrites, and its result names what it left out": async ({ ui, member }) => {
    for (const name of ["a", "b"]) await member.put(`/risk/${name}`, "old");
    const revision = await member.put("/risk/z", "old");
    await member.delete("/risk/", "/risk0");
    await member.call("lease/grant", { ID: 71, TTL: 600 });
    await member.put("/risk/b", "held", "71");
    await member.put("/risk/z", "new");
    const page = await ui.open(`/undo?prefix=/risk/&at=${revision}`);
    await shows(card(page, "Plan"), "This overwrites 1 key, brings back 1 key and leaves out 1 key.");
    await shows(card(page, "Keys that differ").getByRole("listitem").first(), "overwrite", "z");
    await button(page, "Put back 2 keys").and(page.locator(".danger")).click();
    await button(page.getByRole("dialog"), "Put back").click();
    await shows(card(page, "Result"), "The plan left out 1 key.", "on a lease");
    await member.call("lease/revoke", { ID: 71 });
  },

  "an undo that leaves out only Events ends in green, with those folded": async ({ ui, member }) => {
    await member.call("lease/grant", { ID: 72, TTL: 600 });
    await member.put("/registry/events/calm/e", "{}", "72");
    const revision = await member.put("/registry/configmaps/calm/c", "{}");
    await member.call("lease/revoke", { ID: 72 });
    await member.delete("/registry/configmaps/calm/c");
    const page = await ui.open(`/undo?namespace=calm&at=${revision}`);
    await button(page, "Put back 1 key").click();
    await button(page.getByRole("dialog"), "Put back").click();
    await shows(card(page, "Result").locator(".notice.good"), "Put back 1 key.");
    assert.equal(await page.getByText("had a lease").isVisible(), false);
    await page.getByText("1 Event left out").click();
    await page.getByText("had a lease").waitFor();
  },

  "a crash loop is red, and a pending pod amber": async ({ ui, member }) => {
    const containerStatuses = [{ name: "web", state: { waiting: { reason: "CrashLoopBackOff" } } }];
    const statuses = { looping: { phase: "Running", containerStatuses }, pending: { phase: "Pending" } };
    for (const [name, status] of Object.entries(statuses)) {
      const pod = { apiVersion: "v1", kind: "Pod", metadata: { name, namespace: "tones" }, status };
      await member.put(`/registry/pods/tones/${name}`, JSON.stringify(pod));
    }
    const pods = card(await ui.open("/kubernetes?namespace=tones"), "pods");
    await shows(pods.locator(".badge.warn"), "Pending");
    await shows(pods.locator(".badge.bad"), "CrashLoopBackOff");
    await member.delete("/registry/pods/tones/", "/registry/pods/tones0");
  },

  "an undo that deletes says so, wants the prefix typed, and can be undone": async ({ ui, member }) => {
    const revision = await member.put("/flags/a", "old");
    await member.put("/flags/b", "new");
    const page = await ui.open(`/undo?prefix=/flags/&at=${revision}&deleteNewer=1`);
    const dialog = page.getByRole("dialog");
    await button(page, "Delete 1 key").click();
    await dialog.getByRole("textbox").fill("/flags");
    await dialog.locator("form:invalid").waitFor();
    await dialog.getByRole("textbox").fill("/flags/");
    await button(dialog, "Delete 1 key").click();
    await link(page, "Undo this").click();
    await putBack(page, "Put back 1 key", "Put back 1 key.");
    assert.equal(await member.get("/flags/b"), "new");
  },
};
