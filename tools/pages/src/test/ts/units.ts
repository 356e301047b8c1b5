import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { rowsOf } from "../../main/ts/history/diffRows.js";
import { bytes, duration } from "../../main/ts/ui/format.js";
import { highlight } from "../../main/ts/ui/highlight.js";
import { squarify } from "../../main/ts/usage/squarify.js";

describe("without a browser", () => {
  test("sizes and durations round into the right unit", () => {
    assert.deepEqual([0, 999, 1000, 9949, 9950, 999_499, 999_500].map(bytes), [
      "0 B",
      "999 B",
      "1.0 kB",
      "9.9 kB",
      "10 kB",
      "999 kB",
      "1.0 MB",
    ]);
    assert.deepEqual([-1, 59.6, 3601, 90_061].map(duration), ["0 s", "1 min", "1 h", "1 d 1 h"]);
  });

  test("highlighting loses no character, and takes no text for a field", () => {
    const lines = ["a: |", "  b: c", "", "- d: 1", '  "e: f": x\r', "- http://g", " ", "h:", `i: ${"j".repeat(5000)}`];
    const tokens = highlight(lines, "yaml");
    assert.deepEqual(
      tokens.map((line) => line.map(([, text]) => text).join("")),
      lines,
    );
    const names = tokens.flat().flatMap(([kind, text]) => (kind === "name" && text ? text : []));
    assert.deepEqual(names, ["a", "d", '"e: f"', "h"]);
  });

  test("a diff numbers both sides and marks the words that changed", () => {
    const lines = [
      { op: " ", text: "spec:" },
      { op: "-", text: "  replicas: 2 # x" },
      { op: "+", text: "  replicas: 30 # x" },
    ] as const;
    const rows = rowsOf({ fromLine: 4, toLine: 7, lines: [...lines] }).map(({ from, to, parts }) => [
      from,
      to,
      parts[1],
    ]);
    assert.deepEqual(rows, [
      [4, 7, ""],
      [5, undefined, "2"],
      [undefined, 8, "30"],
    ]);
  });

  test("a treemap gives each weight its share of the box, without overlap", () => {
    const weights = [500, 250, 120, 60, 40, 20, 9, 1];
    const tiles = squarify(weights, { left: 0, top: 0, width: 50, height: 20 });
    assert.deepEqual(
      tiles.map(({ width, height }) => Math.round(width * height)),
      weights,
    );
    for (let x = 0.13; x < 50; x++) {
      for (let y = 0.13; y < 20; y++) {
        const above = tiles.filter(
          ({ left, top, width, height }) => x > left && x < left + width && y > top && y < top + height,
        );
        assert.equal(above.length, 1, `at ${x}, ${y}`);
      }
    }
  });
});
