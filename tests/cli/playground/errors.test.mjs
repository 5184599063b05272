// After an error, the page explains nothing falsely, and shows no run under another name.
import assert from "node:assert/strict";
import { test } from "node:test";
import { changes, close, hashOf, moveTo, open, scenario, shell, write } from "./browser.mjs";

const CRASH = "duration: 20s\nalgorithm: raft\ncluster: {nodes: 3}\nfaults: [{at: 10s, crash: leader}]\n";
const tab = (page, name) => page.getByRole("tab", { name }).click();

test("while the text has an error, the causes and the messages are those of the last valid run", async () => {
  const page = await open(write([scenario(CRASH)]));
  await tab(page, "Scenario");
  await page.locator(".cm-content").click();
  await page.keyboard.press("Control+End");
  await page.keyboard.insertText("algoritm: bully");
  await page.getByRole("alert").filter({ hasText: "algoritm" }).waitFor();
  assert.match(await page.getByRole("alert").textContent(), /algorithm\? The view shows the last valid scenario\.$/);
  await tab(page, "Events");
  await page.getByRole("button", { name: "Why was election 2" }).click();
  assert.match(await page.locator(".causes > p").first().textContent(), /^Because the leader crashed/);
  await page.getByRole("button", { name: "Show its messages" }).click();
  await page.locator("#messages img[src^=blob]").waitFor();
  await close(page);
});

test("a run that the page cannot make leaves no other run on the screen", async () => {
  const page = await open(write([scenario(`${CRASH}variants: [{name: library, set: {algorithm: libraft}}]\n`)]));
  await page.locator("#counterfactual").click();
  await page.locator("#counterfactual-changes").fill("algorithm=bully");
  await page.getByRole("button", { name: "Show both runs" }).click();
  await page.locator(".stage").nth(1).waitFor();
  await page.getByLabel("Variant").selectOption("library");
  await page.getByRole("alert").filter({ hasText: "libraft" }).waitFor();
  assert.equal(await page.locator(".server:visible, #situation:visible, #events li").count(), 0);
  await changes(page, () => page.getByLabel("Variant").selectOption(""));
  await moveTo(page, 0.25);
  assert.equal(await page.locator(".server.leader:visible").count(), 2);
  await close(page);
});

test("a draft can leave a variant that the page cannot run, also after a reload", async () => {
  const page = await open(write([scenario(`${CRASH}variants: [{name: library, set: {algorithm: libraft}}]\n`)]));
  await tab(page, "Scenario");
  await page.locator(".cm-content").click();
  await page.keyboard.press("Control+End");
  const edited = await changes(page, () => page.keyboard.insertText("network: {latency: 7ms}\n"));
  await page.getByLabel("Variant").selectOption("library");
  await page.getByRole("alert").filter({ hasText: "libraft" }).waitFor();
  await page.reload();
  await page.getByRole("button", { name: "Return to it" }).click();
  await page.getByRole("alert").filter({ hasText: "libraft" }).waitFor();
  assert.equal(await changes(page, () => page.getByLabel("Variant").selectOption("")), edited);
  await close(page);
});

test("the copied command repeats the run, although a variant needs a library that the program lacks", async () => {
  const other = "{name: as written, set: {algorithm: own_library}}";
  for (const variants of [`\n  # a comment\n  - ${other}`, `\n- ${other}`, ` [${other}]`]) {
    const page = await open(write([scenario(`${CRASH}variants:${variants}\nseed: 4\n`)]));
    const hash = await changes(page, () => page.locator("#set-algorithm").selectOption("kraft"));
    await page.getByRole("button", { name: "Copy as a command" }).click();
    assert.equal(hashOf(shell(await page.locator("#taken[open] #command").textContent())), hash);
    await close(page);
  }
});
