// The latest writes, as a row below the cluster. It shows the harm of a split brain: two servers take turns.
import type { Place } from "./ring";
import type { Scene, Write } from "./scene";
import type { Pen } from "./vector";

export const LEDGER_HEIGHT = 46;
const CELL = 34; // pixels for one write
const CELLS_MAX = 20;

export function writeColour({ accepted, stale }: Write): string {
  return !accepted ? "quiet" : stale ? "split" : "leader";
}

// `top` is the middle of the row's upper edge. Returns how far the row reaches to each side.
export function drawLedger(pen: Pen, colours: Record<string, string>, scene: Scene, time: number, top: Place): number {
  const cells = Math.min(CELLS_MAX, Math.floor((2 * top.x) / CELL));
  const left = top.x - (cells * CELL) / 2;
  const writes = scene.writesUpTo(time, cells);
  const old = `an old ${scene.told.words.leader}`;
  const key = writes.some((one) => one.stale) ? `; red: by ${old}` : writes.some((one) => !one.accepted) ? "; crossed out: refused" : "";
  pen.textAlign = "center";
  pen.textBaseline = "middle";
  pen.font = "13px system-ui, sans-serif";
  pen.fillStyle = colours["soft"] ?? "";
  pen.fillRect(left, top.y, cells * CELL, 26);
  pen.fillStyle = colours["quiet"] ?? "";
  pen.fillText(`The latest writes${key}`, top.x, top.y + 37, cells * CELL);
  pen.font = "600 13px system-ui, sans-serif";
  writes.forEach((write, index) => {
    const x = left + index * CELL;
    pen.fillStyle = pen.strokeStyle = colours[writeColour(write)] ?? "";
    if (write.accepted) {
      pen.fillRect(x + 2, top.y + 2, CELL - 4, 22);
      pen.fillStyle = colours[`on-${writeColour(write)}`] ?? "";
    } else {
      pen.lineWidth = 1;
      pen.beginPath();
      pen.moveTo(x + 4, top.y + 21);
      pen.lineTo(x + CELL - 4, top.y + 5);
      pen.stroke();
    }
    pen.fillText(scene.nameOf(write.node), x + CELL / 2, top.y + 13, CELL - 6);
  });
  return top.x - left;
}
