// What a visitor changes takes effect, is kept, or gets a message.
import assert from "node:assert/strict";
import { test } from "node:test";
import { MOTION, changes, close, command, hashOf, moveTo, open, openAt, openReport, scenario, shell, traceHash, write } from "./browser.mjs";

const CLUSTER = "duration: 20s\nalgorithm: raft\ncluster: {nodes: 3}\n";
const PHONE = { viewport: { width: 390, height: 700 } };
const press = (page, name) => page.getByRole("button", { name }).click();

async function killLeader(page, share) {
  await moveTo(page, share);
  await page.locator(".server.leader").click();
  return changes(page, () => press(page, "Kill it"));
}

async function type(page, text) {
  await page.getByRole("tab", { name: "Scenario" }).click();
  await page.locator(".cm-content").click();
  await page.keyboard.press("Control+End");
  await page.keyboard.insertText(text);
}

const kindsOf = (copied) => JSON.parse(shell(copied.replace("conclave run", "conclave run --json"))).faults.map(({ kind }) => kind);

test("an injected fault takes effect, wherever the run's faults come from", async () => {
  const [pause, stall] = ["{at: 2s, for: 1s, pause: n1}", "{at: 4s, for: 1s, disk_stall: n2}"];
  const variant = (set) => `faults: [${pause}]\nvariants:\n  - name: other\n    set:${set}\n`;
  for (const [text, options, kinds] of [
    [`faults: [${pause},]\n`, [], ["pause"]],
    [`faults:\n- at: 2s\n  for: 1s\n  pause: n1 # why\n# the end\nseed: 2\n`, [], ["pause"]],
    [`faults: [${pause}]\nadd_faults: [${stall}]\n`, [], ["pause", "disk_stall"]],
    [`faults: [${pause}]\nadd_faults: [${pause}]\n`, ["--set", `faults=[${stall}]`], ["disk_stall"]],
    [`faults: [${pause}]\n`, ["--set", `add_faults=[${stall}]`], ["pause", "disk_stall"]],
    ["", ["--set", "faults=[]"], []],
    [variant(`\n      faults:\n        - ${stall}\n      network.loss: 1%`), ["--variant", "other"], ["disk_stall"]],
    [variant(` {add_faults: [${stall}]}`), ["--variant", "other"], ["pause", "disk_stall"]],
    [variant(" {faults: []}"), ["--variant", "other"], []],
    [variant(" {faults.0.at: 3s, faults.0.for: 2s}"), ["--variant", "other", "--set", `faults=[${stall}]`], ["disk_stall"]],
  ]) {
    const path = scenario(CLUSTER + text);
    const page = await open(write([path, ...options]));
    assert.equal(await traceHash(page), hashOf(shell(`conclave run '${path}' ${options.map((one) => `'${one}'`).join(" ")}`)));
    const hash = await killLeader(page, 0.5);
    const copied = await command(page);
    assert.doesNotMatch(copied, /--set/);
    assert.deepEqual([hashOf(shell(copied)), kindsOf(copied)], [hash, [...kinds, "kill"]], copied);
    await close(page);
  }
});

test("the run of a report shows only its own fault, takes another, and asks before a reload loses it", async () => {
  shell(`cd "$WORK"; conclave sweep four-failures --each-fault --seeds 1..2 --quiet --db each.db; conclave report each.db --playground -o each.html`);
  const report = await openReport(`${process.env.WORK}/each.html`);
  const [page] = await Promise.all([report.waitForEvent("popup"), report.locator("button.play").first().dispatchEvent("click")]);
  await page.locator("body[data-trace-hash]").waitFor();
  await killLeader(page, 1 / 6);
  assert.equal((await command(page)).match(/\bat: /g).length, 2);
  // A page that a file has opened may store nothing.
  const questions = [];
  page.on("dialog", (question) => {
    questions.push(question.type());
    return question.accept();
  });
  await page.reload();
  assert.deepEqual(questions, ["beforeunload"]);
  await page.close();
  await close(report);
});

