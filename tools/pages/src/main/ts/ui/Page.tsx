import type { ComponentChildren } from "preact";

interface Props {
  title: string;
  hint?: ComponentChildren;
  actions?: ComponentChildren;
  /** Whether it fills the window, and its panes scroll instead. */
  fills?: boolean;
  children: ComponentChildren;
}

export function Page({ title, hint, actions, fills, children }: Props) {
  return (
    <div class={fills ? "page fills" : "page"}>
      <header>
        <h1>{title}</h1>
        {hint && <p class="muted">{hint}</p>}
        {actions && <div class="actions">{actions}</div>}
      </header>
      {children}
    </div>
  );
}
