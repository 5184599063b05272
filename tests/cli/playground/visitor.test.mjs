import assert from "node:assert/strict";
import { test } from "node:test";
import { MOTION, changes, close, drawn, hashOf, moveTo, open, scenario, shell, traceHash, write } from "./browser.mjs";

const leader = (page) => page.locator(".server.leader b").first().textContent();
const tab = (page, name) => page.getByRole("tab", { name }).click();

test("a visitor kills the leader, sees a new one, and repeats the run in a shell", async () => {
  const page = await open(write(["quickstart", "--seed", "7"]), MOTION);
  assert.equal(await traceHash(page), hashOf(shell("conclave run quickstart --seed 7")));
  await moveTo(page, 0.1); // at 3.5 s
  const old = await leader(page);
  const hash = await changes(page, async () => {
    await page.locator(".server.leader").click();
    await page.getByRole("button", { name: "Kill it" }).click();
  });
  await moveTo(page, 0.125);
  assert.notEqual(await leader(page), old);
  await tab(page, "Scenario");
  await page.getByText(`- {at: 3.5s, kill: ${old}}`).waitFor();
  await page.getByRole("button", { name: "Copy as a command" }).click();
  const command = await page.locator("#taken[open] #command").textContent();
  assert.equal(hashOf(shell(command)), hash);
  await close(page);
});

test("the page invites a click only when no faults are coming, and then waits for it", async () => {
  const page = await open(write(["quickstart"]), MOTION);
  const [hint, first] = [page.locator("#hint"), await traceHash(page)];
  assert.match(await hint.textContent(), /^This scenario has 3 faults of its own, the first at 5\.0\ss\./);
  await tab(page, "Messages"); // while the run plays
  await page.locator("#speed").selectOption("0.001");
  assert.equal(await page.locator("#messages img:visible").evaluateAll((all) => all.filter((one) => one.naturalWidth === 0).length), 0);
  await page.waitForFunction(() => document.querySelector("#messages img").naturalWidth > 0);
  assert.match(await page.locator("#play").textContent(), /Pause/);
  await page.locator("#speed").selectOption("10");
  const calm = await changes(page, () => hint.getByRole("button", { name: "remove the faults" }).click());
  assert.equal(calm, hashOf(shell("conclave run quickstart --set 'faults=[]'")));
  await page.locator("#play", { hasText: "Play" }).waitFor();
  assert.match(await hint.textContent(), /Click on the blue one/);
  assert.deepEqual([await page.locator("#clock").textContent(), await page.locator(".server.leader").count()], ["1.00 s", 1]);
  assert.equal(await changes(page, () => page.locator("#undo").click()), first);
  assert.doesNotMatch(await hint.textContent(), /Click/);
  await changes(page, () => page.locator("#shipped").selectOption("lease-fast-clock")); // its variants set `faults.0.to`
  assert.match(await hint.textContent(), /Watch\.$/);
  await close(page);
});

test("a visitor switches to a lease on three nodes, and sees it expire in the store", async () => {
  const path = scenario("duration: 50s\nalgorithm: raft\nphases: fixed\ncluster: {nodes: 5}\nfaults: [{at: 11s, crash: leader}]\n");
  const page = await open(write([path]));
  const first = await traceHash(page);
  await changes(page, () => page.locator("#set-algorithm").selectOption("lease"));
  const hash = await changes(page, () => page.locator("#set-nodes").selectOption("3"));
  assert.equal(hash, hashOf(shell(`conclave run '${path}' --set algorithm=lease --set cluster.nodes=3`)));
  await moveTo(page, 0.2);
  const [old, store] = [await leader(page), page.locator(".server.service .term")];
  await moveTo(page, 0.4);
  assert.match(await store.textContent(), new RegExp(`^${old}: 5\\.\\d\\ss$`));
  await moveTo(page, 0.503);
  assert.equal(await store.textContent(), `${old}: expired`);
  await changes(page, () => page.locator("#set-algorithm").selectOption(""));
  assert.equal(await changes(page, () => page.locator("#set-nodes").selectOption("")), first);
  await close(page);
});