test("the page says so if drawn faults replace an injected one", async () => {
  const page = await open(write([scenario(`${CLUSTER}draw:\n  faults: [[{at: 2s, for: 1s, pause: n1}], [{at: 3s, for: 1s, pause: n2}]]\n`)]));
  await moveTo(page, 0.5);
  await page.locator(".server.leader").click();
  await press(page, "Kill it");
  await page.locator("#problem code", { hasText: "draw" }).waitFor();
  await close(page);
});

test("typed text comes back after another scenario, a lesson and a reload, and Undo stays within its scenario", async () => {
  const page = await open(write(["quickstart"]));
  await changes(page, () => press(page, "remove the faults"));
  const edited = await changes(page, () => type(page, "\nfaults: [{at: 7s, kill: n2}]\n"));
  const ring = await changes(page, () => page.locator("#shipped").selectOption("ring"));
  assert.ok(await page.locator("#undo").isDisabled());
  await page.locator(".cm-content").press("Control+z");
  assert.equal(hashOf(shell(await command(page))), ring);
  assert.equal(await changes(page, () => press(page, "Return to it")), edited);
  await page.getByRole("tab", { name: "Lessons" }).click();
  await changes(page, () => press(page, "The leader dies"));
  await page.reload();
  await page.locator("body[data-trace-hash]").waitFor();
  assert.equal(await changes(page, () => page.locator("#shipped").selectOption("edit 1: quickstart")), edited);
  await close(page);
});

test("the page's own scenario comes back after another one, and its stalls are removed with its faults", async () => {
  const page = await open(write([scenario(`${CLUSTER}hiccups: [{pause: all, every: 5s, for: 1s}]\nfaults: [{at: 2s, kill: n1}]\n`)]));
  const own = await traceHash(page);
  await changes(page, () => page.locator("#shipped").selectOption("ring"));
  assert.equal(await changes(page, () => page.locator("#shipped").selectOption("your own")), own);
  await changes(page, () => press(page, "remove the faults"));
  assert.deepEqual(kindsOf(await command(page)), []);
  await close(page);
});

test("the page says that a link is incomplete, or that it names a file", async () => {
  const path = write(["quickstart"]);
  const first = await open(path);
  await press(first, "Copy a link");
  const link = await first.locator("#command", { hasText: "#" }).textContent();
  assert.match(await first.locator("#copied").textContent(), /only on this computer, because the page is a file/);
  for (const [address, isDamaged] of [[link, false], [link.slice(0, -20), true]]) {
    await first.goto("about:blank");
    const page = await openAt(address);
    assert.equal(await page.locator("#notice", { hasText: "incomplete" }).isVisible(), isDamaged);
    await page.goto("about:blank");
    await close(page);
  }
  await close(first);
});

test("a command keeps a large seed, and promises no run for an invalid scenario", async () => {
  const page = await open(write([scenario(`${CLUSTER}seed: 9007199254740993\n`)]));
  assert.equal(hashOf(shell(await command(page))), await traceHash(page));
  await page.locator("#seed").fill("18446744073709551615");
  const hash = await changes(page, () => page.keyboard.press("Enter"));
  assert.equal(hashOf(shell(await command(page))), hash);
  await type(page, "nonsense: 1\n");
  await page.locator("#problem code", { hasText: "nonsense" }).waitFor();
  await command(page);
  assert.doesNotMatch(await page.locator("#copied").textContent(), /repeats exactly/);
  await close(page);
});

test("a lesson does not explain a run with other nodes", async () => {
  const page = await open(write(["quickstart"]), MOTION);
  await page.locator("#speed").selectOption("0.001");
  await page.getByRole("tab", { name: "Lessons" }).click();
  await changes(page, () => press(page, "A majority decides"));
  await page.locator("#lessons .main").click();
  await page.locator("#play", { hasText: "Pause" }).waitFor();
  await page.locator("#set-nodes").selectOption("9");
  await page.locator(".effect", { hasText: /^You have changed the run/ }).waitFor();
  await moveTo(page, 1);
  assert.match(await page.locator(".effect").textContent(), /^You have changed the run/);
  await close(page);
});

