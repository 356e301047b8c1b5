import assert from "node:assert/strict";
import { base64 } from "./support/Member.js";
import type { Claims } from "./support/Stage.js";
import { button, card, link, shows } from "./support/seeing.js";

export const BROWSING: Claims = {
  "the first page says that the cluster is well, and charts its requests": async ({ ui, server }) => {
    const page = await ui.open("/");
    await shows(page.locator(".verdict"), "healthy");
    await shows(card(page, "Members"), new RegExp(`m1\\s*leader\\s*healthy.*${server} 3\\.7`));
    await shows(card(page, "Requests"), /Reads\s*\d/);
  },

  "changes appear without a reload": async ({ ui, member }) => {
    await member.put("/live/a", "before");
    const page = await ui.open("/keys?key=/live/a");
    await shows(card(page, "Selection"), "before");
    await member.put("/live/a", "after");
    await member.put("/live/b", "new");
    await shows(card(page, "Selection"), "after");
    await page.getByTitle("/live/b").waitFor();
  },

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

  "a search looks into decoded values, and can be cancelled": async ({ ui }) => {
    const page = await ui.open("/keys?q=oomkilled");
    await shows(page.locator(".list mark"), "OOMKilled");
    await link(page, /web-7686c4d56c-9j6xw/)
      .first()
      .click();
    await shows(card(page, "Selection"), "web-7686c4d56c-9j6xw");
    // The recorded cluster is searched too quickly for a click, so the request is held up on its way.
    await page.route("**/api/search?*", () => {}, { times: 1 });
    await link(page, "Keys only").click();
    await Promise.all([
      page.waitForEvent("requestfailed", (request) => request.url().includes("/search")),
      button(page, "Cancel").click(),
    ]);
    await shows(card(page, "Browse"), "Cancelled");
  },

  "the keyboard reaches pages, keys and the search": async ({ ui }) => {
    const page = await ui.open("/");
    await page.keyboard.type("gk");
    await page.getByTitle("/registry/pods/").waitFor();
    await page.keyboard.press("/");
    await page.locator("input:focus").waitFor();
    await page.keyboard.press("Tab");
    for (const key of ["ArrowDown", "ArrowRight"]) await page.keyboard.press(key);
    await page.getByTitle("/app/cut-envelope").waitFor();
    for (const key of ["ArrowRight", "ArrowDown", "Enter"]) await page.keyboard.press(key);
    await shows(card(page, "Selection").getByRole("heading"), "/app/<img");
    await page.keyboard.press("?");
    await shows(page.getByRole("dialog"), "Time travel");
    await page.keyboard.press("Escape");
    await page.locator("[role=treeitem]:focus").waitFor();
  },

  "leases, users and roles can be seen": async ({ ui, member }) => {
    await member.call("lease/grant", { ID: 0xabc, TTL: 7200 });
    await member.put("/locks/a", "held", String(0xabc));
    await member.call("auth/role/add", { name: "reader" });
    await member.call("auth/role/grant", {
      name: "reader",
      perm: { key: base64("/app/"), range_end: base64("/app0") },
    });
    await member.call("auth/user/add", { name: "<b>ada</b>", options: { no_password: true } });
    await member.call("auth/user/grant", { user: "<b>ada</b>", role: "reader" });
    const page = await ui.open("/keys?key=/locks/a");
    await link(page, /^0*abc$/).click();
    await shows(page.locator("tr[aria-current=true]"), /abc\s*2 h.*\/locks\/a/);
    await link(page, "Users and roles").click();
    await shows(card(page, "Users"), /<b>ada<\/b>\s*reader/);
    await shows(card(page, "Roles"), /reader\s*read prefix \/app\//);
  },

  "Binnacle names its busiest clients, and etcd says that it cannot": async ({ ui, server, member }) => {
    await member.range("/registry/", "/registry0");
    const page = await ui.open("/traffic");
    if (server === "etcd") return shows(page.locator("main"), "No figures on the clients of m1");
    await shows(card(page, "Busiest clients"), "127.0.0.1");
    await shows(card(page, "Costliest reads"), "/registry/");
  },
};
