import type { Value } from "../api/contract";

/** A piece of a line, and its class. The pieces of a line always add up to it. */
export type Token = [kind: "" | "name" | "string" | "literal", text: string];

const LINE_LENGTH_MAX = 2000;
const INDENT_MAX = 20;
const LITERAL = /^ ?(-?\d[\d.e+-]*|true|false|null|\{\}|\[\]),?$/;
const FIELD = /^( *(?:- )*)(?:("(?:[^"\\]|\\.)*"|[^\s"'].*?)(:)(?= |$))?(.*)$/s;

/** Colours YAML and indented JSON, which both have one field on a line. */
export function highlight(lines: string[], syntax: Value["syntax"]): Token[][] {
  if (syntax === "text" || syntax === "hex") return lines.map((line) => [["", line]]);
  // Lines that are indented further than a field with a value continue that value.
  let textIndent = Infinity;
  return lines.map((line) => {
    if (line === "" || line.search(/[^ ]/) > textIndent) return [["string", line]];
    const parts = line.length <= LINE_LENGTH_MAX && FIELD.exec(line);
    if (!parts) return [["string", line]];
    const [, indent = "", name = "", colon = "", value = ""] = parts;
    textIndent = syntax === "yaml" && name && value ? indent.length : Infinity;
    const isMark = /^ ?([[\]{}],?|[|>][-+]?)$/.test(value);
    return [
      ["", indent],
      ["name", name],
      ["", colon],
      [isMark ? "" : LITERAL.test(value) ? "literal" : "string", value],
    ];
  });
}

/** The style that lets a long line go on below its own indent. */
export function hanging(line = ""): { "--indent": number } {
  return { "--indent": Math.min(INDENT_MAX, Math.max(0, line.search(/[^ ]/))) };
}
