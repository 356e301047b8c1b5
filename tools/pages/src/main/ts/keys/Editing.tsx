import { useState } from "preact/hooks";
import { call } from "../api/client";
import type { Key, Pair } from "../api/contract";
import { useAction } from "../api/useAction";
import { go, link } from "../app/router";
import { Button } from "../ui/Button";
import { Confirm } from "../ui/Dialog";
import { KeyName } from "../ui/KeyName";
import { Notice } from "../ui/Notice";

/** A dialog keeps the pair as it was when it opened, so a change by someone else is never overwritten. */
export function EditButtons({ pair, onWritten }: { pair: Pair; onWritten: () => void }) {
  const [open, setOpen] = useState<{ dialog: "edit" | "delete"; pair: Pair }>();
  const close = () => {
    setOpen(undefined);
    onWritten();
  };
  return (
    <>
      <Button icon="edit" onClick={() => setOpen({ dialog: "edit", pair })}>
        Edit
      </Button>
      <Button icon="trash" onClick={() => setOpen({ dialog: "delete", pair })}>
        Delete
      </Button>
      {open?.dialog === "edit" && <EditDialog pair={open.pair} onClose={close} />}
      {open?.dialog === "delete" && <DeleteDialog pair={open.pair} onClose={close} />}
    </>
  );
}

/** Edits a pair, or else creates a key under the prefix. */
export function EditDialog({ pair, prefix = "", onClose }: { pair?: Pair; prefix?: Key; onClose: () => void }) {
  const [key, setKey] = useState(pair?.key ?? prefix);
  const [value, setValue] = useState(pair?.editable ?? "");
  const fault = (pair ? pair.value.format === "json" : /^\s*[{[]/.test(value)) && jsonFault(value);
  const save = useAction(async () => {
    await call("POST /api/put", { key, value, modRevision: pair?.modRevision ?? 0 });
    onClose();
    go(link("/keys", { key }));
  });
  return (
    <Confirm title={pair ? "Edit the value" : "New key"} verb="Save" look="primary" action={save} onClose={onClose}>
      {pair ? (
        <KeyName name={key} />
      ) : (
        <label class="field">
          <span>Key</span>
          <input required spellcheck={false} value={key} onInput={(event) => setKey(event.currentTarget.value)} />
        </label>
      )}
      <label class="field">
        <span>Value</span>
        <textarea rows={12} spellcheck={false} value={value} onInput={(event) => setValue(event.currentTarget.value)} />
      </label>
      {fault && (
        <>
          <Notice tone="warn">This is not valid JSON: {fault}</Notice>
          <label class="row">
            <input type="checkbox" required />
            Save it all the same
          </label>
        </>
      )}
      <p class="muted">
        {" "}
        It is saved only if the key {pair ? `is still at revision ${pair.modRevision}` : "does not exist yet"}.
      </p>
    </Confirm>
  );
}

function jsonFault(text: string): string | undefined {
  try {
    JSON.parse(text);
    return undefined;
  } catch (thrown) {
    return (thrown as SyntaxError).message;
  }
}

function DeleteDialog({ pair: { key, modRevision }, onClose }: { pair: Pair; onClose: () => void }) {
  const remove = useAction(async () => {
    await call("POST /api/delete", { key, modRevision });
    onClose();
  });
  return (
    <Confirm title="Delete this key?" verb="Delete" look="danger" action={remove} onClose={onClose}>
      <KeyName name={key} />
      <p class="muted">
        It is deleted only if it is still at revision {modRevision}. You can put it back while the history or a backup
        has it.
      </p>
    </Confirm>
  );
}
