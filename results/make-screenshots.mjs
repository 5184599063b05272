// node results/make-screenshots.mjs: takes the pictures playground.png and review.png of this folder.
// Needs build/conclave, `./bootstrap playground` and Debian's chromium-headless-shell.
import { execFileSync } from "node:child_process";
import { fileURLToPath, pathToFileURL } from "node:url";
import { chromium } from "../analysis/playground/node_modules/playwright-core/index.mjs";

const input = `scenario: Five servers in three regions
duration: 10s
cluster:
  nodes: 5
  regions: {Dublin: [n1, n2], Paris: [n3, n4], London: [n5]}
algorithm: raft
network: {latency: 4ms..12ms}
faults:
  - {at: 2s, for: 1s, crash: leader}
  - {at: 5s, for: 3s, isolate: leader}
`;
const file = "build-playground/picture.html";

process.chdir(fileURLToPath(new URL("..", import.meta.url)));
execFileSync("build/conclave", ["playground", "-", "-o", file], { input });
const browser = await chromium.launch({ executablePath: "/usr/bin/chromium-headless-shell" });
const page = await browser.newPage({ viewport: { width: 1320, height: 800 }, reducedMotion: "reduce" });
await page.goto(pathToFileURL(file).href);
const election = page.locator("#events li:has(.why)").nth(2);
await election.locator(".why").click();
await page.locator(".causes").waitFor();
await page.locator(".server.believer").waitFor();
await page.screenshot({ path: "results/playground.png" });

execFileSync("build/conclave", ["review", "tests/data/transcripts/scenarios/patroni-witness.yaml", "-o", file]);
await page.setViewportSize({ width: 1000, height: 800 });
await page.goto(pathToFileURL(file).href);
const layout = await page.locator("figure").first().boundingBox();
const clip = { x: 0, y: 0, width: 1000, height: layout.y + layout.height + 16 };
await page.screenshot({ path: "results/review.png", fullPage: true, clip });
await browser.close();
