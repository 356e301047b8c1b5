import type { Console } from "./support/Console.js";
import type { Claims } from "./support/Stage.js";
import { button, card, checkAccessible, link, shows } from "./support/seeing.js";

export const SNAPSHOT: Claims<{ ui: Console }> = {
  "a snapshot shows its past, and offers no undo": async ({ ui }) => {
    const page = await ui.open("/");
    await shows(page.locator(".stats"), /Revision\s*1056/);
    await ui.open("/keys?key=/registry/namespaces/staging&at=953");
    await shows(card(page, "Selection"), "phase: Active");
    await ui.open("/undo");
    await shows(page.locator("main"), "A snapshot is never written");
  },

  "the encryption configuration opens a secret on request": async ({ ui }) => {
    const page = await ui.open("/keys?key=/registry/secrets/shop/rotated&at=1032");
    await button(page, "Reveal secrets").click();
    await shows(card(page, "Selection"), "k8s:enc:secretbox:v1:secretbox-1", btoa("not-a-real-password-a-rotated"));
  },

  "a moment that does not exist leads back to one that does": async ({ ui }) => {
    const page = await ui.open("/space?at=yesterweek");
    await link(page, "Show the present").click();
    await shows(card(page, "Largest keys"), "price-list");
  },

  "axe finds nothing serious in the views of a key and of the past": async ({ ui }) => {
    for (const address of [
      "/keys?key=/registry/configmaps/shop/flags&at=1005",
      "/keys?q=OOMKilled",
      "/history?key=/registry/deployments/shop/web&revision=453",
      "/history?key=/registry/pods/shop/web-7686c4d56c-9j6xw&view=life",
      "/time?at=953&to=1001",
      "/nowhere",
    ]) {
      await checkAccessible(await ui.open(address));
    }
  },
};
