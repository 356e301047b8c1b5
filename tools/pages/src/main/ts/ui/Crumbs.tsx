import type { Key } from "../api/contract";

/** The folders of a key, from the outermost. A folder is its own last. Colons count before the first slash. */
export function foldersOf(key: Key): Key[] {
  return [...key.matchAll(/\/|:(?<=^[^/]{1,256})/g)].map((slash) => key.slice(0, slash.index + 1));
}

/** A key or prefix whose folders are links. */
export function Crumbs({ name, href }: { name: Key; href: (prefix: Key) => string }) {
  const folders = foldersOf(name.slice(0, -1));
  return (
    <span class="key crumbs">
      {folders.map((folder, index) => (
        <a key={folder} href={href(folder)}>
          {folder.slice(folders[index - 1]?.length)}
        </a>
      ))}
      <strong>{name.slice(folders.at(-1)?.length)}</strong>
    </span>
  );
}
