// While a run takes its time, and where it meets a limit, the page claims nothing false.
import assert from "node:assert/strict";
import { test } from "node:test";
import { MOTION, changes, close, command, drawn, hashOf, open, rewrite, scenario, shell, traceHash, write } from "./browser.mjs";

const CLUSTER = "duration: 20s\nalgorithm: raft\ncluster: {nodes: 3}\n";

// Runs in the page. A run of a text with "slow" stands for a long one: its worker gets neither this message nor
// a later one, until the test calls release().
function holdSlowRuns() {
  const { postMessage, terminate } = Worker.prototype;
  const queues = new Map();
  window.ended = 0;
  window.release = () => {
    for (const [worker, messages] of queues) for (const message of messages) postMessage.call(worker, message);
    queues.clear();
  };
  Worker.prototype.postMessage = function (message) {
    if (message.what === "simulate" && JSON.stringify(message).includes("slow") && !queues.has(this)) queues.set(this, []);
    if (queues.has(this)) queues.get(this).push(message);
    else postMessage.call(this, message);
  };
  Worker.prototype.terminate = function () {
    window.ended += queues.delete(this) ? 1 : 0;
    terminate.call(this);
  };
}

test("until the run is there, the page says that it works, stands still, and offers no command and no fault", async () => {
  const page = await open(write([scenario(`${CLUSTER}seed: 3\nfaults: [{at: 15s, crash: leader}]\n`)]), MOTION, holdSlowRuns);
  await page.locator("#speed").selectOption("0.001");
  await page.locator("#play", { hasText: "Pause" }).waitFor();
  await rewrite(page, `${CLUSTER}seed: 4 # slow\n`);
  assert.ok(await page.getByRole("status").filter({ hasText: "Simulating" }).isVisible());
  assert.ok(await page.getByRole("button", { name: "Copy as a command" }).isDisabled());
  await page.locator(".server").first().dispatchEvent("click");
  assert.ok(await page.locator("#menu").isHidden());
  await page.locator("#speed").selectOption("1");
  await drawn(page);
  const time = await page.locator("#clock").textContent();
  for (let i = 0; i < 3; i++) await drawn(page);
  assert.equal(await page.locator("#clock").textContent(), time);

  const hash = await changes(page, () => page.evaluate(() => window.release()));
  assert.equal(hashOf(shell(await command(page))), hash);
  assert.ok(await page.locator("#busy").isHidden());
  await page.locator("#clock").filter({ hasNotText: time }).waitFor();
  await close(page);
});

test("a newer edit cancels the run under way, and the last valid run can still be explained", async () => {
  const page = await open(write([scenario(CLUSTER)]), {}, holdSlowRuns);
  const text = `${CLUSTER}faults: [{at: 10s, crash: leader}]\n`;
  await rewrite(page, `${CLUSTER}# slow\n`);
  assert.equal(await changes(page, () => rewrite(page, text)), hashOf(shell(`conclave run '${scenario(text)}'`)));
  await rewrite(page, `${CLUSTER}# slow\n`);
  await rewrite(page, `${CLUSTER}nonsense: 1\n`);
  await page.getByRole("alert").filter({ hasText: "The view shows the last valid scenario" }).waitFor();
  assert.equal(await page.evaluate(() => window.ended), 2);
  await page.getByRole("tab", { name: "Events" }).click();
  await page.getByRole("button", { name: "Why was election 2" }).click();
  assert.match(await page.locator(".causes > p").first().textContent(), /^Because the leader crashed/);
  await close(page);
});

test("at the limit of events, the page names the run's real end, and its command has the same limit", async () => {
  const page = await open(write([scenario("duration: 2d\ncluster: {nodes: 5}\nalgorithm: raft\n")]));
  const copied = await command(page);
  assert.match(copied, /--max-events \d/);
  const run = JSON.parse(shell(copied.replace("conclave run", "conclave run --json")));
  assert.deepEqual([run.outcome, run.trace_hash], ["event_limit", await traceHash(page)]);
  const [, stop, animation] = /stopped the run at ([\d.]+) s.*animation of the run ends at ([\d.]+) s/.exec(await page.getByRole("alert").textContent());
  assert.equal(stop, (run.duration_ns / 1e9).toFixed(3));
  assert.ok(Number(animation) < Number(stop));
  await close(page);
});
