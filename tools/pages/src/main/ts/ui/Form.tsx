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
