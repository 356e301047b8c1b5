export type Query = Record<string, string | number | boolean | null | undefined>;

/** A query string with its question mark, or nothing. Slashes and colons stay readable. */
export function queryOf(query: Query): string {
  const given = Object.entries(query).filter(([, value]) => value !== null && value !== undefined);
  const text = new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString();
  return text && `?${text.replaceAll("%2F", "/").replaceAll("%3A", ":")}`;
}
