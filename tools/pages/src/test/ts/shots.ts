// Takes pictures of the demo into the directory that is named, at two sizes and in both themes.
import { join } from "node:path";
import { Console, openBrowser } from "./support/Console.js";
import { card, link } from "./support/seeing.js";

const SIZES = { wide: { width: 1440, height: 900 }, narrow: { width: 820, height: 1100 } };

const browser = await openBrowser();
const ui = await Console.start(browser, "--demo");
const { page } = ui;

async function shoot(name: string): Promise<void> {
  await ui.settled();
  for (const [size, viewport] of Object.entries(SIZES)) {
    await page.setViewportSize(viewport);
    for (const colorScheme of ["light", "dark"] as const) {
      await page.emulateMedia({ colorScheme });
      await page.screenshot({ path: join(process.argv[2] ?? ".", `${name}-${size}-${colorScheme}.png`) });
    }
  }
}

await ui.open("/undo");
await link(card(page, "Large deletions"), "Undo").first().click();
await page.locator(".diff").waitFor();
await shoot("undo-plan");
await ui.open("/time");
await link(page.getByRole("row", { name: /Namespace .* deleted/ }).first(), "What changed").click();
await page.locator(".diff").waitFor();
await shoot("time");
await ui.open("/history?kind=deleted&prefix=/registry/pods/");
await link(page, /^\/registry\/pods\//)
  .first()
  .click();
await link(page, "Pod's life").click();
await shoot("life");

for (const [name, address] of Object.entries({
  keys: "/keys?key=/registry/deployments/shop/web",
  search: "/keys?q=image",
  history: "/history",
  revisions: "/history?key=/registry/deployments/shop/web",
  undo: "/undo",
  space: "/space",
  traffic: "/traffic",
  leases: "/leases",
  access: "/access",
  cluster: "/",
})) {
  await ui.open(address);
  await shoot(name);
}
ui.checkFaults();
await ui.stop();
await browser.close();
