import type { ComponentChildren } from "preact";

interface Props {
  title: string;
  hint?: ComponentChildren;
  actions?: ComponentChildren;
  /** Whether it fills the window, and its panes scroll instead. */
  fills?: boolean;
  /** What people come for, if many controls precede it. The first Tab offers to go there. */
  skip?: { to: string; selector: string };
  children: ComponentChildren;
}

export function Page({ title, hint, actions, fills, skip, children }: Props) {
  return (
    <div class={fills ? "page fills" : "page"}>
      {skip && (
        <button type="button" class="skip" onClick={() => document.querySelector<HTMLElement>(skip.selector)?.focus()}>
          Skip to {skip.to}
        </button>
      )}
      <header>
        <h1>{title}</h1>
        {hint && <p class="muted">{hint}</p>}
        {actions && <div class="actions">{actions}</div>}
      </header>
      {children}
    </div>
  );
}
