import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { newDirectory, PATIENCE_MILLIS, Program, ROOT } from "./Program.js";

const ETCD = process.env.BINNACLE_ETCD37 ?? join(ROOT, "proof/interop/target/etcd37");
const SERVERS = { Binnacle: join(ROOT, "bin/etcd"), etcd: join(ETCD, "server") };
/** Where tools/pages/check has written the ShopCluster of the Java tests, whose source tells its history. */
const SHOP = join(ROOT, "tools/pages/target/shop");
export const SHOP_SNAPSHOT = join(SHOP, "snapshot.db");
export const SHOP_KEYS = join(SHOP, "encryption.yaml");

export type Server = keyof typeof SERVERS;

/** Addresses on loopback that the system has just found free. */
async function freeUrls(count: number): Promise<string[]> {
  const listeners = Array.from({ length: count }, () => createServer().listen(0, "127.0.0.1"));
  await Promise.all(listeners.map((listener) => once(listener, "listening")));
  const urls = listeners.map((listener) => `http://127.0.0.1:${(listener.address() as AddressInfo).port}`);
  await Promise.all(listeners.map((listener) => once(listener.close(), "close")));
  return urls;
}

export const base64 = (text: string | Buffer) => Buffer.from(text).toString("base64");

/** The only member of a cluster that holds the shop's data. The tests reach it through the JSON API. */
export class Member {
  private constructor(
    readonly url: string,
    readonly program: Program,
  ) {}

  static async start(server: Server, content: "shop" | "empty" = "shop"): Promise<Member> {
    const [url = "", peer = ""] = await freeUrls(2);
    const data = join(newDirectory(), "data");
    const identity = [
      "--name=m1",
      `--data-dir=${data}`,
      `--initial-cluster=m1=${peer}`,
      `--initial-advertise-peer-urls=${peer}`,
    ];
    if (content === "shop")
      execFileSync(join(ETCD, "etcdutl"), ["snapshot", "restore", SHOP_SNAPSHOT, ...identity], { stdio: "pipe" });
    const urls = [`--listen-client-urls=${url}`, `--advertise-client-urls=${url}`, `--listen-peer-urls=${peer}`];
    const member = new Member(url, new Program(SERVERS[server], [...identity, ...urls, "--bcrypt-cost=4"]));
    await member.program.until(async () => (await fetch(`${url}/health`).catch(() => undefined))?.ok);
    return member;
  }

  async call<T>(path: string, request: object): Promise<T> {
    const signal = AbortSignal.timeout(PATIENCE_MILLIS);
    const response = await fetch(`${this.url}/v3/${path}`, { method: "POST", body: JSON.stringify(request), signal });
    const text = await response.text();
    assert.ok(response.ok, text);
    return JSON.parse(text);
  }

  /** Returns the revision. */
  async put(key: string | Buffer, value: string, lease?: string): Promise<string> {
    const request = { key: base64(key), value: base64(value), lease };
    return (await this.call<{ header: { revision: string } }>("kv/put", request)).header.revision;
  }

  /** The keys from the first to before the last, with their values in base64. */
  async range(first: string, end: string, revision = 0): Promise<Map<string, string>> {
    const request = { key: base64(first), range_end: base64(end), revision };
    const { kvs = [] } = await this.call<{ kvs?: { key: string; value: string }[] }>("kv/range", request);
    return new Map(kvs.map(({ key, value }) => [atob(key), value]));
  }

  async get(key: string): Promise<string | undefined> {
    const value = (await this.range(key, "")).get(key);
    return value && Buffer.from(value, "base64").toString();
  }

  /** Deletes one key, or the keys from it to before the end. */
  async delete(key: string, end = ""): Promise<void> {
    await this.call("kv/deleterange", { key: base64(key), range_end: base64(end) });
  }

  /** Deletes the matching keys of Kubernetes. */
  async deleteAll(pattern: RegExp): Promise<void> {
    for (const key of (await this.range("/registry/", "/registry0")).keys()) {
      if (pattern.test(key)) await this.delete(key);
    }
  }

  /** Saves one with etcd's own tool, and returns the file. */
  snapshot(): string {
    const file = join(newDirectory(), "night.db");
    execFileSync(join(ETCD, "etcdctl"), [`--endpoints=${this.url}`, "snapshot", "save", file], { stdio: "pipe" });
    return file;
  }

  /** Adds a voter that never starts, so that this one is no majority. */
  async loseQuorum(): Promise<void> {
    await this.call("cluster/member/add", { peerURLs: await freeUrls(1) });
  }
}
