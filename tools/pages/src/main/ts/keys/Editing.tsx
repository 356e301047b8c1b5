import { useState } from "preact/hooks";
import { call } from "../api/client";
import type { Key, Pair } from "../api/contract";
import { useAction } from "../api/useAction";
import type { Asked } from "../api/useApi";
import { go, link } from "../app/router";
import { Button } from "../ui/Button";
import { Confirm } from "../ui/Dialog";
import { KeyName } from "../ui/KeyName";
import { Notice } from "../ui/Notice";

/** Text that was typed and not saved, and the revision that it is meant to replace. */
interface Draft {
  key: Key;
  value: string;
  modRevision: number;
}

/** By the key that is edited, or "" for a new one. A draft outlasts its dialog until it is saved or discarded. */
const drafts = new Map<Key, Draft>();

interface EditProps {
  /** The pair as it was when the dialog opened. Without one, a key is created under the prefix. */
  pair?: Pair;
  /** The same key as it is now. */
  latest?: Asked<Pair>;
  prefix?: Key;
  onClose: () => void;
}

/** Never overwrites a value that the user has not seen. */
export function EditDialog({ pair, latest, prefix = "", onClose }: EditProps) {
  const name = pair?.key ?? "";
  const fresh = { key: pair?.key ?? prefix, value: pair?.editable ?? "", modRevision: pair?.modRevision ?? 0 };
  const [resumed, setResumed] = useState(drafts.has(name));
  const [draft, setDraft] = useState(drafts.get(name) ?? fresh);
  const { key, value, modRevision } = draft;
  const change = (part: Partial<Draft>) => {
    drafts.set(name, { ...draft, ...part });
    setDraft({ ...draft, ...part });
  };
  const discard = () => {
    drafts.delete(name);
    setDraft(fresh);
    setResumed(false);
  };
  const fault = (pair ? pair.value.format === "json" : /^\s*[{[]/.test(value)) && jsonFault(value);
  const save = useAction(async () => {
    await call("POST /api/put", draft).finally(latest?.retry);
    drafts.delete(name);
    onClose();
    go(link("/keys", { key }));
  });
  const now = latest?.error?.code === "missing" ? 0 : latest?.data?.modRevision;
  return (
    <Confirm title={pair ? "Edit the value" : "New key"} verb="Save" look="primary" action={save} onClose={onClose}>
      {resumed && (
        <Notice>
          This is your unsaved draft. <Button onClick={discard}>Discard it</Button>
        </Notice>
      )}
      {pair ? (
        <KeyName name={key} />
      ) : (
        <label class="field">
          <span>Key</span>
          <input
            required
            spellcheck={false}
            value={key}
            onInput={(event) => change({ key: event.currentTarget.value })}
          />
        </label>
      )}
      <label class="field">
        <span>Value</span>
        <textarea
          rows={12}
          spellcheck={false}
          value={value}
          onInput={(event) => change({ value: event.currentTarget.value })}
        />
      </label>
      {now !== undefined && now !== modRevision && (
        <Conflict theirs={latest?.data} onAccept={() => change({ modRevision: now })} />
      )}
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
        It is saved only if the key {modRevision ? `is still at revision ${modRevision}` : "does not exist yet"}.
      </p>
    </Confirm>
  );
}

function Conflict({ theirs, onAccept }: { theirs?: Pair; onAccept: () => void }) {
  return (
    <>
      <Notice tone="warn">
        Somebody has {theirs ? "changed" : "deleted"} the key meanwhile.{" "}
        <Button onClick={onAccept}>{theirs ? "Replace their value" : "Create it again"}</Button>
      </Notice>
      {theirs && (
        <label class="field">
          <span>Theirs, of revision {theirs.modRevision}</span>
          <textarea rows={4} readOnly value={theirs.editable ?? theirs.value.text} />
        </label>
      )}
    </>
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

export function DeleteDialog({ pair: { key, modRevision }, onClose }: { pair: Pair; onClose: () => void }) {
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
