// A lesson asks first, and its explanation agrees with the simulated state that the picture shows.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { changes, close, drawn, moveTo, open, scenario, write } from "./browser.mjs";

const outage = (said) => Number(/after (\d+)\sms/.exec(said)[1]);

// For each step: the right choice, the numbers of usable leaders and of servers that only believe they lead, and what else it claims.
const claims = {
  "The leader dies": [["The others elect a leader", 1, 0, (now) => now.down.length === 1 && now.term === 2]],
  "Why timeouts are random": [["Nobody", 0, 0, (now) => now.candidate.length === 5 && now.term > 2], ["Yes", 1, 0, (now) => now.term === 1]],
  "An election storm": [["No", undefined, undefined, (now) => now.term > 2], ["One leader stays", 1, 0, (now) => now.term === 1]],
  "What pre-vote achieves": [["Yes, when the follower returns", 1, 0, (now) => now.term > 5], ["The leader stays", 1, 0, (now) => now.term === 1]],
  "A majority decides": [["No", 0, 1, (now) => now.down.length === 3 && /^n\d still leads, but has no quorum\.$/.test(now.remarks)]],
  "Why clusters have odd sizes": [["Neither", 0, 1, (now) => now.remarks.includes("no quorum")], ["Yes", 1, undefined, (now) => now.follower.length >= 2]],
  "A leader that stood still": [["No", 1, 1, (now) => now.remarks.includes("is frozen")], ["The old leader", 1, 0, (now) => now.follower.length === 4]],
  "Two leaders and a fencing token": [
    ["Both", 1, 1, (now) => /accepts \d\d+ stale writes/.test(now.said) && now.rival.length === 2 && /^Writes accepted: \d\d by n4, \d\d by n5\.$/.test(now.remarks)
      && now.roles.at(-1) === "leader"],
    ["Yes", 1, 1, (now) => now.said.includes("accepts 0 stale writes") && now.rival.length === 0 && /accepted: \d\d by n4\. Writes refused: \d\d by n5/.test(now.remarks)
      && now.remarks.startsWith("n5 still leads, but is partitioned from most servers.")]],
  "A lease and a slow clock": [
    ["No", 1, 1, (now) => now.remarks.match(/'s lease/g).length === 2 && /accepted: \d by n1, \d by n2/.test(now.remarks)],
    ["It gives up in time", 1, 0, (now) => now.remarks.match(/'s lease/g).length === 1]],
  "Maintenance without an outage": [["About one election timeout", 1, 0, (now) => outage(now.said) > 75], ["Yes", 1, 0, (now) => outage(now.said) < 20 && now.term === 2]],
};

// Chooses the guess, starts the step, and returns its question.
function answer(guess) {
  if (document.querySelector(".guess") === null) document.querySelector("#lessons .main").click(); // the next question
  [...document.querySelectorAll(".guess label")].find((label) => label.textContent === guess).click();
  document.querySelector("#lessons .main").click();
  return document.querySelector(".question").textContent;
}

function look() {
  const texts = (selector) => [...document.querySelectorAll(selector)].map((one) => one.textContent);
  const roles = ["leader", "believer", "candidate", "follower", "down", "rival"].map((role) => [role, texts(`.server.${role} b`)]);
  const [stage, panel, effect] = ["#stage", "#lessons", ".effect"].map((selector) => document.querySelector(selector).getBoundingClientRect());
  return { ...Object.fromEntries(roles), roles: texts(".server .role"), said: texts(".effect")[0], remarks: texts("#remarks")[0], situation: texts("#situation")[0],
    term: Math.max(...texts(".server .term").map((words) => Number(words.replace(/\D/g, "")))),
    inView: stage.top >= 0 && stage.bottom <= panel.top && effect.top >= panel.top && effect.bottom <= innerHeight };
}

test("each explanation agrees with the picture, which stays in view on a phone", async () => {
  const page = await open(write(["quickstart"]), { viewport: { width: 390, height: 700 }, reducedMotion: "reduce" });
  await page.getByRole("tab", { name: "Lessons" }).click();
  assert.deepEqual(await page.locator("#lessons li").allTextContents(), Object.keys(claims));
  for (const [title, steps] of Object.entries(claims)) {
    await page.locator("#lessons button", { hasText: title }).dispatchEvent("click");
    assert.equal(await page.locator(".effect").textContent(), "", title);
    for (const [right, leaders, believers, holds] of steps) {
      const question = await page.evaluate(answer, right);
      await page.locator(".effect", { hasText: question }).waitFor();
      const now = await page.evaluate(look);
      const shown = JSON.stringify(now);
      assert.deepEqual([now.leader.length, now.believer.length], [leaders ?? now.leader.length, believers ?? now.believer.length], shown);
      assert.equal(now.situation.startsWith("no usable leader"), now.leader.length === 0, shown);
      for (const [, name] of now.said.matchAll(/(n\d|nobody) leads/g)) assert.ok(now.leader.includes(name), shown);
      for (const [, name] of now.said.matchAll(/(\w+) (?:is a stale|still acts as) leader/g)) assert.ok(now.believer.includes(name), shown);
      assert.ok(now.said.includes("You guessed right."), shown);
      assert.equal(now.situation.startsWith("split brain"), now.rival.length > 0, shown);
      assert.ok(holds(now) && now.inView, shown);
    }
  }

  // With motion, the explanation waits for the end of the animation, and another run takes it away.
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.locator("#speed").selectOption("0.001");
  await changes(page, () => page.getByRole("button", { name: "Start again" }).click());
  await page.getByLabel("Nothing").check();
  await page.locator("#lessons .main").click();
  await drawn(page);
  await page.locator("#clock", { hasText: /^2\.9/ }).waitFor();
  assert.equal(await page.locator(".effect").textContent(), "");
  await moveTo(page, 0.5);
  assert.match(await page.locator(".effect").textContent(), /You guessed “Nothing”, but the answer is “About one election timeout”.*have to notice/);
  await changes(page, () => page.locator("#dice").dispatchEvent("click"));
  assert.match(await page.locator(".effect").textContent(), /^You have changed the run/);
  await close(page);
});

test("the key of the latest writes names the colour that stale writes have", async () => {
  const page = await open(write([scenario("duration: 10s\nalgorithm: bully\ncluster: {nodes: 5}\nworkload: {interval: 100ms, guard: none}\n"
    + "faults: [{at: 3s, for: 4s, isolate: leader}]\n")]));
  await moveTo(page, 0.5);
  const [saved] = await Promise.all([page.waitForEvent("download"), page.locator("#vector").click()]);
  const [, named] = /The latest writes; (\w+): by an old leader/.exec(readFileSync(await saved.path(), "utf8"));
  // The row stands at the lower edge. Its cells are blue, or have the colour of the stale writes.
  const hues = await page.locator(".stage canvas").first().evaluate((canvas) => {
    const { data } = canvas.getContext("2d").getImageData(0, canvas.height - 42, canvas.width, 1);
    const pixels = Array.from({ length: canvas.width }, (_, x) => data.slice(4 * x, 4 * x + 3));
    return pixels.filter(([red, , blue]) => red > blue + 80).map(([red, green, blue]) => (60 * (green - blue)) / (red - Math.min(green, blue)));
  });
  assert.ok(hues.length > 100);
  assert.deepEqual([...new Set(hues.map((degrees) => (degrees < 20 ? "red" : "amber")))], [named]);
  await close(page);
});