test("a cluster keeps its links when its caption changes height", async () => {
  const page = await open(write([scenario("duration: 50s\nalgorithm: raft\ncluster: {nodes: 3}\nfaults: [{at: 11s, isolate: leader}]\n")]));
  await page.locator("#counterfactual").click();
  await page.locator("#counterfactual-changes").fill("algorithm=lease\nlease.lease_duration=15s");
  await page.getByRole("button", { name: "Show both runs" }).click();
  const [counterfactual, heights] = [page.locator(".stage").nth(1), new Set()];
  await counterfactual.waitFor();
  for (const share of [0.1, 0.3, 0.9]) {
    await moveTo(page, share);
    heights.add((await counterfactual.locator(".caption").boundingBox()).height);
    assert.ok(await counterfactual.locator("canvas").evaluate((one) => one.getContext("2d").getImageData(0, 0, one.width, one.height).data.some((byte) => byte > 0)));
  }
  assert.ok(heights.size > 1);
  await close(page);
});

test("a system without terms shows none, and the timeline marks its split brain", async () => {
  const path = scenario("duration: 50s\nsystem: keepalived\ncluster: {nodes: 3}\nfaults: [{at: 20s, for: 20s, isolate: leader}]\n");
  const page = await open(write([path]));
  await tab(page, "Metrics");
  for (const [share, situation] of [[0, /^no usable master/], [0.2, /^n\d is the master$/], [0.6, /^split brain: n\d and n\d lead$/]]) {
    await moveTo(page, share);
    assert.match(await page.locator("#situation").textContent(), situation);
    assert.doesNotMatch(await page.locator("#play-area").innerHTML(), /\bterm \d/); // also in tooltips
  }
  assert.equal(await page.locator("#figures details th", { hasText: "term" }).count(), 0);
  const { metrics } = JSON.parse(shell(`conclave run '${path}' --json`));
  for (const [mark, metric] of [["rivalry", "leader_overlap_time"], ["split", "effective_split_brain_time"]]) {
    const widths = [...(await page.locator(`#marks .${mark}`).getAttribute("d")).matchAll(/h([\d.]+)/g)].map(([, width]) => Number(width));
    const marked = widths.reduce((sum, width) => sum + width, 0) * 50 / 1000;
    assert.ok(Math.abs(marked - metrics[metric]) < 0.5, `${mark}: ${marked} s`); // short marks are drawn wider
  }
  await close(page);
});

test("a visitor of a system reads the system's own words, and follows the causes of an election step by step", async () => {
  const page = await open(write([scenario("duration: 40s\nsystem: mongodb\ncluster: {nodes: 3}\nfaults: [{at: 20s, crash: leader}]\n")]));
  await moveTo(page, 0.4);
  assert.equal(await page.locator(".server.leader .role").textContent(), "primary");
  assert.match(await page.locator("#situation").textContent(), /^n\d is the primary, term \d+$/);
  await tab(page, "Events");
  await page.getByRole("button", { name: /^Why was election/ }).last().click();
  await page.locator(".causes li:last-child.now").waitFor();
  assert.match(await page.locator(".causes > p").first().textContent(), /^Because the primary crashed/);
  assert.equal(await page.locator(".causes code").first().textContent(), "faults.0");
  const times = (await page.locator(".causes .time").allTextContents()).map(parseFloat);
  assert.deepEqual(times, [...times].sort((a, b) => a - b));
  assert.ok(times.at(-1) > 20 && Math.abs(parseFloat(await page.locator("#clock").textContent()) - times.at(-1)) < 0.01);
  await page.locator(".causes .jump", { hasText: /^20\.0000/ }).first().click();
  await page.locator("#situation", { hasText: "no usable primary for 0" }).waitFor();
  assert.doesNotMatch(await page.locator("#play-area").innerText(), /leader/i);
  await close(page);
});

