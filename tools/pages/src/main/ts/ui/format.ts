import type { Time } from "../api/contract";

/** What stands in for a figure that is not known. */
export const UNKNOWN = "–";

const WHOLE = new Intl.NumberFormat("en");
const COMPACT = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 3 });
const CLOCK = new Intl.DateTimeFormat("en-GB", { timeStyle: "medium" });
const DAY = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium" });
const BYTE_UNITS = ["B", "kB", "MB", "GB", "TB"];
const TIME_UNITS = [
  [86400, "d"],
  [3600, "h"],
  [60, "min"],
  [1, "s"],
] as const;

type Figure = number | null | undefined;

export function count(figure: Figure): string {
  return figure == null ? UNKNOWN : WHOLE.format(figure);
}

export function compact(figure: Figure): string {
  return figure == null ? UNKNOWN : COMPACT.format(Math.round(10 * figure) / 10);
}

/** The server words its messages for a terminal. A path or a flag at the start keeps its case. */
export function sentence(message: string): string {
  return message.replace(/^[a-z](?=[a-z]* )(?!tcd )/, (letter) => letter.toUpperCase()).replace(/(?<![.?!])$/, ".");
}

/** Such as "1 key" and "2 keys". */
export function plural(figure: number, noun: string): string {
  return `${count(figure)} ${noun}${figure === 1 ? "" : "s"}`;
}

/** In powers of ten, as binnacle status prints them. */
export function bytes(figure: Figure): string {
  if (figure == null) return UNKNOWN;
  let unit = 0;
  while (Math.abs(figure) / 1000 ** unit >= 999.5 && unit < BYTE_UNITS.length - 1) unit++;
  const scaled = figure / 1000 ** unit;
  return `${scaled.toFixed(unit > 0 && Math.abs(scaled) < 9.95 ? 1 : 0)} ${BYTE_UNITS[unit]}`;
}

export function percent(part: number, whole: number): string {
  const share = whole > 0 ? (100 * part) / whole : 0;
  return share > 0 && share < 1 ? "<1%" : `${Math.round(share)}%`;
}

export function millis(figure: Figure): string {
  if (figure == null) return UNKNOWN;
  const rounded = Number(figure.toPrecision(2));
  return rounded < 1000 ? `${WHOLE.format(rounded)} ms` : `${rounded / 1000} s`;
}

/** The two largest units, such as "3 h 20 min". */
export function duration(seconds: Figure): string {
  if (seconds == null) return UNKNOWN;
  const whole = Math.max(0, Math.round(seconds));
  const first = TIME_UNITS.findIndex(([size]) => whole >= size);
  if (first < 0) return "0 s";
  return TIME_UNITS.map(([size, name], index) => {
    const figure = Math.floor((whole % (TIME_UNITS[index - 1]?.[0] ?? Infinity)) / size);
    return figure > 0 && index <= first + 1 && `${count(figure)} ${name}`;
  })
    .filter(Boolean)
    .join(" ");
}

export function secondsBetween(earlier: Time, later: Time): number {
  return (Date.parse(later) - Date.parse(earlier)) / 1000;
}

/** Such as "5 s ago" and "in 3 d". */
export function relative(time: Time): string {
  const seconds = (Date.parse(time) - Date.now()) / 1000;
  return seconds >= 1 ? `in ${duration(seconds)}` : `${duration(-seconds)} ago`;
}

/** In the browser's zone, and without the day if it is today. */
export function clock(time: Time): string {
  const date = new Date(time);
  const day = DAY.format(date);
  return day === DAY.format(new Date()) ? CLOCK.format(date) : `${day} ${CLOCK.format(date)}`;
}

/** Labels an axis in one unit: with times if at least two ticks have one, or else with revisions. */
export function axisLabels(ticks: { time?: Time | null; revision?: number }[], about = ""): string[] {
  if (ticks.filter(({ time }) => time).length < 2) return ticks.map(({ revision }) => `revision ${revision}`);
  return ticks.map(({ time }) => (time ? about + clock(time) : "time unknown"));
}

/** The zone of all times on the pages. */
export const ZONE = CLOCK.resolvedOptions().timeZone;

/** How old something was at a moment. */
export function age(since: Time | null, moment: Time | null): string {
  return since && moment ? duration(secondsBetween(since, moment)) : UNKNOWN;
}