test("wrong seeds and wrong settings get a message", async () => {
  const page = await open(write(["quickstart", "--seed", "7"]));
  for (const seed of ["abc", "-5", "18446744073709551616"]) {
    await page.locator("#seed").fill(seed);
    await page.keyboard.press("Enter");
    await page.locator("#problem code", { hasText: seed }).waitFor();
    assert.equal(await page.locator("#seed").inputValue(), "7");
  }
  await page.locator("#counterfactual").click();
  await page.locator("#counterfactual-changes").fill("raft.pre_vote: true");
  await press(page, "Show both runs");
  assert.match(await page.locator("#counterfactual-dialog[open] textarea").evaluate((field) => field.validationMessage), /raft\.pre_vote: true/);
  await page.locator("#counterfactual-changes").fill("\n# a note\n raft.pre_vote = true\nfaults=[{at: 1s, kill: n1}]\n");
  await press(page, "Show both runs");
  await page.locator(".stage").nth(1).waitFor();
  await close(page);
});

test("a visitor restores a blocked link, and the list of events shows when", async () => {
  const page = await open(write([scenario(`${CLUSTER}faults:\n  - {at: 2s, block: {from: n1, to: n2}}\n  - {at: 4s, for: 1m, block: {from: n2, to: n1}}\n`)]));
  const restore = page.getByRole("button", { name: "Restore" });
  const openLink = async (share) => {
    await moveTo(page, share);
    await page.locator(".server", { has: page.locator("b", { hasText: "n1" }) }).click();
    await page.getByRole("dialog").getByRole("button", { name: "n2" }).click();
  };
  await openLink(0.5);
  await changes(page, () => restore.click());
  assert.match(await command(page), /\{at: 2s, for: 8s, block.*\n.*\{at: 4s, for: 6s, block/);
  assert.equal(await page.locator("#events li", { hasText: /^10\.000 sfault ends/ }).count(), 2);
  await openLink(0.6);
  assert.ok(await restore.isHidden());
  await close(page);
});

test("Restore ends each kind of fault on the link, and no fault on another link", async () => {
  const own = ["partition: [[n1]]", "isolate: n2", "loss: 50%", "latency: 20ms, between: [n2, n1]", "block: {from: all, to: n1}"];
  const others = ["isolate: n3", "partition: [[n3]]", "loss: 50%, from: n1, to: n3"];
  const page = await open(write([scenario(`${CLUSTER}faults:\n${[...others, ...own].map((fault) => `  - {at: 2s, ${fault}}\n`).join("")}`)]));
  await moveTo(page, 0.5);
  await page.locator(".server", { has: page.locator("b", { hasText: "n1" }) }).click();
  await page.getByRole("dialog").getByRole("button", { name: "n2" }).click();
  await changes(page, () => press(page, "Restore"));
  const text = await command(page);
  for (const fault of own) assert.ok(text.includes(`{at: 2s, for: 8s, ${fault}}`), fault);
  for (const fault of others) assert.ok(text.includes(`{at: 2s, ${fault}}`), fault);
  await close(page);
});

test("on a phone, the length of a fault and the scenario's error are in sight", async () => {
  const page = await open(write(["quickstart"]), PHONE);
  const isInSight = (locator) => locator.evaluate((one) => one.getBoundingClientRect().top >= 0 && one.getBoundingClientRect().bottom <= innerHeight);
  await moveTo(page, 0.1);
  await page.locator(".server.leader").click();
  assert.ok(await isInSight(page.getByLabel("How long it lasts")));
  await page.keyboard.press("Escape");
  await type(page, "\nnonsense: 1\n");
  await page.locator("#problem code", { hasText: "nonsense" }).waitFor();
  assert.ok(await isInSight(page.locator("#problem")));
  await close(page);
});
