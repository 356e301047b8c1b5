import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Child, Folder, Key } from "../api/contract";
import { useApi } from "../api/useApi";
import { link, moment } from "../app/router";
import { foldersOf } from "../ui/Crumbs";
import { bytes, compact } from "../ui/format";
import { Icon } from "../ui/Icon";
import type { Feed } from "./useFeed";

export interface TreeState {
  selected: Key;
  feed: Feed;
  opened: Map<Key, boolean>;
  setOpen: (folder: Key, open: boolean) => void;
}

interface Place {
  level: number;
  tree: TreeState;
}

/** The children of a folder, a page at a time, so that the document stays small whatever the folder holds. */
export function Branch({ prefix, level, tree }: Place & { prefix: Key }) {
  const [starts, setStarts] = useState<Key[]>([]);
  const { data, error, preparing, loading, retry } = useApi(
    "GET /api/tree",
    { prefix, from: starts.at(-1), at: moment() },
    { version: tree.feed.versionOf(prefix), again: (folder) => folder.counting !== null && 1000 },
  );
  const sought = useRef<Key>();
  useLayoutEffect(() => {
    if (!data || loading || sought.current === tree.selected) return;
    sought.current = tree.selected;
    const child = childOutside(data, tree.selected, starts.length > 0);
    if (child) setStarts([child]);
  }, [data, loading, tree.selected, starts]);

  if (!data) {
    const waiting = preparing ? `${preparing.what}…` : "Loading…";
    return (
      <Remark level={level} busy={!error} onClick={retry}>
        {error?.message ?? waiting}
      </Remark>
    );
  }
  const { children, next } = data;
  return (
    <>
      {starts.length > 0 && (
        <Remark level={level} onClick={() => setStarts(starts.slice(0, -1))}>
          ↑ Earlier keys
        </Remark>
      )}
      {children.length === 0 && <Remark level={level}>No keys at this moment</Remark>}
      {children.map((child) => (
        <Row key={child.key + child.folder} child={child} only={children.length === 1} level={level} tree={tree} />
      ))}
      {next !== null && (
        <Remark level={level} onClick={() => setStarts([...starts, next])}>
          ↓ Further keys
        </Remark>
      )}
    </>
  );
}

/** The child that leads to the selection, if another page has it. */
function childOutside({ prefix, children, next }: Folder, selected: Key, later: boolean): Key | undefined {
  if (selected === prefix || !selected.startsWith(prefix) || (next === null && !later)) return undefined;
  const child = foldersOf(selected).find((folder) => folder.length > prefix.length) ?? selected;
  return children.some(({ key }) => key === child) ? undefined : child;
}

function Row({ child, only, level, tree }: Place & { child: Child; only: boolean }) {
  const { key, name, folder } = child;
  const row = useRef<HTMLAnchorElement>(null);
  const open = folder && (tree.opened.get(key) ?? only);
  const selected = key === tree.selected;
  useLayoutEffect(() => {
    if (selected) row.current?.scrollIntoView({ block: "nearest" });
  }, [selected]);
  const onKeyDown = (event: KeyboardEvent) => {
    if (!folder || event.altKey || event.key !== (open ? "ArrowLeft" : "ArrowRight")) return;
    event.preventDefault();
    tree.setOpen(key, !open);
  };
  // A new element for each state starts its animation anew, but not for the state that was loaded first.
  const state = `${child.revision} ${child.keys}`;
  const first = useRef(state);
  if (child.keys === null) first.current = "";
  else first.current ||= state;
  return (
    <>
      <a
        ref={row}
        role="treeitem"
        href={link("/keys", folder ? { prefix: key } : { key })}
        tabIndex={-1}
        aria-level={level}
        aria-selected={selected}
        aria-expanded={folder ? open : undefined}
        style={{ "--level": level }}
        title={key}
        onClick={() => folder && tree.setOpen(key, !open)}
        onKeyDown={onKeyDown}
      >
        <Icon name={folder ? "chevron" : "file"} />
        <span class="key">{name || key}</span>
        {first.current && first.current !== state && <i key={state} class="blip" />}
        {folder && <span class="count">{compact(child.keys)}</span>}
        <span class="size">{bytes(child.bytes)}</span>
      </a>
      {open && <Branch prefix={key} level={level + 1} tree={tree} />}
    </>
  );
}

interface RemarkProps {
  level: number;
  busy?: boolean;
  onClick?: () => void;
  children: ComponentChildren;
}

function Remark({ level, busy, ...rest }: RemarkProps) {
  const style = { "--level": level };
  return (
    <button type="button" role="treeitem" tabIndex={-1} aria-level={level} aria-busy={busy} style={style} {...rest} />
  );
}
