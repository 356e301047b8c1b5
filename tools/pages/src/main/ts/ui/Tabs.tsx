export interface Tab {
  title: string;
  href: string;
  current: boolean;
}

/** A choice between views. Each is a link, so each has an address. */
export function Tabs({ label, tabs }: { label: string; tabs: Tab[] }) {
  return (
    <nav class="tabs" aria-label={label}>
      {tabs.map(({ title, href, current }) => (
        <a key={title} href={href} aria-current={current}>
          {title}
        </a>
      ))}
    </nav>
  );
}
