import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Key, Pair } from "../api/contract";
import { useApi } from "../api/useApi";
import { useAbout, useLive } from "../app/about";
import { changed, choice, link, moment } from "../app/router";
import { Await } from "../ui/Await";
import { Badge } from "../ui/Badge";
import { Button, CopyButton } from "../ui/Button";
import { Code } from "../ui/Code";
import { Crumbs } from "../ui/Crumbs";
import { Empty } from "../ui/Empty";
import { bytes, sentence } from "../ui/format";
import { Notice } from "../ui/Notice";
import { Tabs } from "../ui/Tabs";
import { DeleteDialog, EditDialog } from "./Editing";
import { BytesButton } from "./Export";
import { KeyTabs } from "./KeyTabs";
import { ManagedFieldsButton, RevealButton, showsManagedFields } from "./Toggles";

export function KeyPane({ name, version }: { name: Key; version: number }) {
  const { writable, source } = useAbout();
  const live = useLive();
  const [reveal, setReveal] = useState(false);
  const at = moment();
  const as = choice("as", ["yaml", "json", "hex"]);
  const pair = useApi("GET /api/key", { key: name, at, as, reveal, managedFields: showsManagedFields() }, { version });
  const editable = writable && live && pair.data?.editable != null;
  // The dialogs stay open whatever becomes of the key.
  const [open, setOpen] = useState<{ dialog: "edit" | "delete"; pair: Pair }>();
  const close = () => {
    setOpen(undefined);
    pair.retry();
  };
  const heading = useRef<HTMLHeadingElement>(null);
  const wasEditable = useRef(editable);
  // A deletion, or an edit that adds a secret, removes the button that had the focus.
  useLayoutEffect(() => {
    if (open) return;
    if (wasEditable.current && document.activeElement === document.body) heading.current?.focus();
    wasEditable.current = editable;
  }, [editable, open]);
  const missing = (
    <Empty icon="history" title={at === undefined ? "This key does not exist" : "This key did not exist then"}>
      If it was deleted, <a href={link("/history", { key: name })}>its revisions</a> show when, and can bring it back.
    </Empty>
  );
  return (
    <>
      <header>
        <h2 ref={heading} tabIndex={-1}>
          <Crumbs name={name} href={(prefix) => link("/keys", { prefix })} />
        </h2>
        <CopyButton what="the key" text={name} />
        <div class="actions">
          <KeyTabs name={name} current="value" />
        </div>
      </header>
      <Await for={pair} missing={missing}>
        {(data) => (
          <>
            <Facts pair={data} />
            <div class="toolbar">
              <Syntaxes pair={data} />
              {data.value.object && <ManagedFieldsButton />}
              {(data.value.masked || reveal) && <RevealButton revealed={reveal} onChange={setReveal} />}
              <div class="actions">
                {editable && (
                  <>
                    <Button icon="edit" onClick={() => setOpen({ dialog: "edit", pair: data })}>
                      Edit
                    </Button>
                    <Button icon="trash" onClick={() => setOpen({ dialog: "delete", pair: data })}>
                      Delete
                    </Button>
                  </>
                )}
                {at !== undefined && source !== "snapshot" && (
                  <Button icon="undo" href={link("/undo", { key: name })}>
                    Put back
                  </Button>
                )}
                {!data.value.masked && <BytesButton pair={data} reveal={reveal} />}
                <CopyButton what="the value" text={data.value.text} />
              </div>
            </div>
            {data.value.note && <Notice>{sentence(data.value.note)}</Notice>}
            {data.bytes === 0 ? (
              <p class="nothing">The value is empty.</p>
            ) : (
              <Code text={data.value.text} syntax={data.value.syntax} />
            )}
          </>
        )}
      </Await>
      {open?.dialog === "edit" && <EditDialog pair={open.pair} latest={pair} onClose={close} />}
      {open?.dialog === "delete" && <DeleteDialog pair={open.pair} onClose={close} />}
    </>
  );
}

function Facts({ pair }: { pair: Pair }) {
  const { key, value, lease } = pair;
  const revision = (one: number) => <a href={link("/history", { key, revision: one })}>{one}</a>;
  return (
    <dl class="facts">
      {value.object && (
        <>
          <dt>Kind</dt>
          <dd title={value.object.apiVersion}>{value.object.kind}</dd>
        </>
      )}
      <dt>Stored</dt>
      <dd>
        {bytes(pair.bytes)} of {value.format} {value.encryption && <Badge tone="info">{value.encryption}</Badge>}
      </dd>
      <dt>Revisions</dt>
      <dd title="In which it was created, and last changed">
        {revision(pair.createRevision)} to {revision(pair.modRevision)}
      </dd>
      <dt>Version</dt>
      <dd>{pair.version}</dd>
      {lease && (
        <>
          <dt>Lease</dt>
          <dd>
            <a href={link("/leases", { id: lease })}>{lease}</a>
          </dd>
        </>
      )}
    </dl>
  );
}

function Syntaxes({ pair: { value } }: { pair: Pair }) {
  const tab = (title: string, as: string | null, syntax = as) => ({
    title,
    href: changed({ as }),
    current: value.syntax === syntax,
  });
  const structured = [...(value.object ? [tab("YAML", "yaml")] : []), tab("JSON", "json")];
  const readable = { protobuf: structured, json: structured, cbor: structured, text: [tab("Text", null, "text")] };
  const others = value.format === "binary" || value.format === "encrypted" ? [] : readable[value.format];
  return <Tabs label="Syntax" tabs={value.masked ? others : [...others, tab("Hex", "hex")]} />;
}