test("a click on a link slows down one of its directions, and undo and redo go back and forth", async () => {
  const page = await open(write(["quickstart"]));
  const first = await traceHash(page);
  await moveTo(page, 0.1);
  const [a, b] = await Promise.all(["n1", "n2"].map((name) => page.locator(".server", { hasText: name }).boundingBox()));
  await page.mouse.click((a.x + b.x + a.width) / 2, (a.y + b.y + a.height) / 2);
  await page.getByRole("combobox", { name: /^Messages/ }).selectOption("only from n2 to n1");
  await page.getByLabel("How long it lasts").fill("1500ms");
  await page.getByLabel("Slow it down").fill("350ms");
  const hash = await changes(page, () => page.getByRole("button", { name: "Slow it down" }).click());
  assert.equal(await changes(page, () => page.getByRole("button", { name: "Undo" }).click()), first);
  assert.equal(await changes(page, () => page.getByRole("button", { name: "Redo" }).click()), hash);
  await tab(page, "Scenario");
  await page.getByText("- {at: 3.5s, for: 1500ms, latency: 350ms, from: n2, to: n1}").waitFor();
  await page.getByRole("button", { name: "Copy as a command" }).click();
  assert.equal(hashOf(shell(await page.locator("#taken[open] #command").textContent())), hash);
  await close(page);
});

test("a visitor restarts the servers of a large cluster one after the other, and cuts one of its links", async () => {
  const path = scenario("duration: 60s\ncluster: {nodes: 15}\nalgorithm: raft\n");
  const page = await open(write([path]));
  await moveTo(page, 0.5);
  await page.getByRole("button", { name: "Disturb the whole cluster" }).click();
  await changes(page, () => page.getByRole("button", { name: "Restart one after the other" }).click());
  await moveTo(page, 0.1);
  await page.locator(".server", { hasText: "n2" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "n14" }).click();
  await changes(page, () => page.getByRole("button", { name: "Block the link" }).click());
  await tab(page, "Scenario");
  await page.getByText(/- \{at: \S+s, for: 3s, rolling_restart: all, pause_between: 5s\}/).waitFor();
  await page.getByText(/- \{at: \S+s, for: 3s, block: \{from: n14, to: n2\}\}/).waitFor();
  await close(page);
});

test("a visitor cuts off a group of servers, and makes a clock run wrong", async () => {
  const page = await open(write(["quickstart"]));
  await moveTo(page, 0.1);
  await page.getByRole("button", { name: "Disturb the whole cluster" }).click();
  for (const name of ["n2", "n4"]) await page.getByLabel(name).check();
  await changes(page, () => page.getByRole("button", { name: "Partition the chosen servers" }).click());
  await moveTo(page, 0.1);
  await page.locator(".server", { hasText: "n5" }).click();
  await page.getByLabel("Make its clock run wrong").fill("fast]");
  await page.getByRole("button", { name: "Make its clock run wrong" }).click(); // nothing happens: this is no number
  await page.getByLabel("Make its clock run wrong").fill("200ppm");
  await changes(page, () => page.getByRole("button", { name: "Make its clock run wrong" }).click());
  await tab(page, "Scenario");
  await page.getByText("- {at: 3.5s, for: 3s, partition: [[n2, n4], [n1, n3, n5]]}").waitFor();
  await page.getByText("- {at: 3.5s, clock_drift: n5, to: 200ppm}").waitFor();
  await close(page);
});

