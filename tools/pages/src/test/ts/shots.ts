// Takes pictures of the demo into the directory that is named, at two sizes and in both themes.
import { join } from "node:path";
import { Console, openBrowser } from "./support/Console.js";
import { button, card, link } from "./support/seeing.js";

const SIZES = { small: { width: 1280, height: 600 }, large: { width: 1920, height: 1080 } };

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

await ui.open("/history");
await link(card(page, "Large deletions"), "Undo").first().click();
await page.locator(".diff").waitFor();
await shoot("undo-plan");
await button(page, "Export").click();
await shoot("export");
await ui.open("/history");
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
  kubernetes: "/kubernetes",
  events: "/kubernetes?kind=events",
  folder: "/keys?prefix=/config/checkout/",
  copy: "/keys?copy=/config/&to=/old/",
  import: "/keys?import=1",
  changes: "/history?last=10m",
  deleted: "/history?key=/registry/namespaces/staging",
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
