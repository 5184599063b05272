// The page carries the notices of the software in it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { close, open, write } from "./browser.mjs";

test("the page has no GPL code, and lacks no notice", () => {
  execFileSync("python3", ["-B", "tests/compatibility/package/licences.py", write(["quickstart"])]);
});

test("a visitor reads the notices on a phone", async () => {
  const page = await open(write(["quickstart"]), { viewport: { width: 390, height: 844 } });
  await page.getByRole("button", { name: "Licences" }).click();
  const dialog = page.getByRole("dialog", { name: "Licences" });
  await dialog.getByText("xxhash", { exact: true }).click();
  await dialog.getByText(/Yann Collet/).waitFor();
  assert.ok(await dialog.evaluate((element) => element.scrollWidth <= element.clientWidth), "the text fits into the width");
  await close(page);
});