test("during an election, the page shows who votes for whom", async () => {
  const page = await open(write(["quickstart", "--seed", "7"]));
  const votes = page.locator("#votes");
  const winner = JSON.parse(shell("conclave run quickstart --seed 7 --json")).elections[1].winner;
  await moveTo(page, 5 / 35);
  assert.equal(await votes.textContent(), "");
  for (let i = 0; i < 200 && !/ 1 of 5 servers/.test(await votes.textContent()); i++) {
    await page.keyboard.press("ArrowRight");
    await drawn(page);
  }
  assert.match(await votes.textContent(), new RegExp(`^${winner} is a candidate\\. 1 of 5 servers voted for ${winner}: ${winner}\\.$`));
  for (let i = 0; i < 200 && !/ won\./.test(await votes.textContent()); i++) {
    await page.keyboard.press("ArrowRight");
    await drawn(page);
  }
  assert.match(await votes.textContent(), new RegExp(`^${winner} won\\. [345] of 5 servers voted for ${winner}: `));
  assert.ok(await page.locator(".server", { hasText: `votes for ${winner}` }).count() >= 2);
  await close(page);
});

test("a wrong line gets the program's own message, and the last right picture stays", async () => {
  const page = await open(write(["quickstart"]));
  await tab(page, "Scenario");
  await page.locator(".cm-line", { hasText: "algorithm: raft" }).last().click();
  await page.keyboard.press("End");
  await page.keyboard.type("y");
  await page.getByRole("alert").filter({ hasText: "rafty" }).waitFor();
  await page.locator(".cm-lintRange-error").first().waitFor();
  assert.equal(await page.locator(".server").count(), 5);
  await page.keyboard.press("Backspace");
  await page.locator("body[data-trace-hash]").waitFor();
  await close(page);
});

test("the editor offers the names of the present section, of algorithms and of systems, and marks doubtful settings", async () => {
  const path = scenario("duration: 5s\ncluster: {nodes: 3}\nalgorithm: raft\nraft: {election_timeout: 12ms..20ms}\n");
  const page = await open(write([path]));
  await tab(page, "Scenario");
  await page.locator(".cm-lintRange-warning").first().waitFor();
  const first = async (line, letters) => {
    await page.locator(".cm-line", { hasText: line }).click();
    await page.keyboard.press("End");
    await page.keyboard.press("ArrowLeft"); // before the brace
    await page.keyboard.type(letters);
    return page.locator(".cm-tooltip-autocomplete li").first().textContent();
  };
  assert.equal(await first("cluster:", ", pr"), "priorities");
  await page.keyboard.press("Escape");
  for (let i = 0; i < 4; i++) await page.keyboard.press("Backspace");
  assert.equal(await first("election_timeout:", ", pr"), "pre_vote");
  await page.keyboard.press("Escape");
  await page.locator(".cm-line", { hasText: "algorithm: raft" }).click();
  for (const [key, letters, name] of [["algorithm", "", "ballot_leader_election"], ["algorithm", "ra", "raft"], ["system", "", "consul"], ["system", "e", "etcd"]]) {
    await page.keyboard.press("Home");
    await page.keyboard.press("Shift+End");
    await page.keyboard.insertText(`${key}:`);
    await page.keyboard.type(` ${letters}`);
    await page.locator(".cm-tooltip-autocomplete li").first().filter({ hasText: name }).waitFor();
    await page.keyboard.press("Escape");
  }
  await close(page);
});

test("the figures are those of `conclave run`", async () => {
  const page = await open(write(["quickstart"]));
  const run = JSON.parse(shell("conclave run quickstart --json"));
  await tab(page, "Metrics");
  for (const [title, rows] of [["Each election, including the start", run.elections], ["Each outage, including the start", run.outages]]) {
    await page.getByText(title).click();
    assert.equal(await page.locator("#figures details", { hasText: title }).locator("td:first-child").count(), rows.length);
  }
  assert.doesNotMatch((await page.locator("#figures summary").allTextContents()).join(), /\d/, "only the metrics count elections and outages");
  await page.getByRole("row", { name: "5.000 s crash won n4 2 0.199 s" }).waitFor();
  assert.equal(await page.locator(".expectations li").count(), run.expectations.length);
  await page.getByRole("row", { name: "split_votes" }).waitFor();
  await close(page);
});

