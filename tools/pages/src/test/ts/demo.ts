import assert from "node:assert/strict";
import type { Console } from "./support/Console.js";
import type { Claims } from "./support/Stage.js";
import { button, card, checkAccessible, link, press, shows } from "./support/seeing.js";

export const DEMO: Claims<{ ui: Console }> = {
  "the demo has three members and a fresh backup": async ({ ui }) => {
    await shows(ui.page.locator(".stats"), "Voters serving: 3 of 3", "Up to revision");
  },

  "the demo has a day, a pending pod, users and a certificate": async ({ ui }) => {
    await shows(card(ui.page, "Certificates"), "valid");
    const page = await ui.open("/kubernetes?namespace=staging&at=24h+ago");
    await shows(card(page, "pods"), /catalog-.*1\/1\s*Running/);
    await shows(card(await ui.open("/kubernetes?troubled=1"), "pods"), /monthly-report.*Insufficient memory.*Pending/);
    await shows(card(await ui.open("/access"), "Users"), "checkout");
    await ui.open("/history?last=1h");
    await page.getByRole("combobox", { name: "Namespace" }).selectOption("shop");
    await page.getByRole("combobox", { name: "Kind" }).selectOption("configmaps");
    await shows(card(page, "Changes").locator("tbody tr:only-child"), "info → debug", "kubectl-edit");
  },

  "axe finds nothing serious on any page, nor in an undo": async ({ ui }) => {
    const page = await ui.open("/");
    const pages = await page.getByRole("navigation", { name: "Pages" }).getByRole("link").all();
    assert.equal(pages.length, 8);
    for (const one of pages) {
      await one.click();
      await ui.settled();
      await checkAccessible(page);
    }
    await link(page.getByRole("banner"), "History").click();
    await link(card(page, "Large deletions"), "Undo").first().click();
    await page.locator(".diff").waitFor();
    await checkAccessible(page);
    await button(page, /^Put back/).click();
    await checkAccessible(page);
  },

  "the axis of History has one unit": async ({ ui }) => {
    const ticks = (await ui.open("/history")).locator(".slider .axis > span");
    await ticks.first().waitFor();
    const labels = await ticks.allTextContents();
    assert.equal(new Set(labels.map((label) => label.startsWith("revision"))).size, 1, labels.join());
  },

  "the first Tab on History leads to the first Undo": async ({ ui }) => {
    const page = await ui.open("/history");
    await page.reload();
    await ui.settled();
    await press(page, "Tab", "Enter");
    await shows(card(page, "Large deletions").locator("tr:first-child a:focus"), "Undo");
  },

  "a time before all that is known leads to the first moment, and says so": async ({ ui }) => {
    const page = await ui.open("/time?at=48h+ago");
    await shows(card(page, "The moment shown"), "Revision", "the first moment known since “48h ago”");
  },
};
