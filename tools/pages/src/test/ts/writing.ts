import assert from "node:assert/strict";
import { base64, type Member } from "./support/Member.js";
import type { Claims } from "./support/Stage.js";
import { button, card, link, shows } from "./support/seeing.js";

/** The keys of a namespace, its own included. */
async function keysOf(member: Member, namespace: string, revision?: number) {
  const all = await member.range("/registry/", "/registry0", revision);
  return new Map(
    [...all].filter(([key]) => key.includes(`/${namespace}/`) || key === `/registry/namespaces/${namespace}`),
  );
}

export const WRITING: Claims = {
  "a namespace that Kubernetes deleted is put back with the mouse": async ({ ui, member }) => {
    const whole = await keysOf(member, "staging", 953);
    assert.equal(whole.size, 16);
    const page = await ui.open("/");
    await link(page, "Undo").click();
    await link(page.getByRole("row", { name: /Namespace staging deleted/ }), "Undo").click();
    await shows(card(page, "Plan"), "Back to revision 953");
    await link(card(page, "Keys that differ"), /deployments\/\s*staging/).click();
    await shows(page.locator(".diff .added"), "kind: Deployment");
    await button(page, "Put back 16 keys").click();
    assert.equal((await keysOf(member, "staging")).size, 0);
    await button(page.getByRole("dialog"), "Put back").click();
    await shows(card(page, "Result"), "Put back 16 keys.");
    assert.deepEqual(await keysOf(member, "staging"), whole);
  },

  "a key that changes after the plan is left alone": async ({ ui, member }) => {
    await member.put("/config/a", "old");
    const revision = await member.put("/config/b", "old");
    await member.call("kv/deleterange", { key: base64("/config/"), range_end: base64("/config0") });
    const page = await ui.open("/undo?scope=prefix");
    await page.getByRole("textbox", { name: "Prefix" }).fill("/config/");
    await page.getByLabel("As it was at").fill(revision);
    await button(page, "Show the plan").click();
    await button(page, "Put back 2 keys").click();
    await member.put("/config/b", "another's");
    await button(page.getByRole("dialog"), "Put back").click();
    await shows(card(page, "Result"), "Put back 1 key. Left alone: 1.");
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
    await button(page, "Put back 1 key").click();
    await button(dialog, "Put back").click();
    await shows(card(page, "Result"), "Put back 1 key.");
    assert.equal(await member.get("/edited"), "theirs");
  },
};
