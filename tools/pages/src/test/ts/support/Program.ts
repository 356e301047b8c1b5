import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";

/** The repository, as seen from tools/pages/target/js/test/ts/support. */
export const ROOT = fileURLToPath(new URL("../../../../../../..", import.meta.url));
export const PATIENCE_MILLIS = 60_000;

const OUTPUT_LENGTH_MAX = 20_000;
const SCRATCH = mkdtempSync(join(tmpdir(), "binnacle-pages-"));
const running = new Set<ChildProcess>();

/** The programs end before an optimizing compiler or a cache of classes pays off. */
export const ENVIRONMENT = {
  ...process.env,
  BINNACLE_AOT: "off",
  BINNACLE_JAVA_OPTS: `-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=${SCRATCH}`,
  TMPDIR: SCRATCH,
};

/** Also ends what a failed start has left, which would keep the tests from exiting. */
export function cleanUp(): void {
  for (const child of running) child.kill("SIGKILL");
  rmSync(SCRATCH, { recursive: true, force: true, maxRetries: 5 });
}

process.on("exit", cleanUp).on("SIGTERM", () => process.exit(1));

export function newDirectory(): string {
  return mkdtempSync(join(SCRATCH, "part-"));
}

/** A process that ends with the tests at the latest. */
export class Program {
  readonly #child: ChildProcess;
  #output = "";

  constructor(command: string, parameters: string[]) {
    this.#child = spawn(command, parameters, { env: ENVIRONMENT, stdio: ["ignore", "pipe", "pipe"] });
    const keep = (text: unknown) => {
      this.#output = (this.#output + text).slice(-OUTPUT_LENGTH_MAX);
    };
    this.#child.stdout?.on("data", keep);
    this.#child.stderr?.on("data", keep);
    this.#child.on("error", keep).on("close", () => running.delete(this.#child));
    running.add(this.#child);
  }

  /** Asks until there is an answer, and fails with the program's output if it ends first. */
  async until<T>(ask: (output: string) => Promise<T | undefined> | T | undefined): Promise<T> {
    for (const end = Date.now() + PATIENCE_MILLIS; running.has(this.#child) && Date.now() < end; await setTimeout(50)) {
      const answer = await ask(this.#output);
      if (answer) return answer;
    }
    throw new Error(`${this.#child.spawnargs.join(" ")} did not get ready:\n${this.#output}`);
  }

  peakMegabytes(): number {
    return Math.round(
      Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${this.#child.pid}/status`, "utf8"))?.[1]) * 1.024e-3,
    );
  }

  async kill(): Promise<void> {
    if (running.has(this.#child) && this.#child.kill("SIGKILL")) await once(this.#child, "close");
  }
}
