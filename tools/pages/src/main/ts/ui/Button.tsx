import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Icon, type IconName } from "./Icon";

interface Props {
  icon?: IconName;
  look?: "primary" | "danger";
  /** Makes it a link. */
  href?: string;
  /** Without this and a link, it submits its form. */
  onClick?: () => void;
  pressed?: boolean;
  disabled?: boolean;
  children: ComponentChildren;
}

export function Button({ icon, look, href, onClick, pressed, disabled, children }: Props) {
  const shared = { class: `button ${look ?? ""}`, children: [icon && <Icon key="icon" name={icon} />, children] };
  if (href) return <a href={href} {...shared} />;
  return <button type={onClick ? "button" : "submit"} aria-pressed={pressed} {...{ onClick, disabled, ...shared }} />;
}

export function IconButton({ icon, label, onClick }: { icon: IconName; label: string; onClick: () => void }) {
  return (
    <button type="button" class="button quiet" aria-label={label} title={label} onClick={onClick}>
      <Icon name={icon} />
    </button>
  );
}

export function CopyButton({ what, text }: { what: string; text: string }) {
  const [outcome, setOutcome] = useState<"check" | "error">();
  const copy = () =>
    navigator.clipboard
      .writeText(text)
      .then(
        () => setOutcome("check"),
        () => setOutcome("error"),
      )
      .then(() => setTimeout(() => setOutcome(undefined), 1500));
  const labels = { check: "Copied", error: "The browser does not allow copying", copy: `Copy ${what}` };
  return <IconButton icon={outcome ?? "copy"} label={labels[outcome ?? "copy"]} onClick={copy} />;
}

/** A command line to copy. */
export function Command({ text }: { text: string }) {
  return (
    <div class="command row">
      <code>{text}</code>
      <CopyButton what="the command" text={text} />
    </div>
  );
}
