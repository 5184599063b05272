// No labels collide or are cut off, in a report at any width and in pictures.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { close, openReport, scenario, shell } from "./browser.mjs";
import { checkLabels } from "./labels.mjs";

const crowded = scenario("duration: 2m\ncluster: {nodes: 5}\nalgorithm: raft\nfaults: [{at: 30s, for: 30s, crash: leader},\n"
  + "  {at: 31s, for: 1s, pause: n2}, {at: 32s, for: 1s, pause: n3}, {at: 33s, for: 1s, isolate: n4}, {at: 118s, for: 1s, partition: halves}]\n");

test("no labels of a report collide, although milliseconds stand beside seconds", async () => {
  const file = `${process.env.WORK}/labels.html`;
  shell(`conclave sweep '${crowded}' --seeds 1..3 --vary algorithm=raft,bully,lease --db "$WORK/labels.db"; conclave report "$WORK/labels.db" -o "${file}"`);
  const report = await openReport(file);
  for (const width of [390, 800, 1280]) {
    await report.setViewportSize({ width, height: 800 });
    const { count, problems } = await report.evaluate(checkLabels);
    assert.ok(count > 50, `${count} labels`);
    assert.deepEqual(problems, [], `${width} px`);
  }
  await close(report);
});

test("no labels of a picture collide, with crowded faults, late times, members and violations", async () => {
  const late = scenario("duration: 6h\ncluster: {nodes: 3}\nalgorithm: raft\nraft: {election_timeout: 10s..20s, heartbeat_interval: 3s}\n"
    + "network: {latency: 100us}\nfaults: [{at: 5h, crash: leader}]\n");
  const unsafe = scenario("duration: 10s\ncluster: {nodes: 5}\nalgorithm: raft\nraft: {quorum: 2, election_timeout: 20ms..22ms, heartbeat_interval: 10ms}\n"
    + "network: {latency: 1ms..20ms}\n");
  const pictures = [
    [`timeline '${crowded}' --from 0s --to 2m`, /partition n/],
    [`timeline '${late}'`, /magnified/],
    [`timeline '${unsafe}' --from 0s --to 1s`, /violation 3/],
    ["timeline dead-voters --from 0s --to 2m", />spare<.*>learner</s],
    ['plot "$WORK/crowded.db" --kind leadership', /^(?=.*isolate n4).*partition/s],
    ['plot "$WORK/crowded.db" --kind terms --size 390', /crash/],
    ...["downtime", "heatmap", "sensitivity", "lanes", "storm", "messages", "trade-off"].map((kind) =>
      [`plot "$WORK/grid.db" --kind ${kind}`, /Viewstamped Replication/]),
    ['plot "$WORK/grid.db" --kind sensitivity --metric lost_time --metric availability --size 17cmx6cm', /Availability/],
  ];
  const file = `${process.env.WORK}/picture.svg`;
  shell(`conclave run '${crowded}' --db "$WORK/crowded.db"`);
  shell(`conclave sweep quickstart --set expect=[] --seeds 1..2 --vary algorithm=raft,lease,viewstamped_replication --vary cluster.nodes=3,5,9 --db "$WORK/grid.db"`);
  const page = await openReport("/dev/null");
  for (const [command, shows] of pictures) {
    shell(`rm -f '${file}'; conclave ${command} -o '${file}'`);
    const svg = readFileSync(file);
    await page.setContent(`<img hidden style="display: block; width: 0" src="data:image/svg+xml;base64,${svg.toString("base64")}">`);
    const { count, problems } = await page.evaluate(checkLabels);
    assert.deepEqual(problems, [], command);
    assert.ok(count > 10 && shows.test(svg), command);
  }
  await close(page);
});