test("scenarios next to real libraries can be selected", async () => {
  const page = await open(write(["quickstart"]));
  const hash = await changes(page, () => page.locator("#shipped").selectOption("real/leader-crash"));
  assert.equal(hash, hashOf(shell("conclave run real/leader-crash")));
  await changes(page, () => page.locator("#shipped").selectOption("real/etcd-leader-crash"));
  await page.getByLabel("Variant").selectOption("150 ms: etcd"); // a library that no browser runs
  await page.getByRole("alert").filter({ hasText: "Copy as a command" }).waitFor();
  await page.getByRole("button", { name: "Copy as a command" }).click();
  assert.equal(await page.locator("#taken[open] #command").textContent(), "conclave run real/etcd-leader-crash --variant '150 ms: etcd'");
  await close(page);
});

test("markup in a title and in names stays text", async () => {
  const path = scenario("scenario: '</script><script>document.title = 1</script><img src=x onerror=alert(1)>'\n"
    + "duration: 5s\ncluster: {nodes: 3, regions: {\"<b>x\": [n1]}}\nalgorithm: raft\n");
  const page = await open(write([path]));
  assert.match(await page.title(), /^<\/script><script>/);
  assert.equal(await page.locator("#title img, .region b").count(), 0);
  await close(page);
});

test("the changes, the variant and the seed of the command line count in the page", async () => {
  const options = ["migration-path", "--variant", "health checks", "--seed", "9", "--set", "network.loss=2%"];
  const page = await open(write(options));
  assert.equal(await traceHash(page), hashOf(shell(`conclave run ${options.map((one) => `'${one}'`).join(" ")}`)));
  await close(page);
});

test("a scenario with a file of samples needs no other file", async () => {
  const samples = scenario("1.5ms\n2ms\n2.5ms\n");
  const name = samples.slice(samples.lastIndexOf("/") + 1);
  const path = scenario(`duration: 5s\ncluster: {nodes: 3}\nalgorithm: raft\nnetwork: {latency: 'empirical(${name})'}\n`);
  const page = await open(write([path]));
  assert.equal(await traceHash(page), hashOf(shell(`conclave run '${path}'`)));
  await close(page);
});

test("a counterfactual run shows the same run with other settings: the elections that change, their causes, messages and votes", async () => {
  const page = await open(write(["quickstart"]));
  await page.getByRole("button", { name: "Compare other settings" }).click();
  await page.getByLabel("Settings").fill("raft.election_timeout=1s..2s");
  await page.getByRole("button", { name: "raft.pre_vote=true" }).click();
  await page.getByRole("button", { name: "Show both runs" }).click();
  await page.locator(".stage").nth(1).waitFor();
  await moveTo(page, 5.5 / 35); // half a second after the leader's crash
  await page.locator(".caption", { hasText: /as written: n\d leads/ }).waitFor();
  await page.locator(".caption", { hasText: "raft.election_timeout=1s..2s, raft.pre_vote=true: no usable leader for 500 ms" }).waitFor();
  const why = shell("conclave why quickstart --twin raft.election_timeout=1s..2s --twin raft.pre_vote=true");
  const counts = /\d+ the same, \d+ moved, \d+ vanished, \d+ appeared/.exec(why)[0];
  await page.getByText(`Elections in the counterfactual run: ${counts}`).waitFor();
  assert.equal(await page.locator(".pairs li").count(), why.match(/^ {2}(moves|vanishes|appears) /gm).length);
  assert.equal(await traceHash(page), hashOf(shell("conclave run quickstart")));

  const { elections } = JSON.parse(shell("conclave run quickstart --set raft.election_timeout=1s..2s --set raft.pre_vote=true --json"));
  const { number, winner, decided_ns } = elections.findLast((one) => one.winner !== null);
  await page.getByRole("button", { name: `Why was election ${number} of the counterfactual run held?` }).click();
  await page.locator(".causes", { hasText: `${winner}` }).waitFor();
  await page.getByRole("button", { name: "Show its messages" }).click();
  await page.locator("#messages img[src^=blob]").waitFor();
  assert.equal(await page.getByLabel("Cluster:").inputValue(), "counterfactual");
  await moveTo(page, (decided_ns + 1e6) / 35e9);
  await page.locator("#counterfactual-votes", { hasText: new RegExp(`^${winner} won\\. \\d of 5 servers voted for ${winner}: `) }).waitFor();
  await close(page);
});

