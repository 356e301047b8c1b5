import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

interface FormProps {
  label: string;
  /** Gets a field's text by its name; undefined if it is empty. */
  onSubmit: (text: (name: string) => string | undefined) => void;
  children: ComponentChildren;
}

/** A row of fields whose texts become an address. */
export function Form({ label, onSubmit, children }: FormProps) {
  const submit = (event: Event) => {
    event.preventDefault();
    const data = new FormData(event.currentTarget as HTMLFormElement);
    onSubmit((name) => String(data.get(name) ?? "") || undefined);
  };
  return (
    <form class="fields" aria-label={label} onSubmit={submit}>
      {children}
    </form>
  );
}

interface FieldProps {
  name: string;
  label: string;
  /** What the address says. Typing is kept until that changes. */
  value: string | number | undefined;
  placeholder?: string;
  type?: "search";
  required?: boolean;
}

export function Field({ label, value, type, ...input }: FieldProps) {
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    if (field.current) field.current.value = String(value ?? "");
  }, [value]);
  return (
    <label class="field">
      <span class={type === "search" ? "unseen" : undefined}>{label}</span>
      <input ref={field} type={type as "search"} autocomplete="off" spellcheck={false} {...input} />
    </label>
  );
}

interface SelectProps {
  label: string;
  /** What no choice is called. */
  all: string;
  value?: string;
  options: string[];
  onChange: (value?: string) => void;
}

export function Select({ label, all, value = "", options, onChange }: SelectProps) {
  return (
    <select
      class="button"
      aria-label={label}
      value={value}
      onChange={(event) => onChange(event.currentTarget.value || undefined)}
    >
      {[...new Set(["", ...options, value])].map((one) => (
        <option key={one} value={one}>
          {one || all}
        </option>
      ))}
    </select>
  );
}

interface CheckboxProps {
  checked: boolean;
  onChange: (checked: boolean) => void;
  /** "toolbar" takes a whole line of a card. */
  look?: "row" | "toolbar";
  required?: boolean;
  children: ComponentChildren;
}

export function Checkbox({ checked, onChange, look = "row", required, children }: CheckboxProps) {
  return (
    <label class={look}>
      <input type="checkbox" required={required} checked={checked} onChange={() => onChange(!checked)} />
      {children}
    </label>
  );
}
