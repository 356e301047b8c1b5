import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Action } from "../api/useAction";
import { Button, IconButton } from "./Button";
import { Notice } from "./Notice";

interface Props {
  title: string;
  onClose: () => void;
  children: ComponentChildren;
}

/** Open for as long as it is rendered. The browser keeps the focus inside, and gives it back. */
export function Dialog({ title, onClose, children }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const element = dialog.current;
    element?.showModal();
    element?.querySelector<HTMLElement>("input, textarea")?.focus();
    return () => element?.close();
  }, []);
  return (
    <dialog ref={dialog} aria-label={title} onClose={onClose}>
      <header>
        <h2>{title}</h2>
        <IconButton icon="close" label="Close" onClick={onClose} />
      </header>
      {children}
    </dialog>
  );
}

interface ConfirmProps extends Props {
  verb: string;
  look: "primary" | "danger";
  action: Action;
}

/** Asks before a write, and stays open with the reason if that fails. */
export function Confirm({ verb, look, action, children, ...dialog }: ConfirmProps) {
  const submit = (event: Event) => {
    event.preventDefault();
    action.run();
  };
  return (
    <Dialog {...dialog}>
      <form onSubmit={submit}>
        {children}
        {action.error && <Notice tone="bad">{action.error.message}</Notice>}
        <footer>
          <Button onClick={dialog.onClose}>Cancel</Button>
          <Button look={look} disabled={action.running}>
            {verb}
          </Button>
        </footer>
      </form>
    </Dialog>
  );
}