test("a leader that cannot work says why, and services and leases have their names", async () => {
  const page = await open(write([scenario("duration: 100s\nsystem: patroni\ncluster: {nodes: 3}\nfaults: [{at: 50s, isolate: leader}]\n")]));
  await moveTo(page, 0.45);
  const old = await leader(page);
  assert.doesNotMatch(await page.locator("#play-area").innerHTML(), /\bterm \d/);
  assert.equal(await page.locator(".server.service .role").first().textContent(), "etcd");
  assert.match(await page.locator("#remarks").textContent(), new RegExp(`^${old}'s leader key: (2\\d|30)\\.\\d\\ss left`));
  await moveTo(page, 0.51);
  assert.equal(await page.locator(".server.leader").count(), 0);
  assert.match(await page.locator("#remarks").textContent(), new RegExp(`^${old} still .*, but reaches no working etcd\\.`));
  await close(page);
});

test("a visitor adds a spare as a learner, and sees a removed server and dead voters", async () => {
  const page = await open(write([scenario("duration: 20s\ncluster: {nodes: 3, spares: 1}\nalgorithm: raft\nraft: {pre_vote: true}\nfaults: [{at: 9s, remove_member: n1}]\n")]));
  const role = (name) => page.locator(".server", { has: page.locator("b", { hasText: name }) }).locator(".role");
  await moveTo(page, 0.1);
  assert.equal(await role("n4").textContent(), "spare");
  assert.equal(await page.locator("#algorithm").textContent(), "Raft, 3 servers and 1 spare");
  await role("n4").click();
  await changes(page, () => page.getByRole("button", { name: "Add it without a vote" }).click());
  await moveTo(page, 0.8);
  assert.deepEqual([await role("n1").textContent(), await role("n4").textContent()], ["removed", "learner"]);
  await changes(page, () => page.locator("#shipped").selectOption("dead-voters"));
  await moveTo(page, 0.55);
  assert.equal(await page.locator("#algorithm").textContent(), "vault (hashicorp/raft), 3 servers and 2 spares");
  assert.equal(await page.locator("#remarks").textContent(), "2 of 4 voters are alive. Down, but not removed: n1, n2.");
  assert.deepEqual(await page.locator(".server.down b").allTextContents(), ["n1", "n2"]); // the spare n5 is not down
  await close(page);
});

test("a server is hatched while it warms up, winds down or hangs", async () => {
  const page = await open(write([scenario("duration: 100s\nalgorithm: raft\nfailure_timeout: 2s\ncluster: {nodes: 3}\n"
    + "workload: {interval: 1s, guard: none, warm_up: 10s, wind_down: 25s}\nfaults: [{at: 30s, stop: leader, grace: 30s}, {at: 80s, hang: leader}]\n")]));
  for (const [share, word, usable] of [[0.08, /warm-up/, 0], [0.2, /^$/, 1], [0.52, /wind-down/, 1], [0.7, /^$/, 1], [0.9, /hangs/, 0]]) {
    await moveTo(page, share);
    assert.match((await page.locator(".server.hatched").allTextContents()).join(), word);
    assert.equal(await page.locator(".server.leader").count(), usable);
  }
  await close(page);
});
