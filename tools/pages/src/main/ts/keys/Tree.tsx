import { useLayoutEffect, useState } from "preact/hooks";
import type { Key } from "../api/contract";
import { useAbout } from "../app/about";
import { foldersOf } from "../ui/Crumbs";
import { Branch, type TreeState } from "./Branch";
import type { Feed } from "./useFeed";

/** The keys by folder. All rows are siblings in the document, so the keyboard just walks them. */
export function Tree({ selected, feed }: { selected: Key; feed: Feed }) {
  const { kubernetesPrefix } = useAbout();
  const [opened, setOpened] = useState(new Map(foldersOf(kubernetesPrefix).map((folder) => [folder, true])));
  const [entered, setEntered] = useState(false);
  useLayoutEffect(() => {
    const above = foldersOf(selected).map((folder): [Key, boolean] => [folder, true]);
    setOpened((old) => new Map([...old, ...above.filter(([folder]) => folder !== selected || !old.has(folder))]));
  }, [selected]);
  const state: TreeState = {
    selected,
    feed,
    opened,
    setOpen: (folder, open) => setOpened((old) => new Map(old).set(folder, open)),
  };
  return (
    <div
      class="tree"
      role="tree"
      aria-label="Keys"
      tabIndex={entered ? -1 : 0}
      onFocus={({ currentTarget: tree }) => {
        if (tree.matches(":focus-visible")) (rowsOf(tree, "[aria-selected=true]")[0] ?? rowsOf(tree)[0])?.focus();
      }}
      onFocusIn={() => setEntered(true)}
      onFocusOut={() => setEntered(false)}
      onKeyDown={(event) => move(event, rowsOf(event.currentTarget))}
    >
      <Branch prefix="" level={1} tree={state} />
    </div>
  );
}

function rowsOf(tree: HTMLElement, filter = ""): HTMLElement[] {
  return [...tree.querySelectorAll<HTMLElement>(`[role=treeitem]${filter}`)];
}

function move(event: KeyboardEvent, rows: HTMLElement[]): void {
  const at = rows.indexOf(event.target as HTMLElement);
  const level = Number(rows[at]?.ariaLevel);
  const targets: Record<string, HTMLElement | undefined> = {
    ArrowDown: rows[at + 1],
    ArrowUp: rows[at - 1],
    ArrowRight: Number(rows[at + 1]?.ariaLevel) > level ? rows[at + 1] : undefined,
    ArrowLeft: rows.slice(0, at).findLast((row) => Number(row.ariaLevel) < level),
    Home: rows[0],
    End: rows.at(-1),
  };
  if (event.defaultPrevented || event.altKey || !(event.key in targets)) return;
  event.preventDefault();
  targets[event.key]?.focus();
}
