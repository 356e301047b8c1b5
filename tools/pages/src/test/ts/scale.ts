// A million keys, 40 ms away: the first pages within 3 s, and the console within 400 MB.
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { Console, openBrowser } from "./support/Console.js";
import { base64, Member } from "./support/Member.js";
import { link } from "./support/seeing.js";

const KEYS = 1_000_000;
const TXN_KEYS = 125;
const ROUND_TRIP_MILLIS = 40;
const COUNT_MILLIS_MAX = 900_000;

/** The address of a link to the member that holds all bytes back for half a round trip. */
async function distant({ url }: Member): Promise<string> {
  const relay = (from: Socket, to: Socket) =>
    from
      .setNoDelay()
      .on("data", (part) => setTimeout(() => to.write(part), ROUND_TRIP_MILLIS / 2))
      .on("error", () => to.destroy())
      .on("close", () => to.destroy());
  const listener = createServer((near) => {
    const far = connect(Number(new URL(url).port), "127.0.0.1");
    relay(near, far);
    relay(far, near);
  });
  await once(listener.listen(0, "127.0.0.1").unref(), "listening");
  return `http://127.0.0.1:${(listener.address() as AddressInfo).port}`;
}

const keyOf = (at: number) =>
  `/kind${Math.floor(at / 50_000)}/group-${Math.floor(at / 100) % 500}/object-${(at * 2654435761).toString(16)}`;

const browser = await openBrowser();
for (const server of ["etcd", "Binnacle"] as const) {
  const member = await Member.start(server, "empty");
  const value = base64("v".repeat(100));
  for (let first = 0; first < KEYS; first += TXN_KEYS) {
    await member.call("kv/txn", {
      success: Array.from({ length: TXN_KEYS }, (_, index) => ({
        request_put: { key: base64(keyOf(first + index)), value },
      })),
    });
  }
  const ui = await Console.start(browser, `--endpoints=${await distant(member)}`);
  const { page } = ui;
  const elapsed = () => page.evaluate(() => Math.round(performance.now()));
  await page.locator(".verdict").waitFor();
  const first = await elapsed();
  await link(page.getByRole("banner"), "Keys").click();
  await page.getByTitle("/kind0/").waitFor();
  const keys = (await elapsed()) - first;
  await page.getByText("1,000,000 keys").waitFor({ timeout: COUNT_MILLIS_MAX });
  const counted = await elapsed();
  for (const address of ["/history", "/space", "/traffic", "/leases", "/time?at=7500"]) await ui.open(address);
  const peak = ui.program.peakMegabytes();
  console.log(`${server}: first page ${first} ms, Keys ${keys} ms, counted after ${counted} ms, peak ${peak} MB`);
  assert.ok(first < 3000 && keys < 3000 && peak < 400);
  ui.checkFaults();
  await Promise.all([ui.stop(), member.program.kill()]);
}
await browser.close();
