import { sentence } from "../ui/format";
import type { Failure, Preparing, Progress, SearchLine } from "./contract";
import { type Query, queryOf } from "./query";
import type { Routes } from "./routes";

export type Route = keyof Routes;
export type Takes<R extends Route> = Routes[R][0];
export type Answer<R extends Route> = Routes[R][1];
type Listener = (progress: Progress) => void;

const SESSION = "session";
const PREPARING_PAUSE_MILLIS = 150;
/** The event on the window when the server no longer knows our session. */
export const SIGNED_OUT = "signedout";

/** A call that failed. "offline" means that the console's own process did not answer. */
export class CallError extends Error {
  readonly code: Failure["code"] | "offline";

  constructor(code: CallError["code"], message: string) {
    super(message);
    this.code = code;
  }

  static of(thrown: unknown): CallError {
    return thrown instanceof CallError ? thrown : new CallError("internal", String(thrown));
  }

  /** Whether the same call may succeed later. */
  get passing(): boolean {
    return this.code === "offline" || this.code === "unavailable" || this.code === "busy";
  }
}

export function pause(millis: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, millis));
}

async function send<R extends Route>(route: R, takes: Takes<R>, signal?: AbortSignal): Promise<Response> {
  const [method, path] = route.split(" ");
  const headers = new Headers({ Authorization: `Bearer ${localStorage.getItem(SESSION) ?? ""}` });
  const body = method === "POST" ? JSON.stringify(takes) : null;
  if (body) headers.set("Content-Type", "application/json");
  const address = `${path}${body ? "" : queryOf(takes as Query)}`;
  const response = await fetch(address, { method, headers, body, signal }).catch(() => {
    throw new CallError("offline", "The console does not answer. Check that binnacle console is still running.");
  });
  if (response.ok) return response;
  if (response.status === 401) dispatchEvent(new Event(SIGNED_OUT));
  const failure: Failure = await response.json().catch(() => ({
    code: "internal",
    error: `The console answered with status ${response.status}.`,
  }));
  throw new CallError(failure.code, sentence(failure.error));
}

/** Sends a request, and again for as long as the server prepares the answer or until the signal aborts. */
async function answered<R extends Route>(route: R, takes: Takes<R>, signal?: AbortSignal, onProgress?: Listener) {
  for (;;) {
    const response = await send(route, takes, signal);
    if (response.status !== 202) return response;
    const { preparing }: Preparing = await response.json();
    onProgress?.(preparing);
    await pause(PREPARING_PAUSE_MILLIS);
  }
}

/** Calls a route that answers with one document. */
export function call<R extends Route>(route: R, takes: Takes<R>, signal?: AbortSignal, onProgress?: Listener) {
  return answered(route, takes, signal, onProgress).then((response): Promise<Answer<R>> => response.json());
}

/** Yields the lines of a search as they arrive, a batch at a time. */
export async function* search(takes: Takes<"GET /api/search">, signal: AbortSignal): AsyncGenerator<SearchLine[]> {
  const response = await answered("GET /api/search", takes, signal);
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let read = await reader?.read(); read?.value !== undefined; read = await reader?.read()) {
    const lines = (rest + read.value).split("\n");
    rest = lines.pop() ?? "";
    yield lines.filter(Boolean).map((line) => JSON.parse(line));
  }
}

/** Trades the token of the printed URL for a session, and takes it out of the address bar and the history. */
export async function signIn(): Promise<void> {
  const token = new URLSearchParams(location.hash.slice(1)).get("token");
  if (token === null) return;
  history.replaceState(null, "", location.pathname + location.search);
  localStorage.setItem(SESSION, (await call("POST /api/session", { token })).session);
}
