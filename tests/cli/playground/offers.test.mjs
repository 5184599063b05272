// The page offers only what works, and says what it leaves out.
import assert from "node:assert/strict";
import { test } from "node:test";
import { changes, close, command, compareWith, hashOf, moveTo, open, scenario, shell, shownText, traceHash, write } from "./browser.mjs";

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

const CLUSTER = "duration: 60s\nalgorithm: raft\ncluster: {nodes: 3}\n";
const serverIn = (page, stage, name) => page.locator(".stage").nth(stage).locator(".server", { has: page.locator("b", { hasText: name }) });

test("a fault of the store hits the cluster that has one, on either side of a comparison", async () => {
  for (const [algorithm, other, stage] of [["raft", "lease", 1], ["lease", "raft", 0]]) {
    const page = await open(write([scenario(CLUSTER.replace("raft", algorithm))]));
    await compareWith(page, `algorithm=${other}`);
    await moveTo(page, 0.4);
    await serverIn(page, stage, "n1").click();
    await page.getByRole("dialog").getByRole("button", { name: "s1" }).click();
    await page.getByRole("button", { name: "Block the link" }).click();
    assert.match(await command(page), /block: \{from: n1, to: store\}/);
    await serverIn(page, stage, "s1").click();
    await page.getByRole("button", { name: "Kill it" }).click();
    const copied = await command(page);
    await moveTo(page, 0.5);
    assert.deepEqual(await page.locator(".server.down b").allTextContents(), ["s1"]);
    assert.equal(await page.locator("#problem:visible, #notice:visible").count(), 0);
    assert.equal(hashOf(shell(copied)), await traceHash(page));
    await close(page);
  }
});

test("a click that would write an invalid fault leaves the text as it is, and says why", async () => {
  for (const [settings, stage, server, action, reason] of [
    ["cluster.nodes=5", 1, "n5", "Kill it", /must suit both runs: unknown node n5/],
    ["cluster.nodes=2", 0, "n3", "Kill it", /must suit both runs: unknown node n3/],
    [undefined, 0, "n1", "Move its clock", /^The fault was not added: /],
  ]) {
    const page = await open(write([scenario(CLUSTER)]));
    if (settings !== undefined) await compareWith(page, settings);
    await moveTo(page, 0.5);
    await serverIn(page, stage, server).click();
    await page.getByLabel("Move its clock").fill("5%");
    await page.getByRole("button", { name: action }).click();
    await page.locator("#copy:enabled").waitFor();
    assert.equal(await shownText(page), CLUSTER);
    assert.match(await page.locator("#notice").textContent(), reason);
    assert.ok(await page.locator("#problem").isHidden());
    await close(page);
  }
});
