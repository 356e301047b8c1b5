const circle = (x: number, y: number, radius: number) =>
  `M${x - radius} ${y}a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0`;
const RING = circle(8, 8, 6.25);

/** Strokes on a grid of 16 by 16. */
const PATHS = {
  box: "M8 1.8l5.5 3v6.4l-5.5 3-5.5-3V4.8zM2.5 4.8l5.5 3 5.5-3M8 7.8v6.4",
  check: `${RING}M5.4 8.2l1.8 1.8 3.4-3.8`,
  chevron: "M6 4l4 4-4 4",
  clock: `${RING}M8 4.5V8l2.4 1.5`,
  close: "M4 4l8 8M12 4l-8 8",
  cluster: `${circle(8, 3.5, 2)}${circle(3.3, 12, 2)}${circle(12.7, 12, 2)}M7 5.3l-2.7 4.9M9 5.3l2.7 4.9M5.3 12h5.4`,
  copy: "M5.5 5.5h8v8h-8zM10.5 5.5v-3h-8v8h3",
  download: "M8 2v8M4.8 7L8 10.2 11.2 7M2.5 13.5h11",
  edit: "M2.5 13.5l.7-3.2 7.8-7.8 2.5 2.5-7.8 7.8zM9.5 4l2.5 2.5",
  error: `${RING}M5.8 5.8l4.4 4.4M10.2 5.8l-4.4 4.4`,
  eye: `M1.5 8Q4 3.5 8 3.5T14.5 8Q12 12.5 8 12.5T1.5 8${circle(8, 8, 1.8)}`,
  file: "M3.5 2h6l3 3v9h-9zM9.5 2v3h3",
  folder: "M2 3.5h4.2l1.5 1.7H14V13H2z",
  history: `${circle(4, 4, 1.7)}${circle(4, 12, 1.7)}M4 5.7v4.6M8.5 4H14M8.5 12H14M8.5 8H12`,
  hourglass: "M3.5 2h9M3.5 14h9M4.8 2v2.8L8 8l3.2-3.2V2M4.8 14v-2.8L8 8l3.2 3.2V14",
  info: `${RING}M8 7.5V11M8 5v.1`,
  keyboard: "M1.5 4h13v8h-13zM4.3 6.6h.1M6.8 6.6h.1M9.2 6.6h.1M11.7 6.6h.1M5 9.5h6",
  lock: "M3.5 7h9v7h-9zM5.5 7V4.8a2.5 2.5 0 0 1 5 0V7",
  moon: "M13.5 9.6A5.8 5.8 0 1 1 6.4 2.5a5 5 0 0 0 7.1 7.1",
  plus: "M8 3v10M3 8h10",
  pulse: "M1.5 8.5h3l2-5.5 3 10 2-4.5h3",
  search: `${circle(7, 7, 4.5)}M10.4 10.4L14 14`,
  sun: `${circle(8, 8, 2.7)}M8 1.5v1M8 13.5v1M1.5 8h1M13.5 8h1M3.4 3.4l.7.7M11.9 11.9l.7.7M3.4 12.6l.7-.7M11.9 4.1l.7-.7`,
  trash: "M2.5 4.5h11M6 4.5v-2h4v2M4 4.5l.6 9h6.8l.6-9",
  treemap: "M2 2.5h12v11H2zM8.5 2.5v11M8.5 8.5H14M11.3 8.5v5",
  undo: "M5.5 3L2.5 6l3 3M2.5 6h7.3a3.7 3.7 0 0 1 0 7.4H6",
  user: `${circle(8, 5.2, 2.7)}M2.8 14a5.2 4 0 0 1 10.4 0`,
  warning: "M8 2l6.5 11.5h-13zM8 6.5v3M8 11.5v.1",
};

export type IconName = keyof typeof PATHS;

export function Icon({ name }: { name: IconName }) {
  return (
    <svg class={`icon icon-${name}`} viewBox="0 0 16 16" aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  );
}
