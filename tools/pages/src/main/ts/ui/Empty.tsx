import type { ComponentChildren } from "preact";
import { Icon, type IconName } from "./Icon";

interface Props {
  icon: IconName;
  title: string;
  /** For a state that is the whole page. */
  level?: "h1";
  children?: ComponentChildren;
}

/** Says why there is nothing to show, and what to do. */
export function Empty({ icon, title, level, children }: Props) {
  const Title = level ?? "strong";
  return (
    <div class="empty">
      <Icon name={icon} />
      <Title>{title}</Title>
      {children && <p>{children}</p>}
    </div>
  );
}
