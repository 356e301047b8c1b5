import { useState } from "preact/hooks";
import { changed, go, param } from "../app/router";
import { Button } from "../ui/Button";
import { Empty } from "../ui/Empty";
import { Field, Form } from "../ui/Form";
import { bytes } from "../ui/format";
import { Notice } from "../ui/Notice";
import { Page } from "../ui/Page";
import { FILE_BYTES_MAX } from "./importLimit";
import { Plan } from "./Plan";

const HINT = "Nothing is written until you confirm";

/** Deletes or copies a prefix, or imports a file, by a plan as an undo has. */
export function BulkPage() {
  const [remove, copy, to] = [param("remove"), param("copy"), param("to")];
  if (remove)
    return (
      <Page title={`Delete ${remove}`} hint={HINT}>
        <Plan key={remove} bulk={{ remove }} />
      </Page>
    );
  if (!copy) return <Import />;
  const form = (
    <Form label="Copy" onSubmit={(text) => go(changed({ to: text("to") }))}>
      <Field name="to" type="search" label="New prefix" placeholder="To this prefix…" value={to} required />
      <Button>Show the plan</Button>
    </Form>
  );
  return (
    <Page title={`Copy ${copy}`} hint={HINT} actions={form}>
      {to ? (
        <Plan key={to} bulk={{ copy, to }} />
      ) : (
        <Empty icon="copy" title="Enter the new prefix">
          It takes the place of <code>{copy}</code> in the name of each copy.
        </Empty>
      )}
    </Page>
  );
}

function Import() {
  const [{ text, fault }, setFile] = useState<{ text?: string; fault?: string }>({});
  const read = (file?: File) => {
    if (file && file.size > FILE_BYTES_MAX)
      return setFile({ fault: `The file has over ${bytes(FILE_BYTES_MAX)}. Use binnacle import.` });
    file
      ?.arrayBuffer()
      .then((content) => setFile({ text: new TextDecoder("utf-8", { fatal: true }).decode(content) }))
      .catch(() => setFile({ fault: "The file is not UTF-8 text. If it is UTF-16, save it as UTF-8." }));
  };
  return (
    <Page
      title="Import"
      hint={HINT}
      actions={
        <input
          type="file"
          accept=".json"
          aria-label="File"
          onChange={(event) => read(event.currentTarget.files?.[0])}
        />
      }
    >
      {fault && <Notice tone="bad">{fault}</Notice>}
      {text === undefined ? (
        <Empty icon="file" title="Choose an exported file">
          It is JSON of the form <code>{'[{"key": "/a", "value": "1"}]'}</code>.
        </Empty>
      ) : (
        <Plan key={text} bulk={{ import: text }} />
      )}
    </Page>
  );
}
