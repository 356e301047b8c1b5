import type { ComponentChildren } from "preact";

/** An area that scrolls, also by keyboard. */
export function Scroller({ label, children }: { label: string; children: ComponentChildren }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: Safari scrolls only what can take the focus
    <figure class="scroller" aria-label={label} tabIndex={0}>
      {children}
    </figure>
  );
}
