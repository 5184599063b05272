// The page offers only what works, and says what it leaves out.
import assert from "node:assert/strict";
import { test } from "node:test";
import { changes, close, moveTo, open, scenario, write } from "./browser.mjs";

test("the menu offers a handover only if the algorithm has one, and no fault after the run's end", async () => {
  const page = await open(write([scenario("duration: 20s\nalgorithm: raft\ncluster: {nodes: 3}\n")]));
  const offered = async (share, server) => {
    await moveTo(page, share);
    await page.locator(server).first().click();
    const actions = await page.locator("#menu[open] .action b").allTextContents();
    await page.keyboard.press("Escape");
    return actions;
  };
  assert.ok((await offered(0.5, ".server.leader")).includes("Make it hand over"));
  await changes(page, () => page.locator("#set-algorithm").selectOption("bully"));
  const actions = [...await offered(0.5, ".server.leader"), ...await offered(0.5, ".server:not(.leader)")];
  assert.deepEqual(actions.filter((one) => /Kill|hand over|leader/.test(one)), ["Kill it", "Kill it"]);
  for (const place of [".server.leader", "#cluster"]) assert.deepEqual(await offered(1, place), []);
  await close(page);
});

test("a storm has a cause, and a long list of events says how many it leaves out", async () => {
  const page = await open(write([scenario("duration: 600s\nalgorithm: raft\ncluster: {nodes: 3}\n"
    + "faults: [{at: 2s, for: 5s, latency: 400ms}, {at: 10s, every: 2s, for: 1s, crash: leader}]\n")]));
  assert.match(await page.locator("#events .rest").textContent(), /^… and \d+ more/);
  await page.locator("#events li", { hasText: "election storm" }).first().getByRole("button", { name: "Why was election" }).click();
  assert.match(await page.locator(".causes > p").first().textContent(), /^Because /);
  await close(page);
});

test("on a phone, Play is on the first screen", async () => {
  const page = await open(write(["quickstart"]), { viewport: { width: 390, height: 664 } });
  const { y, height } = await page.locator("#play").boundingBox();
  assert.ok(y + height <= 664, `it ends at ${y + height}`);
  await close(page);
});
