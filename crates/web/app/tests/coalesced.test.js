import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { coalesced } from "../src/coalesced.ts";

test("a caller waits for one run that starts after the call, although others keep asking", async () => {
  const [runs, done] = [[], []];
  const read = coalesced(() => new Promise((resolve, reject) => runs.push({ resolve, reject })));
  const ask = (name) => void read().then(() => done.push(name));
  ["first", "second", "third"].forEach(ask);
  assert.equal(runs.length, 1);

  runs[0].reject(new Error("the engine restarts"));
  await setImmediate();
  assert.deepEqual([runs.length, done], [2, ["first"]]);

  ask("fourth");
  runs[1].resolve();
  await setImmediate();
  assert.deepEqual([runs.length, done], [3, ["first", "second", "third"]]);

  runs[2].resolve();
  await setImmediate();
  assert.deepEqual([runs.length, done.at(-1)], [3, "fourth"]);
});
