import { base64 } from "./support/Member.js";
import type { Claims } from "./support/Stage.js";
import { card, link, shows } from "./support/seeing.js";

export const BROWSING: Claims = {
  "the first page says that the cluster is well, and charts its requests": async ({ ui, server }) => {
    const page = await ui.open("/");
    await shows(page.locator(".verdict"), "healthy");
    const release = server === "etcd" ? "3\\.7" : "(?!3\\.7)\\d";
    await shows(card(page, "Members"), new RegExp(`m1\\s*leader\\s*healthy.*${server} ${release}`));
    await shows(card(page, "Members"), "Mean disk sync");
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
