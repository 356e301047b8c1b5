import { useEffect, useState } from "preact/hooks";
import { IconButton } from "../ui/Button";
import { Dialog } from "../ui/Dialog";
import { PAGES, usePages } from "./pages";
import { changed, go, link } from "./router";

const LIST: [keys: string[], what: string][] = [
  [["/"], "Search keys and values, or filter a table of objects"],
  [["n"], "Return to now"],
  [["↑", "↓", "←", "→"], "Move in the tree or the list of resources, and on the slider"],
  [["?"], "Show this list"],
];

function isTyping(event: KeyboardEvent): boolean {
  const inField =
    event.target instanceof Element && event.target.closest("input:not([type=range]), select, textarea, dialog");
  return Boolean(inField) || event.ctrlKey || event.metaKey || event.altKey;
}

function focusSearch(): void {
  if (!["/keys", "/kubernetes"].includes(location.pathname)) go(link("/keys"));
  requestAnimationFrame(() => document.querySelector<HTMLInputElement>("input[type=search]")?.select());
}

/** Listens for the keyboard's shortcuts, and lists them on request. */
export function Shortcuts() {
  const pages = usePages().map((page): [string[], string] => [["g", page.letter], page.title]);
  const [open, setOpen] = useState(false);
  useEffect(() => {
    let previous = "";
    const onKey = (event: KeyboardEvent) => {
      if (isTyping(event)) return;
      const page = previous === "g" && PAGES.find((one) => one.letter === event.key);
      previous = event.key;
      if (page) go(link(page.path));
      else if (event.key === "/") focusSearch();
      else if (event.key === "n") go(changed({ at: null }));
      else if (event.key === "?") setOpen(true);
      else return;
      event.preventDefault();
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  }, []);
  return (
    <>
      <IconButton icon="keyboard" label="Keyboard shortcuts" onClick={() => setOpen(true)} />
      {open && (
        <Dialog title="Keyboard shortcuts" onClose={() => setOpen(false)}>
          <dl class="shortcuts">
            {[...pages, ...LIST].map(([keys, what]) => (
              <div key={what}>
                <dt>{what}</dt>
                <dd>
                  {keys.map((key) => (
                    <kbd key={key}>{key}</kbd>
                  ))}
                </dd>
              </div>
            ))}
          </dl>
        </Dialog>
      )}
    </>
  );
}
