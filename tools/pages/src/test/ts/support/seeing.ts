import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import axe from "axe-core";
import type { Locator, Page } from "playwright-core";

export function card(page: Page, name: string): Locator {
  return page.getByRole("region", { name, exact: true });
}

export function button(within: Page | Locator, name: string | RegExp): Locator {
  return within.getByRole("button", { name, exact: true });
}

export function link(within: Page | Locator, name: string | RegExp): Locator {
  return within.getByRole("link", { name, exact: true });
}

export async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

/** Presses a plan's button, confirms, and waits until the result has all of these texts. */
export async function putBack(page: Page, name: string | RegExp, ...result: string[]): Promise<void> {
  await button(page, name).click();
  await button(page.getByRole("dialog"), "Put back").click();
  await shows(card(page, "Result"), ...result);
}

/** Clicks, and returns the file that the browser saves. */
export async function download(control: Locator): Promise<Buffer> {
  const [saved] = await Promise.all([control.page().waitForEvent("download"), control.click()]);
  return readFileSync(await saved.path());
}

/** Waits until the element has all of these texts, and fails with what it has instead. */
export async function shows(element: Locator, ...texts: (string | RegExp)[]): Promise<void> {
  for (const text of texts) {
    await element
      .filter({ hasText: text })
      .first()
      .waitFor({ state: "attached" })
      .catch(async () => assert.fail(`${text} is not in ${element}: ${await element.page().innerText("body")}`));
  }
}

/** Fails on a serious or critical finding of axe. The second theme differs only in its colours. */
export async function checkAccessible(page: Page): Promise<void> {
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(axe.source);
  for (const [colorScheme, runOnly] of [["dark", ["color-contrast"]], ["light"]] as const) {
    await page.emulateMedia({ colorScheme });
    const findings = await page.evaluate(
      async (options) => {
        const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(options);
        return violations
          .filter(({ impact }) => impact === "serious" || impact === "critical")
          .flatMap(({ id, nodes }) => nodes.slice(0, 3).map((node) => `${id}: ${node.html} ${node.failureSummary}`));
      },
      { resultTypes: ["violations"], ...(runOnly && { runOnly: [...runOnly] }) } as axe.RunOptions,
    );
    assert.deepEqual(findings, [], `${page.url()} in the ${colorScheme} theme`);
  }
}
