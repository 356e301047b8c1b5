import type { ComponentChildren } from "preact";
import { useEffect, useErrorBoundary, useLayoutEffect, useRef, useState } from "preact/hooks";
import { SIGNED_OUT } from "../api/client";
import type { About } from "../api/contract";
import { useApi } from "../api/useApi";
import { MomentBar } from "../time/MomentBar";
import { Await } from "../ui/Await";
import { Empty } from "../ui/Empty";
import { Notice } from "../ui/Notice";
import { AboutContext } from "./about";
import { PAGES, type Page } from "./pages";
import { moment, param, useRouter } from "./router";
import { Sidebar } from "./Sidebar";

export function App() {
  const path = useRouter();
  const about = useApi("GET /api/about", {});
  const [signedOut, setSignedOut] = useState(false);
  const main = useRef<HTMLElement>(null);
  const page = PAGES.find((one) => one.path === path);
  const loaded = about.data !== undefined;
  const ownSlider = path === "/time" || (path === "/history" && param("key") === undefined);

  useEffect(() => addEventListener(SIGNED_OUT, () => setSignedOut(true)), []);
  useLayoutEffect(() => {
    if (!loaded) return;
    document.title = `${page?.title ?? "Not found"} · Binnacle`;
    main.current?.scrollTo(0, 0);
    // The next Tab leads into the page, not through the rest of the sidebar.
    if (!main.current?.contains(document.activeElement)) main.current?.focus();
  }, [page, loaded]);

  if (signedOut || about.error?.code === "session") return <SignedOut />;
  if (!about.data) {
    return (
      <main class="alone">
        <Await for={about}>{() => null}</Await>
      </main>
    );
  }
  return (
    <Setting about={about.data} refresh={about.retry}>
      <div class="shell">
        <button type="button" class="skip" onClick={() => main.current?.focus()}>
          Skip to the page
        </button>
        <Sidebar current={page} />
        <main ref={main} tabIndex={-1}>
          {/* On its own page the bar always stands, or it would push the slider from under the pointer. */}
          {(moment() !== undefined || ownSlider) && <MomentBar slider={!ownSlider} />}
          {about.data.source === "snapshot" && path !== "/" && <Damage />}
          {about.data.visiblePrefix && (
            <Notice>
              This console sees only the keys under <code>{about.data.visiblePrefix}</code>.
            </Notice>
          )}
          <Guarded key={path} page={page} />
        </main>
      </div>
    </Setting>
  );
}

/** The pages do not wait for this answer, since the cluster may give none. */
function Setting({ about, refresh, children }: { about: About; refresh: () => void; children: ComponentChildren }) {
  const { data } = useApi(
    "GET /api/tree",
    { prefix: `${about.kubernetesPrefix}namespaces/`, limit: 1 },
    { again: (folder) => folder.children.length === 0 && folder.counting !== null && 1000 },
  );
  // The console learns Kubernetes' prefixes before it counts the keys.
  // biome-ignore lint/correctness/useExhaustiveDependencies: refresh is another function after each render
  useEffect(() => data && refresh(), [data]);
  const kubernetes = Boolean(data?.children.length);
  return <AboutContext.Provider value={{ ...about, kubernetes }}>{children}</AboutContext.Provider>;
}

function Damage() {
  const { data } = useApi("GET /api/cluster", {});
  return data?.verdict === "critical" ? <Notice tone="bad">{data.sentence}</Notice> : null;
}

/** A fault in one page leaves the others in reach. */
function Guarded({ page }: { page?: Page }) {
  const [fault] = useErrorBoundary(reportError);
  if (fault) {
    return (
      <Empty icon="warning" title="This page has failed" level="h1">
        {String(fault)}. Load it again, and report this as a bug if it stays.
      </Empty>
    );
  }
  if (page) return <page.view />;
  return (
    <Empty icon="search" title="There is no such page" level="h1">
      Check the address, or start at <a href="/">the cluster</a>.
    </Empty>
  );
}

function SignedOut() {
  return (
    <main class="alone">
      <Empty icon="lock" title="Open the link that the console printed" level="h1">
        The terminal that runs <code>binnacle console</code> shows an address that ends in <code>#token=…</code>. It
        signs this browser in. Each start prints a new one.
      </Empty>
    </main>
  );
}
