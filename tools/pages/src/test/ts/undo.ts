import assert from "node:assert/strict";
import type { Member } from "./support/Member.js";
import type { Claims } from "./support/Stage.js";
import { button, card, link, shows } from "./support/seeing.js";

/** The keys of a namespace, its own included. */
async function keysOf(member: Member, namespace: string, revision?: number) {
  const all = await member.range("/registry/", "/registry0", revision);
  return new Map(
    [...all].filter(([key]) => key.includes(`/${namespace}/`) || key === `/registry/namespaces/${namespace}`),
  );
}

export const UNDO: Claims = {
  "the deletion of a namespace's own key plans all of it, with counts by kind": async ({ ui }) => {
    const page = await ui.open("/history?key=/registry/namespaces/staging");
    await link(page, "Put back").click();
    await shows(card(page, "Plan"), "Values of revision 953", /By kind: .*deployments 1/);
  },

  "a namespace that Kubernetes deleted is put back with the mouse": async ({ ui, member }) => {
    const whole = await keysOf(member, "staging", 953);
    assert.equal(whole.size, 16);
    const page = await ui.open("/");
    await link(page, "History").click();
    await link(page.getByRole("row", { name: /Namespace staging deleted/ }), "Undo").click();
    await shows(card(page, "Plan"), "Values of revision 953");
    await link(card(page, "Keys that differ"), /deployments\/\s*staging/).click();
    await shows(page.locator(".diff .added"), "kind: Deployment");
    await page.getByLabel("that had a lease").check();
    await page.getByText(/^Choose among/).click();
    for (const name of [/^deployments/, /^Include .registry.deployments/]) {
      await page.getByRole("checkbox", { name }).click();
      await button(page, "Put back 15 keys").waitFor();
      await page.getByRole("checkbox", { name }).click();
      await button(page, "Put back 16 keys").waitFor();
    }
    await button(page, "Put back 16 keys").click();
    assert.equal((await keysOf(member, "staging")).size, 0);
    await button(page.getByRole("dialog"), "Put back").click();
    await shows(card(page, "Result"), "Put back 16 keys.");
    assert.deepEqual(await keysOf(member, "staging"), whole);
  },
};
