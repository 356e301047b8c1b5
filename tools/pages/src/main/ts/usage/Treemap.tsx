import { useRef } from "preact/hooks";
import type { Share } from "../api/contract";
import { bytes, percent } from "../ui/format";
import { useWidth } from "../ui/useWidth";
import { squarify } from "./squarify";

const HEIGHT = 380;

export interface Tile extends Share {
  title: string;
  href?: string;
}

export const sizeOf = (share: Pick<Share, "liveBytes" | "historyBytes">) => share.liveBytes + share.historyBytes;

/** An area for each share, split into live data and history. The table beside it says the same to a screen reader. */
export function Treemap({ tiles }: { tiles: Tile[] }) {
  const host = useRef<HTMLDivElement>(null);
  const width = useWidth(host);
  const sized = tiles.filter(sizeOf).sort((one, other) => sizeOf(other) - sizeOf(one));
  const boxes = width > 0 ? squarify(sized.map(sizeOf), { left: 0, top: 0, width, height: HEIGHT }) : [];
  return (
    <div ref={host} class="treemap" style={{ height: HEIGHT }} aria-hidden="true">
      {sized.map((tile, index) => {
        const box = boxes[index];
        if (!box) return null;
        const size = sizeOf(tile);
        const history = percent(tile.historyBytes, size);
        return (
          <a
            key={tile.name + tile.rest}
            href={tile.href}
            tabIndex={-1}
            style={{ ...box, "--live": `${(100 * tile.liveBytes) / size}%` }}
            title={`${tile.title}: ${bytes(size)}, of which ${history} is history`}
          >
            {box.width > 56 && box.height > 26 && <strong class="clipped">{tile.title}</strong>}
            {box.width > 56 && box.height > 46 && <span class="clipped">{bytes(size)}</span>}
          </a>
        );
      })}
    </div>
  );
}
