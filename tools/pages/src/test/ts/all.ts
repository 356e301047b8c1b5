import { after, before, describe, test } from "node:test";
import "./units.js";
import { BACKUPS, startAfterLoss } from "./backups.js";
import { BROWSING } from "./browsing.js";
import { CONTROLS } from "./controls.js";
import { DAILY } from "./daily.js";
import { DEMO } from "./demo.js";
import { JOBS } from "./jobs.js";
import { OBJECTS } from "./objects.js";
import { OUTAGE } from "./outage.js";
import { PLAIN_KEYS } from "./plainKeys.js";
import { REQUESTS } from "./requests.js";
import { SAFETY } from "./safety.js";
import { SNAPSHOT } from "./snapshot.js";
import { STORY } from "./story.js";
import { Console, openBrowser } from "./support/Console.js";
import { Member, SHOP_KEYS, SHOP_SNAPSHOT } from "./support/Member.js";
import { cleanUp } from "./support/Program.js";
import type { Claims, Stage } from "./support/Stage.js";
import { UNDO } from "./undo.js";

const browser = await openBrowser();
after(() => browser.close().finally(cleanUp));

function suite<T extends { ui: Console; member?: Member }>(name: string, start: () => Promise<T>, claims: Claims<T>) {
  describe(name, { concurrency: 1 }, () => {
    let stage: T;
    before(async () => {
      stage = await start();
    });
    after(() => Promise.all([stage.ui.stop(), stage.member?.program.kill()]));
    for (const [claim, prove] of Object.entries(claims)) {
      test(claim, async () => {
        await prove(stage);
        stage.ui.checkFaults();
      });
    }
  });
}

// Much of a test is waiting, so two stages run at a time.
describe("in Chromium", { concurrency: 2 }, () => {
  for (const server of ["Binnacle", "etcd"] as const) {
    const start = async (content?: "empty"): Promise<Stage> => {
      const member = await Member.start(server, content);
      return {
        server,
        browser,
        member,
        ui: await Console.start(browser, `--endpoints=${member.url}`, "--allow-writes"),
      };
    };
    suite(`on ${server}`, start, { ...STORY, ...BROWSING, ...SAFETY, ...UNDO, ...JOBS, ...OUTAGE });
    if (server === "etcd") suite("on a plain store", () => start("empty"), DAILY);
    else suite("on an empty store", () => start("empty"), REQUESTS);
  }

  const keys = `--encryption-config=${SHOP_KEYS}`;
  suite("on a snapshot", async () => ({ ui: await Console.start(browser, `--snapshot=${SHOP_SNAPSHOT}`, keys) }), {
    ...SNAPSHOT,
    ...CONTROLS,
  });
  suite("with backups", () => startAfterLoss(browser), { ...BACKUPS, ...PLAIN_KEYS, ...OBJECTS });
  suite("on the demo", async () => ({ ui: await Console.start(browser, "--demo") }), DEMO);
});
