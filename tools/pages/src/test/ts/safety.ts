import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Claims } from "./support/Stage.js";
import { card, link, shows } from "./support/seeing.js";

const MARKUP = '<img src=x onerror="document.title=1">';

export const SAFETY: Claims = {
  "hostile keys and values stay text on every page": async ({ ui, member }) => {
    const key = `/app/${MARKUP}`;
    await member.put(key, `</span><script>document.title=2</script>${MARKUP}`);
    const page = await ui.open(`/keys?q=onerror&key=${encodeURIComponent(key)}`);
    const staysText = async () => {
      await shows(page.locator("main"), MARKUP);
      assert.equal(await page.locator("main :is(img, script)").count(), 0);
      assert.match(await page.title(), /Binnacle/);
    };
    await shows(card(page, "Selection"), "<script>document.title=2</script>");
    await staysText();
    await link(page, "Revisions").click();
    await shows(page.locator(".diff .added"), "<script>");
    await staysText();
    for (const address of [
      "/keys?prefix=/app/",
      "/history?prefix=/app/",
      "/space?prefix=/app/",
      "/time?at=1051&to=1055",
      "/undo?at=1052&prefix=/app/",
    ]) {
      await ui.open(address);
      await staysText();
    }
  },

  "a page of another origin can neither read, write nor frame the console": async ({ ui, member }) => {
    const foreign = createServer((_, response) =>
      response.setHeader("Content-Type", "text/html").end("<p>Another site"),
    );
    await once(foreign.listen(0, "127.0.0.1"), "listening");
    const page = await ui.context.newPage();
    try {
      await page.goto(`http://127.0.0.1:${(foreign.address() as AddressInfo).port}/`);
      const session = await ui.page.evaluate(() => localStorage.getItem("session"));
      const outcomes = await page.evaluate(
        async ({ origin, session }) => {
          const headers = { Authorization: `Bearer ${session}`, "Content-Type": "application/json" };
          const body = JSON.stringify({ key: "/foreign", value: "x", modRevision: 0 });
          const tries = [
            fetch(`${origin}/api/about`, { headers }),
            fetch(`${origin}/api/put`, { method: "POST", headers, body }),
            fetch(`${origin}/api/put`, { method: "POST", mode: "no-cors", credentials: "include", body }),
          ];
          const frame = document.body.appendChild(Object.assign(document.createElement("iframe"), { src: origin }));
          await new Promise((loaded) => frame.addEventListener("load", loaded));
          return (await Promise.allSettled(tries)).map((one) => one.status === "fulfilled" && one.value.ok);
        },
        { origin: ui.origin, session },
      );
      assert.deepEqual(outcomes, [false, false, false]);
      assert.equal(await member.get("/foreign"), undefined);
      assert.deepEqual(
        page
          .frames()
          .slice(1)
          .map((frame) => frame.url()),
        ["chrome-error://chromewebdata/"],
      );
    } finally {
      await page.close();
      foreign.close();
    }
  },
};
