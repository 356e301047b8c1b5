import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { type Browser, type BrowserContext, chromium, type Page } from "playwright-core";
import { PATIENCE_MILLIS, Program, ROOT } from "./Program.js";

const OFFLINE = ["--disable-background-networking", "--disable-component-update", "--disable-sync", "--disable-quic"];

export function openBrowser(): Promise<Browser> {
  const places = (process.env.PATH ?? "").split(delimiter).map((directory) => join(directory, "chromium"));
  const executablePath = process.env.CHROME_BIN ?? places.find((place) => existsSync(place));
  assert.ok(executablePath, "Chromium is not on PATH: install it, or name it in CHROME_BIN");
  return chromium.launch({ executablePath, args: [...OFFLINE, "--disable-gpu", "--no-first-run"] });
}

/** A running binnacle console, and a browser's tab that is signed in to it. */
export class Console {
  /** Scripts that failed, breaches of the policy, and requests to other places. */
  readonly #faults: string[] = [];
  readonly origin: string;

  private constructor(
    readonly program: Program,
    readonly url: string,
    readonly context: BrowserContext,
    readonly page: Page,
  ) {
    this.origin = new URL(url).origin;
    page.on("pageerror", (error) => this.#faults.push(String(error)));
    page.on("dialog", (dialog) => this.#faults.push(`dialog: ${dialog.message()}`));
    page.on("request", (request) => request.url().startsWith(this.origin) || this.#faults.push(request.url()));
    page.on("response", (response) => response.status() === 500 && this.#faults.push(`500: ${response.url()}`));
    page.on("console", (message) => {
      const failedCall = message.text().startsWith("Failed to load resource");
      if (message.type() === "error" && !failedCall) this.#faults.push(message.text());
    });
  }

  static async start(browser: Browser, ...flags: string[]): Promise<Console> {
    const program = new Program(join(ROOT, "bin/binnacle"), ["console", "--listen=127.0.0.1:0", ...flags]);
    const context = await browser.newContext({ viewport: { width: 1100, height: 700 }, reducedMotion: "reduce" });
    context.setDefaultTimeout(PATIENCE_MILLIS / 2);
    const page = await context.newPage();
    const url = await program.until((output) => /^(http:\S+#token=\S+)\n/m.exec(output)?.[1]);
    const started = new Console(program, url, context, page);
    await page.goto(url);
    await page.getByRole("navigation", { name: "Pages" }).waitFor();
    return started;
  }

  /** Shows an address afresh. Loading the document would cost more than most tests, so it goes by the router. */
  async open(address: string): Promise<Page> {
    await this.page.evaluate(
      async (addresses) => {
        for (const one of addresses) {
          history.pushState(null, "", one);
          dispatchEvent(new PopStateEvent("popstate"));
          await new Promise((rendered) => setTimeout(rendered));
        }
        (document.activeElement as HTMLElement).blur();
      },
      ["/nowhere", address],
    );
    await this.settled();
    return this.page;
  }

  /** Waits until nothing on the page is loading. */
  async settled(): Promise<void> {
    await this.page.locator("h1").waitFor();
    await this.page.locator("[aria-busy=true], progress").first().waitFor({ state: "detached" });
  }

  /** Fails if anything went wrong in the tab since the last call. */
  checkFaults(): void {
    assert.deepEqual(this.#faults.splice(0), []);
  }

  async stop(): Promise<void> {
    await this.context.close();
    await this.program.kill();
  }
}
