import assert from "node:assert/strict";
import { Console } from "./support/Console.js";
import type { Claims } from "./support/Stage.js";
import { button, card, link, shows } from "./support/seeing.js";

/** These leave the stage broken, so they come last. */
export const OUTAGE: Claims = {
  "a console that starts without a quorum says so, shows the keys, and is read-only by default": async (stage) => {
    await stage.member.put("/last", "words");
    await stage.member.loseQuorum();
    const ui = await Console.start(stage.browser, `--endpoints=${stage.member.url}`, "--command-timeout=2s");
    try {
      const { page } = ui;
      await shows(page.locator(".verdict.bad"), /quorum/);
      await shows(page.locator(".stats"), "No quorum");
      await shows(card(page, "Members"), "unstarted");
      await link(page, "Keys").click();
      await page.getByTitle("/last").click();
      await shows(card(page, "Selection"), "words");
      assert.equal(await button(page, /^(Edit|Delete|New key)$/).count(), 0);
      ui.checkFaults();
    } finally {
      await ui.stop();
    }
  },

  "a page says when the console has stopped": async ({ ui }) => {
    await ui.program.kill();
    await link(ui.page, "Leases").click();
    await shows(ui.page.getByRole("alert"), "Check that binnacle console is still running");
  },
};
