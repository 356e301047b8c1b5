export interface Box {
  left: number;
  top: number;
  width: number;
  height: number;
}

const sum = (figures: number[]) => figures.reduce((all, one) => all + one, 0);

/** How far from a square the worst tile is, if these areas form a row along this side. */
function worstRatio(areas: number[], side: number): number {
  const depth = sum(areas) / side;
  return Math.max(...areas.map((area) => Math.max(depth ** 2 / area, area / depth ** 2)));
}

/** Divides a box among positive weights, largest first, into tiles that are nearly square (Bruls, Huizing, van Wijk). */
export function squarify(weights: number[], box: Box): Box[] {
  if (weights.length === 0) return [];
  const scale = (box.width * box.height) / sum(weights);
  const areas = weights.map((weight) => weight * scale);
  const wide = box.width >= box.height;
  const side = wide ? box.height : box.width;
  let taken = 1;
  while (
    taken < areas.length &&
    worstRatio(areas.slice(0, taken + 1), side) <= worstRatio(areas.slice(0, taken), side)
  ) {
    taken++;
  }
  const row = areas.slice(0, taken);
  const depth = sum(row) / side;
  const tiles = row.map((area, index) => {
    const offset = sum(row.slice(0, index)) / depth;
    return wide
      ? { left: box.left, top: box.top + offset, width: depth, height: area / depth }
      : { left: box.left + offset, top: box.top, width: area / depth, height: depth };
  });
  const rest = wide
    ? { ...box, left: box.left + depth, width: box.width - depth }
    : { ...box, top: box.top + depth, height: box.height - depth };
  return [...tiles, ...squarify(weights.slice(taken), rest)];
}
