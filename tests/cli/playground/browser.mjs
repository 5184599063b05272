// Opens pages of the playground in a browser. Nothing here depends on the speed of the machine.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after } from "node:test";
import { chromium } from "../../../analysis/playground/node_modules/playwright-core/index.mjs";

const { CONCLAVE: conclave, BROWSER: executablePath, WORK: work } = process.env;
const PATIENCE = 120_000;

const quiet = ["--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync"];
// The browser neither imitates a graphics card, nor optimises an engine that it uses for a second.
const thrifty = ["--disable-gpu", "--disable-software-rasterizer", "--js-flags=--liftoff-only"];
const browser = await chromium.launch({ executablePath, args: [...quiet, ...thrifty] });
after(() => browser.close());

// A page that plays draws 60 pictures a second. So pages stand still, unless a test asks for MOTION.
const USUAL = { viewport: { width: 1280, height: 800 }, reducedMotion: "reduce", colorScheme: "light" };
export const MOTION = { reducedMotion: "no-preference" };

// A new window costs more than most tests, so a test leaves its window to the next one. Only a touch screen needs its own.
const idle = [];
async function newPage(options) {
  const { viewport, ...media } = { ...USUAL, ...options };
  const isUsual = options.hasTouch !== true;
  const used = isUsual ? idle.pop() : undefined;
  const page = used ?? (await browser.newPage({ viewport, ...media }));
  await used?.emulateMedia(media);
  if (page.viewportSize().width !== viewport.width) await page.setViewportSize(viewport);
  page.setDefaultTimeout(PATIENCE);
  page.isUsual = isUsual;
  return page;
}

/** Runs a shell command with `conclave` on its path, and returns what it prints. */
export function shell(command) {
  const script = `conclave() { "${conclave}" "$@"; }\n${command}`;
  return execFileSync("bash", ["-c", `${script}\ntrue`], { encoding: "utf8", stdio: ["ignore", "pipe", "ignore"] });
}

export function hashOf(output) {
  return /, hash ([0-9a-f]{16})/.exec(output)?.[1];
}

let files = 0;
/** Writes the page of a scenario with `conclave playground`, and returns its path. */
export function write(words) {
  const path = join(work, `page${++files}.html`);
  execFileSync(conclave, ["playground", ...words, "-o", path], { stdio: ["ignore", "ignore", "inherit"] });
  return path;
}

/** Writes a scenario, and returns its path. */
export function scenario(text) {
  const path = join(work, `scenario${++files}.yaml`);
  writeFileSync(path, text);
  return path;
}

/** Opens the page in a file. `first` runs before the page's own program. */
export const open = (path, options = {}, first = undefined) => openAt(`file://${path}`, options, first);

/** Opens a page, waits for the first run, and collects errors and requests to the network for close(). */
export async function openAt(address, options = {}, first = undefined) {
  const page = await newPage(options);
  if (first !== undefined) {
    page.isUsual = false;
    await page.addInitScript(first);
  }
  const errors = [];
  page.on("pageerror", (error) => errors.push(String(error)));
  page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
  const own = (url) => /^(file|blob|data):/.test(url) || url === address.replace(/#.*/, "");
  page.on("request", (request) => own(request.url()) || errors.push(`asked the network for ${request.url()}`));
  await page.goto(address);
  await page.locator("body[data-trace-hash]").waitFor();
  page.errors = errors;
  return page;
}

/** Opens a page that runs nothing by itself. */
export async function openReport(path, options = {}) {
  const page = await newPage(options);
  await page.goto(`file://${path}`);
  page.errors = [];
  return page;
}

export async function close(page) {
  assert.deepEqual(page.errors, []);
  for (const event of ["pageerror", "console", "request"]) page.removeAllListeners(event);
  if (page.isUsual) idle.push(page);
  else await page.close();
}

export const traceHash = (page) => page.locator("body").getAttribute("data-trace-hash");

/** Does something that changes the run, and returns the new trace hash. */
export async function changes(page, act) {
  const before = await traceHash(page);
  await act();
  await page.waitForFunction((old) => ![undefined, old].includes(document.body.dataset.traceHash), before);
  return traceHash(page);
}

/** Waits for the run of the last change, and returns what "Copy as a command" gives. */
export async function command(page) {
  await page.locator("#copy:enabled").dispatchEvent("click");
  const text = await page.locator("#taken[open] #command").textContent();
  await page.keyboard.press("Escape");
  return text;
}

/** Replaces the scenario's text, as one edit. */
export async function rewrite(page, text) {
  await page.getByRole("tab", { name: "Scenario" }).click();
  await page.locator(".cm-content").click();
  await page.keyboard.press("Control+a");
  await page.keyboard.insertText(text);
}

/** The text in the editor, which must fit on the screen. */
export async function shownText(page) {
  await page.getByRole("tab", { name: "Scenario" }).click();
  await drawn(page);
  return (await page.locator(".cm-line").allTextContents()).join("\n");
}

/** Shows a counterfactual run with these settings, in a page that has none yet. */
export async function compareWith(page, settings) {
  await page.locator("#counterfactual").click();
  await page.locator("#counterfactual-changes").fill(settings);
  await page.getByRole("button", { name: "Show both runs" }).click();
  await page.locator(".stage").nth(1).waitFor();
}

/** Presses a report's button, and returns the page that plays its run. */
export async function openPlayer(report, button) {
  const [page] = await Promise.all([report.waitForEvent("popup"), button.click()]);
  page.setDefaultTimeout(PATIENCE);
  await page.locator("body[data-trace-hash]").waitFor();
  return page;
}

/** Moves the time slider to a share of the run. */
export async function moveTo(page, share) {
  await page.evaluate((place) => {
    const slider = document.querySelector("#time");
    slider.value = String(1000 * place);
    slider.dispatchEvent(new Event("input"));
    return new Promise((done) => { requestAnimationFrame(() => done()); }); // after the page's own frame
  }, share);
}

/** Waits until the page has drawn what the last event changed. */
export function drawn(page) {
  return page.evaluate(() => new Promise((done) => { requestAnimationFrame(() => requestAnimationFrame(() => done())); }));
}
