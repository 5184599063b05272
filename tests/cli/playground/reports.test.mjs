// The buttons and the layout of the pages that `report` and `review` write.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { close, hashOf, openPlayer, openReport, scenario, shell, traceHash } from "./browser.mjs";

const work = process.env.WORK;

async function play(report, button) {
  const page = await openPlayer(report, button);
  await page.locator("#clock").filter({ hasNotText: /^0\.00 s$/ }).waitFor();
  const played = { hash: await traceHash(page), seed: await page.locator("#seed").inputValue(), time: parseFloat(await page.locator("#clock").textContent()) };
  assert.ok(await page.locator("#variants").isHidden(), "a stored run offers no other variant");
  await page.close();
  return played;
}

const CRASH = "duration: 30s\nalgorithm: raft\ncluster: {nodes: 3}\nfaults: [{at: 20s, crash: leader}]\n";

test("a report of one variant plays its worst run on its first screen", async () => {
  const path = scenario(CRASH);
  shell(`cd "$WORK"; conclave sweep '${path}' --seeds 1..5 --quiet --db one.db; conclave report one.db --playground -o one.html`);
  const report = await openReport(`${work}/one.html`);
  const { hash, seed } = await play(report, report.locator("header").getByRole("button", { name: "Play the worst run" }));
  assert.equal(hash, hashOf(shell(`conclave run '${path}' --seed ${seed}`)));
  await close(report);
});

test("the row of each variant plays its own worst run, from shortly before the problem", async () => {
  const names = ["a", "b", "c", "d", "e", "f", "g"]; // more than have pictures
  const variants = names.map((name, i) => `  - {name: ${name}, set: {raft.election_timeout: ${150 + 40 * i}ms..${300 + 10 * i * i + 80 * i}ms, network.loss: ${3 * i}%}}\n`);
  const path = scenario(`${CRASH}variants:\n${variants.join("")}`);
  shell(`cd "$WORK"; conclave sweep '${path}' --seeds 1..6 --quiet --db seven.db; conclave report seven.db --playground -o seven.html`);
  const report = await openReport(`${work}/seven.html`);
  const worstSeeds = new Set();
  for (const name of names) {
    const { distributions } = JSON.parse(shell(`conclave run '${path}' --variant ${name} --seeds 1..6 --metric downtime.max --json`)).scenarios[0];
    const seed = String(distributions.find(({ metric }) => metric === "downtime.max").worst_seed);
    worstSeeds.add(seed);
    const button = report.locator("header tbody tr").getByRole("button", { name: `Play the worst run of ${name}` });
    assert.equal(await button.textContent(), `▶ Play seed ${seed}`);
    assert.equal(await report.locator("summary", { hasText: `Details: ${name}, its worst seed ${seed}` }).count(), 1);
    if (name !== "a") continue;
    assert.deepEqual(await play(report, button), { hash: hashOf(shell(`conclave run '${path}' --variant a --seed ${seed}`)), seed, time: 19 });
  }
  assert.ok(worstSeeds.size > 1);
  await close(report);
});

test("a report with a grid and no choice plays the worst run of all", async () => {
  const path = scenario("duration: 60s\ncluster: {nodes: 3}\nalgorithm: raft\nfaults: [{at: 30s, for: 20s, isolate: leader}]\n");
  shell(`cd "$WORK"; conclave sweep '${path}' --vary algorithm=raft,bully --vary failure_timeout=1s,2s,4s --seeds 1..3 --quiet --db no-choice.db
    conclave report no-choice.db --playground -o no-choice.html`);
  const report = await openReport(`${work}/no-choice.html`);
  const { hash, seed } = await play(report, report.locator("header p").getByRole("button", { name: "Play the worst run" }));
  assert.equal(hash, hashOf(shell(`conclave run '${path}' --set algorithm=bully --set failure_timeout=1s --seed ${seed}`)));
  await close(report);
});

test("a review names the members as their file does, and copies all alerts as one rule file", async () => {
  const peers = [1, 2, 3].map((i) => `infra${i}=http://10.0.1.${i}:2380`).join(",");
  shell(`cd "$WORK"; printf 'name: infra1\\ninitial-cluster: ${peers}\\n' >etcd.conf.yml; conclave review etcd.conf.yml --quiet -o review.html --alerts rules.yml`);
  const review = await openReport(`${work}/review.html`);
  assert.equal(await review.getByText("n1 is infra1, n2 is infra2, n3 is infra3").count(), 1);
  await review.evaluate(() => { navigator.clipboard.writeText = async (text) => { window.copied = text; }; });
  await review.getByRole("button", { name: "Copy all rules" }).click();
  await review.getByRole("button", { name: "Copied" }).waitFor();
  const copied = await review.evaluate(() => window.copied);
  assert.equal(copied.match(/^ +- alert: /gm).length, 4);
  assert.ok(readFileSync(`${work}/rules.yml`, "utf8").includes(copied));
  assert.equal((await review.locator("main").textContent()).match(/^groups:/gm).length, 1);
  await close(review);
});

// The smallest gap between the texts of two cells side by side, and whether each table shows all its columns.
function measureTables() {
  const box = (cell) => {
    const range = document.createRange();
    range.selectNodeContents(cell);
    return range.getBoundingClientRect();
  };
  const cells = [...document.querySelectorAll("header td")];
  return { gap: Math.min(...cells.map((cell) => box(cell).left - box(cell.previousElementSibling).right)),
    isWhole: [...document.querySelectorAll("header .wide")].every((one) => one.scrollWidth <= one.clientWidth) };
}

test("a report's opening explains its terms and its signs, and its tables fit a phone", async () => {
  const path = scenario("duration: 60s\ncluster: {nodes: 3}\nalgorithm: raft\nhiccups: [{pause: all, every: 'exponential(1m)', for: 'lognormal(300ms, 0.6)'}]\n"
    + "faults: [{at: 30s, for: 20s, isolate: leader}]\n");
  shell(`cd "$WORK"; conclave sweep '${path}' --vary algorithm=raft,bully --vary failure_timeout=1s,2s,4s,8s --seeds 1..3 --quiet --db rates.db
    conclave report rates.db -o rates.html`);
  for (const width of [360, 390, 1280]) {
    const report = await openReport(`${work}/rates.html`, { viewport: { width, height: 800 } });
    assert.match(await report.locator("header").innerText(), /A false failover replaces a leader[^]*Split brain means[^]*\/month/);
    const [rates, downtimes] = await report.locator("header table").all();
    assert.deepEqual([/[~!]/.test(await rates.textContent()), /[*~!]/.test(await downtimes.textContent())], [true, false]);
    const tops = await Promise.all([rates, report.getByText("! split brain"), downtimes].map(async (part) => (await part.boundingBox()).y));
    assert.deepEqual(tops, tops.toSorted((a, b) => a - b), "the key stands below the table that has the signs");
    const { gap, isWhole } = await report.evaluate(measureTables);
    assert.ok(gap >= 6 && isWhole, `at ${width} pixels: a gap of ${gap}; all columns: ${isWhole}`);
    await close(report);
  }
});

test("a report explains no term that its runs lack", async () => {
  shell(`cd "$WORK"; conclave run '${scenario(CRASH)}' --quiet --db calm.db; conclave report calm.db -o calm.html`);
  const report = await openReport(`${work}/calm.html`);
  assert.doesNotMatch(await report.locator("header").innerText(), /A false failover|Split brain means/);
  await close(report);
});
