import assert from "node:assert/strict";
import type { Console } from "./support/Console.js";
import type { Claims } from "./support/Stage.js";
import { button, card, link, press, shows } from "./support/seeing.js";

const PASSWORD = /not-a-real-password|bm90LWEtcmVhbC1/;

/** What is the same on any source of the shop's data. */
export const CONTROLS: Claims<{ ui: Console }> = {
  "a search looks into decoded values, and can be cancelled": async ({ ui }) => {
    const page = await ui.open("/keys?q=oomkilled");
    await shows(page.locator(".list mark"), "OOMKilled");
    await link(page, /web-7686c4d56c-9j6xw/)
      .first()
      .click();
    await shows(card(page, "Selection"), "web-7686c4d56c-9j6xw");
    // The shop is searched too quickly for a click, so the request is held up on its way.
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
    await press(page, "ArrowDown", "ArrowRight");
    await page.getByTitle("/app/cut-envelope").waitFor();
    await press(page, "ArrowRight", "ArrowDown", "Enter");
    await shows(card(page, "Selection").getByRole("heading"), "/app/<img");
    await page.keyboard.press("?");
    await shows(page.getByRole("dialog"), "History");
    await page.keyboard.press("Escape");
    await page.locator("[role=treeitem]:focus").waitFor();
  },

  "a secret is masked until it is asked for, and again after that": async ({ ui }) => {
    const page = await ui.open("/keys?key=/registry/secrets/shop/plain");
    await shows(card(page, "Selection"), "password:");
    assert.doesNotMatch(await page.content(), PASSWORD);
    await button(page, "Reveal secrets").click();
    await shows(card(page, "Selection"), PASSWORD);
    await page.getByTitle("/registry/secrets/shop/applied").click();
    await shows(card(page, "Selection"), "last-applied-configuration");
    assert.doesNotMatch(await page.content(), PASSWORD);
    await link(page, "Revisions").click();
    await shows(page.locator(".diff"), "kind: Secret");
    assert.doesNotMatch(await page.content(), PASSWORD);
    await ui.open("/keys?q=bm90LWEtcmVhbC1");
    await shows(card(page, "Browse"), "Nothing matches");
  },

  "a browser without the token sees only how to get it, and the token leaves the address": async ({ ui }) => {
    const page = await ui.context.newPage();
    await page.goto(`${ui.origin}/icon.svg`);
    await page.evaluate(() => localStorage.clear());
    await page.goto(`${ui.origin}/keys#token=wrong`);
    await shows(page.locator("h1"), "Open the link that the console printed");
    await page.goto(ui.url.replace("/#", "/keys#"));
    await page.getByRole("tree").waitFor();
    assert.equal(page.url(), `${ui.origin}/keys`);
    await page.close();
  },
};
