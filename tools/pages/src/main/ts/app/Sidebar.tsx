import { Health } from "../cluster/ClusterPage";
import { Badge } from "../ui/Badge";
import { Icon } from "../ui/Icon";
import { useAbout } from "./about";
import { type Page, usePages } from "./pages";
import { link } from "./router";
import { Shortcuts } from "./Shortcuts";
import { ThemeButton } from "./ThemeButton";

const SOURCES = { cluster: "Cluster", snapshot: "Snapshot", demo: "Demo" };

export function Sidebar({ current }: { current?: Page }) {
  const about = useAbout();
  const pages = usePages().filter(({ partOf }) => !partOf);
  return (
    <header class="sidebar">
      <a class="brand" href={link("/")} title={`Binnacle ${about.version}`}>
        <img src="/icon.svg" alt="" width="26" height="26" />
        <span>Binnacle</span>
      </a>
      <nav aria-label="Pages">
        {pages.map((page) => (
          <a
            key={page.path}
            href={link(page.path)}
            aria-current={page.path === (current?.partOf ?? current?.path) && "page"}
            title={page.title}
          >
            <Icon name={page.icon} />
            <span>{page.title}</span>
          </a>
        ))}
      </nav>
      <div class="source">
        <div class="row">
          <strong>{SOURCES[about.source]}</strong>
          {about.writable ? <Badge tone="warn">Writes allowed</Badge> : <Badge>Read-only</Badge>}
        </div>
        {about.source !== "snapshot" && <Health />}
        <p title={about.name}>{about.name}</p>
        {about.backups && <p title={about.backups}>Backups: {about.backups}</p>}
      </div>
      <div class="tools">
        <ThemeButton />
        <Shortcuts />
      </div>
    </header>
  );
}
