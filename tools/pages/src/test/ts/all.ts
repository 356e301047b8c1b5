import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import "./units.js";
import { BROWSING } from "./browsing.js";
import { DEMO } from "./demo.js";
import { OUTAGE } from "./outage.js";
import { SAFETY } from "./safety.js";
import { SNAPSHOT } from "./snapshot.js";
import { STORY } from "./story.js";
import { Console, openBrowser } from "./support/Console.js";
import { Member, RECORDED, recordedSnapshot } from "./support/Member.js";
import type { Claims, Stage } from "./support/Stage.js";
import { WRITING } from "./writing.js";

const browser = await openBrowser();
after(() => browser.close());

function suite<T extends { ui: Console; member?: Member }>(name: string, start: () => Promise<T>, claims: Claims<T>) {
  describe(name, () => {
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

for (const server of ["Binnacle", "etcd"] as const) {
  const start = async (): Promise<Stage> => {
    const member = await Member.start(server);
    return { server, browser, member, ui: await Console.start(browser, `--endpoints=${member.url}`, "--allow-writes") };
  };
  suite(`on ${server}`, start, { ...STORY, ...BROWSING, ...SAFETY, ...WRITING, ...OUTAGE });
}

const keys = `--encryption-config=${join(RECORDED, "encryption.yaml")}`;
suite(
  "on a snapshot",
  async () => ({ ui: await Console.start(browser, `--snapshot=${recordedSnapshot()}`, keys) }),
  SNAPSHOT,
);
suite("on the demo", async () => ({ ui: await Console.start(browser, "--demo") }), DEMO);
