import assert from "node:assert/strict";
import type { Console } from "./support/Console.js";
import type { Claims } from "./support/Stage.js";
import { button, card, checkAccessible, link, shows } from "./support/seeing.js";

export const DEMO: Claims<{ ui: Console }> = {
  "the demo has three members and a fresh backup": async ({ ui }) => {
    await shows(ui.page.locator(".stats"), "Voters serving: 3 of 3", "Up to revision");
  },

  "axe finds nothing serious on any page, nor in an undo": async ({ ui }) => {
    const page = await ui.open("/");
    const pages = await page.getByRole("navigation", { name: "Pages" }).getByRole("link").all();
    assert.equal(pages.length, 9);
    for (const one of pages) {
      await one.click();
      await ui.settled();
      await checkAccessible(page);
    }
    await link(page.getByRole("banner"), "Undo").click();
    await link(card(page, "Large deletions"), "Undo").first().click();
    await page.locator(".diff").waitFor();
    await checkAccessible(page);
    await button(page, /^Put back/).click();
    await checkAccessible(page);
  },

  "a time before all that is known leads to the first moment, and says so": async ({ ui }) => {
    const page = await ui.open("/time?at=1h+ago");
    await shows(card(page, "The moment shown"), "Revision", "the first moment known since “1h ago”");
  },
};
