import type { Browser } from "playwright-core";
import type { Console } from "./Console.js";
import type { Member, Server } from "./Member.js";

/** The shop's cluster on one of the servers, with a console that may write. */
export interface Stage {
  server: Server;
  browser: Browser;
  member: Member;
  ui: Console;
}

/** Tests by the claim that each proves. They run in order. */
export type Claims<T = Stage> = Record<string, (stage: T) => Promise<void>>;
