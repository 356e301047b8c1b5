import type { FileParts } from "../api/contract";
import { Card } from "../ui/Card";
import { bytes } from "../ui/format";

const PARTS = [
  ["live", "Live data"],
  ["history", "History seen"],
  ["estimated", "Older history, estimated"],
  ["rest", "Overhead and unexplained"],
  ["free", "Free pages"],
] as const;

/** The parts that add up to the member's file. */
export function FileBar({ file }: { file: FileParts }) {
  const old = file.history + file.estimated;
  const hint = `A compaction would free about ${bytes(old)}, and a defragmentation alone ${bytes(file.free)}`;
  return (
    <Card title="The whole file" hint={hint}>
      <div class="file-bar">
        {PARTS.map(([part]) => (
          <span key={part} data-part={part} style={{ flexGrow: file[part] }} />
        ))}
      </div>
      <div class="toolbar">
        {PARTS.map(([part, title]) => (
          <span key={part} class="row">
            <i data-part={part} />
            {title} <strong>{bytes(file[part])}</strong>
          </span>
        ))}
      </div>
    </Card>
  );
}
