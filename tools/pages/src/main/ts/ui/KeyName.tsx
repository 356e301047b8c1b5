import type { Key } from "../api/contract";

/** A key with its last part stressed, as a link if it has an address. */
export function KeyName({ name, href }: { name: Key; href?: string }) {
  const cut = name.lastIndexOf("/", name.length - 2) + 1;
  const Tag = href ? "a" : "span";
  return (
    <Tag class="key" href={href}>
      <span class="muted">{name.slice(0, cut)}</span>
      <wbr />
      {name.slice(cut)}
    </Tag>
  );
}
