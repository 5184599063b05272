// The page works for everybody: by keyboard, on a phone, in the dark, without motion, and from a web server.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { test } from "node:test";
import { MOTION, changes, close, moveTo, open, openAt, scenario, traceHash, write } from "./browser.mjs";

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

test("the keyboard alone is enough to kill the leader", async () => {
  const page = await open(write(["quickstart"]));
  await moveTo(page, 0.1);
  await page.getByRole("slider", { name: "Time" }).press("Shift+Tab"); // the servers come before the slider
  for (let i = 0; i < 5 && !(await page.evaluate(() => document.activeElement.classList.contains("leader"))); i++)
    await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Enter");
  await changes(page, () => page.keyboard.press("Enter"));
  await page.getByRole("tab", { name: "Events" }).focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowRight");
  await page.getByText(/- \{at: 3\.5s, kill: n\d\}/).waitFor();
  await close(page);
});

test("a phone shows everything in its width, and servers react to a touch", async () => {
  const page = await open(write(["pattern/timeout-2-to-5-rtt"]), PHONE); // its variants have long names
  assert.ok((await page.locator(".stage").first().boundingBox()).y < 130, "the cluster begins at the top");
  await page.getByRole("button", { name: "Scenario…" }).tap();
  await page.getByLabel("Seed").waitFor();
  await moveTo(page, 0.1);
  await changes(page, async () => {
    await page.locator(".server.leader").tap();
    await page.getByRole("button", { name: "Isolate it" }).tap();
  });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  await close(page);
});

test("the cluster has half of a laptop's screen, and a lesson on a phone leaves the timeline in view", async () => {
  const page = await open(write(["quickstart"]));
  assert.ok((await page.locator("#stage").boundingBox()).height >= 400);
  await page.setViewportSize({ width: 390, height: 700 });
  await page.getByRole("tab", { name: "Lessons" }).click();
  await changes(page, () => page.locator("#lessons button").first().click());
  const [stage, marks, lesson] = await Promise.all(["#stage", "#marks", "#lessons"].map((part) => page.locator(part).boundingBox()));
  assert.ok(stage.y + stage.height <= marks.y && marks.y + marks.height <= lesson.y + 1);
  await close(page);
});

test("the page is dark, and nothing moves by itself, if the visitor's system says so", async () => {
  const page = await open(write(["quickstart"]), { colorScheme: "dark", reducedMotion: "reduce" });
  const [paper, ink] = await page.evaluate(() => {
    const { backgroundColor, color } = getComputedStyle(document.body);
    return [backgroundColor, color].map((words) => Number(/\d+/.exec(words)[0]));
  });
  assert.ok(paper < 60 && ink > 200, `${paper} ${ink}`);
  await page.getByRole("button", { name: "Play" }).waitFor();
  assert.equal(await page.locator("#clock").textContent(), "0.00 s");
  await close(page);
});

test("the clock never shows a time before the start", async () => {
  // A frame can begin before the moment at which the visitor, or the page, starts to play.
  const late = () => { const now = performance.now.bind(performance); performance.now = () => now() + 60_000; };
  const page = await open(write(["quickstart"]), MOTION, late);
  await page.locator("#play", { hasText: "Pause" }).waitFor();
  assert.match(await page.locator("#clock").textContent(), /^\d/);
  await close(page);
});

test("a link holds the whole scenario, and markup in its title stays text", async () => {
  const served = readFileSync(write(["quickstart"]));
  const server = createServer((_, response) => response.setHeader("Content-Type", "text/html").end(served));
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  server.unref(); // a failed test must not keep it alive
  const address = `http://127.0.0.1:${server.address().port}/`;
  const file = scenario("scenario: '<script>document.title = 1</script>'\nduration: 5s\ncluster: {nodes: 3}\nalgorithm: raft\n");
  const text = readFileSync(file, "utf8");
  const first = await openAt(address);
  await first.getByRole("tab", { name: "Scenario" }).click();
  await first.locator(".cm-content").click();
  await first.keyboard.press("Control+A");
  await changes(first, () => first.keyboard.insertText(text));
  await first.getByRole("button", { name: "Copy a link" }).click();
  const link = await first.locator("#command", { hasText: "#" }).textContent();
  const second = await openAt(link);
  assert.equal(await traceHash(second), await traceHash(first));
  assert.match(await second.title(), /^<script>/);
  await close(second);
  await close(first);
  server.close();
});

test("the present view can be saved as a picture", async () => {
  const page = await open(write(["quickstart"]));
  await moveTo(page, 0.1);
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save image" }).click();
  const image = readFileSync(await (await download).path());
  assert.equal(image.toString("latin1", 1, 4), "PNG");
  assert.ok(image.length > 20_000, `${image.length} bytes`);
  const second = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save as SVG" }).click();
  const svg = readFileSync(await (await second).path(), "utf8");
  const words = await page.evaluate((text) => {
    const read = new DOMParser().parseFromString(text, "image/svg+xml");
    return [...read.querySelectorAll("svg > text")].map((one) => one.textContent);
  }, svg);
  assert.deepEqual(words.filter((word) => /^(n\d|leader)$/.test(word)).sort(), ["leader", "n1", "n2", "n3", "n4", "n5"]);
  assert.ok(svg.split("<path").length > 20, "links, timers and servers are lines");
  await close(page);
});
