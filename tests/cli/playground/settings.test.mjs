// The text that a visitor sees is the scenario that runs. Any other setting is listed, and can be removed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { changes, close, command, compareWith, hashOf, open, openPlayer, openReport, rewrite, scenario, shell, shownText, traceHash, write } from "./browser.mjs";

const CLUSTER = "duration: 20s\nalgorithm: raft\ncluster: {nodes: 3}\nfaults: [{at: 10s, crash: leader}]\n";
const hashOfText = (text, options = "") => hashOf(shell(`conclave run '${scenario(text)}' ${options}`));
const listed = (page) => page.locator("#overrides code").allTextContents();

let reports = 0;
// Plays the worst run of each variant of a sweep, and hands each page to `check`.
async function playEach(text, options, count, check) {
  const name = `settings${++reports}`;
  shell(`cd "$WORK"; conclave sweep '${scenario(text)}' ${options} --seeds 2 --quiet --db ${name}.db; conclave report ${name}.db --playground -o ${name}.html`);
  const report = await openReport(`${process.env.WORK}/${name}.html`);
  await report.locator("details").evaluateAll((all) => { for (const one of all) one.open = true; });
  const buttons = await report.locator("details button.play").all();
  assert.equal(buttons.length, count);
  for (const button of buttons) {
    const page = await openPlayer(report, button);
    await check(page);
    await page.close();
  }
  await close(report);
}

test("a report's player has the settings of its variant in the text, where an edit changes them", async () => {
  const text = `${CLUSTER}raft: {pre_vote: true} # as in etcd\nfailure_timeout: 1s\n`;
  await playEach(text, "--vary algorithm=raft,bully --vary failure_timeout=4s", 2, async (page) => {
    const shown = await shownText(page);
    assert.match(shown, /^failure_timeout: 4s$/m);
    assert.match(shown, /# as in etcd/); // a comparison with Raft needs that section
    const outside = await listed(page);
    assert.deepEqual(outside, (await page.locator("#set-algorithm").inputValue()) === "bully" ? ["algorithm=bully"] : []);
    const options = `--seed 2 ${outside.map((one) => `--set ${one}`).join(" ")}`;
    assert.equal(hashOfText(shown, options), await traceHash(page));
    const edited = shown.replace("4s", "2s");
    assert.equal(await changes(page, () => rewrite(page, edited)), hashOfText(edited, options));
    const kraft = await changes(page, () => page.locator("#set-algorithm").selectOption("kraft"));
    assert.equal(hashOf(shell(await command(page))), kraft);
  });
});

test("a report's player has only its own variant and draws, also of a system, and says why it has no link", async () => {
  const variants = "variants:\n  - {name: own, set: {raft.pre_vote: true}}\n  - name: etcd\n    set: {system: etcd, etcd: {election-timeout: 2000}}\n";
  await playEach(`${variants}${CLUSTER}draw: {network.loss: [1%, 5%]}\n`, "", 2, async (page) => {
    const shown = await shownText(page);
    assert.doesNotMatch(shown, /variants|draw/);
    assert.deepEqual([await listed(page), hashOfText(shown, "--seed 2")], [[], await traceHash(page)]);
    await page.getByRole("button", { name: "Copy a link" }).click();
    assert.match(await page.locator("#taken[open]").innerText(), /belongs to a report/);
  });
});

test("the settings of --set move into the text, unless that would change the run or its variants", async () => {
  const blocks = "duration: 20s\nalgorithm: raft\ncluster:\n  nodes: 3 # few\nnetwork:\nfaults:\n  - at: 10s\n    crash: leader";
  for (const [text, settings, staying] of [
    [CLUSTER, ["cluster.nodes=5", "network.latency=uniform(1ms, 9ms)", "faults.0.at=5s"], []],
    [blocks, ["cluster.spares=1", "network.loss=5%", "faults.0.for=2s", "cluster.overrides.n1.raft.pre_vote=true"], []],
    ["{duration: 20s, algorithm: raft, raft: {pre_vote: true}, cluster: {nodes: 3}}", ["algorithm=bully"], ["algorithm=bully"]],
    [CLUSTER, ["algorithm=bully"], []],
    [`${CLUSTER}raft: {pre_vote: true}\n`, ["raft={election_timeout: 1s..2s}"], []],
    [CLUSTER.replace("algorithm: raft", "system: kafka"), ["kafka.controller.quorum.fetch.timeout.ms=3000"], []],
    [`${CLUSTER}variants: [{name: lossy, set: {network.loss: 9%}}]\n`, ["network.loss=2%", "cluster.nodes=5"], ["network.loss=2%"]],
    [`${CLUSTER}failure_timeout: 1s\n`, ["algorithm=kraft", "cluster.nodes=5"], ["algorithm=kraft"]],
    [`${CLUSTER}network: {latency: &time 5ms}\ndisk: {sync: *time}\n`, ["network.latency=9ms"], ["network.latency=9ms"]],
  ]) {
    const path = scenario(text);
    const page = await open(write([path, ...settings.flatMap((one) => ["--set", one])]));
    const hash = await traceHash(page);
    assert.equal(hash, hashOf(shell(`conclave run '${path}' ${settings.map((one) => `--set '${one}'`).join(" ")}`)), text);
    assert.deepEqual(await listed(page), staying, text);
    assert.equal(hashOf(shell(await command(page))), hash, text);
    await close(page);
  }
});

test("a setting that overrides the text names its run in a comparison, and can be removed", async () => {
  const page = await open(write([scenario(CLUSTER)]));
  const first = await traceHash(page);
  await changes(page, () => page.locator("#set-nodes").selectOption("5"));
  await compareWith(page, "raft.pre_vote=true");
  const caption = page.locator(".caption").first();
  assert.match(await caption.filter({ hasText: ":" }).textContent(), /^cluster\.nodes=5: /);
  await page.getByRole("tab", { name: "Scenario" }).click();
  assert.equal(await changes(page, () => page.getByRole("button", { name: "Remove cluster.nodes=5" }).click()), first);
  await caption.filter({ hasText: /^as written: / }).waitFor();
  await close(page);
});

test("a page contains the bases of its scenario, and says that it cannot read others", async () => {
  const [base, other] = [scenario(CLUSTER), scenario(CLUSTER.replace("nodes: 3", "nodes: 5"))];
  const page = await open(write([scenario(`extends: ${base}\n`), "--set", `extends=${other}`]));
  assert.deepEqual([await listed(page), await traceHash(page)], [[], hashOf(shell(`conclave run '${other}'`))]);
  await rewrite(page, "extends: quickstart\n");
  assert.match(await page.getByRole("alert").textContent(), /^Line 1: this page cannot read the files that extends names; conclave playground FILE/);
  await page.locator("#counterfactual").click();
  await page.locator("#counterfactual-changes").fill("extends=ring");
  await page.getByRole("button", { name: "Show both runs" }).click();
  assert.match(await page.locator("#counterfactual-dialog[open] textarea").evaluate((field) => field.validationMessage), /cannot read/);
  await close(page);
});
