import { useState } from "preact/hooks";
import type { Takes } from "../api/client";
import { call } from "../api/client";
import type { Pair } from "../api/contract";
import { useAction } from "../api/useAction";
import { useApi } from "../api/useApi";
import { useAbout } from "../app/about";
import { Await } from "../ui/Await";
import { Button, IconButton } from "../ui/Button";
import { Confirm } from "../ui/Dialog";
import { Checkbox } from "../ui/Form";
import { count, plural } from "../ui/format";
import { Notice } from "../ui/Notice";
import { FILE_BYTES_MAX } from "../undo/importLimit";

function save(name: string, content: BlobPart): void {
  const href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), {
    href,
    download: name.replace(/[^\w.]+/g, "-").replace(/^-/, ""),
  }).click();
  URL.revokeObjectURL(href);
}

type Subject = Takes<"GET /api/export">;

export function ExportButton(subject: Subject) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button icon="download" onClick={() => setOpen(true)}>
        Export
      </Button>
      {open && <ExportDialog subject={subject} onClose={() => setOpen(false)} />}
    </>
  );
}

function ExportDialog({ subject, onClose }: { subject: Subject; onClose: () => void }) {
  const { reveals } = useAbout();
  const [reveal, setReveal] = useState(false);
  const file = useApi("GET /api/export", { ...subject, reveal });
  const name = subject.namespace ?? (subject.prefix || "all keys");
  const large = new Blob([file.data?.text ?? ""]).size > FILE_BYTES_MAX;
  const [noun, ending, use] = subject.namespace
    ? ["object", "yaml", "YAML for kubectl create"]
    : [
        "key",
        "json",
        large
          ? "JSON for the command binnacle import, since it is too large for the Import page"
          : "JSON for an import",
      ];
  const run = () => {
    if (file.data) save(`${name}-${file.data.shown.revision}.${ending}`, file.data.text);
    onClose();
  };
  return (
    <Confirm
      title={`Export ${name}`}
      verb="Download"
      look="primary"
      action={{ run, running: file.loading || !file.data }}
      onClose={onClose}
    >
      <Await for={file}>
        {(data) => (
          <>
            <p>
              {plural(data.count, noun)} of revision {data.shown.revision}, as {use}.
            </p>
            {data.failed > 0 && (
              <Notice tone="bad">The file lacks {plural(data.failed, noun)} that only a put-back can bring.</Notice>
            )}
            {data.warnings.map((warning) => (
              <Notice key={warning} tone="warn">
                {warning}
              </Notice>
            ))}
            {Object.entries(data.notes)
              .reverse()
              .map(([note, keys], index) => (
                <details key={note} class="export-note" open={index === 0}>
                  <summary>
                    {note}: {count(keys)}
                  </summary>
                  <pre>{data.named[note]?.join("\n")}</pre>
                </details>
              ))}
            {!reveal && <p class="muted">Only what looks like a secret is left out. The file may hold others.</p>}
          </>
        )}
      </Await>
      {reveals && (
        <Checkbox checked={reveal} onChange={setReveal}>
          Include secrets, in the clear
        </Checkbox>
      )}
    </Confirm>
  );
}

/** Saves a value as it is stored. */
export function BytesButton({ pair: { key, shown }, reveal }: { pair: Pair; reveal: boolean }) {
  const { run, error } = useAction(async () => {
    const { value } = await call("GET /api/key", { key, at: shown.revision, as: "base64", reveal });
    save(
      `${key}.bin`,
      Uint8Array.from(atob(value.text), (byte) => byte.charCodeAt(0)),
    );
  });
  return (
    <IconButton
      icon={error ? "error" : "download"}
      label={error?.message ?? "Download the stored bytes"}
      onClick={run}
    />
  );
}
