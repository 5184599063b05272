// The few system calls that the engine makes. Its only files are the samples of the scenario.

const BAD_FILE = 8;
const NO_ENTRY = 44;
const FOLDER = 3; // the number of the one folder that exists from the start
const TYPE_FOLDER = 3;
const TYPE_FILE = 4;

interface OpenFile {
  path: string; // "" for the folder
  bytes: Uint8Array | undefined; // undefined: a folder
  offset: number;
}

export type Files = ReadonlyMap<string, string>; // path and text

export class System {
  private readonly open = new Map<number, OpenFile>([[FOLDER, { path: "", bytes: undefined, offset: 0 }]]);
  memory: WebAssembly.Memory | undefined;
  private last = "";

  constructor(public files: Files) {}

  private view(): DataView {
    if (this.memory === undefined) throw new Error("the engine has no memory yet");
    return new DataView(this.memory.buffer);
  }

  private text(at: number, length: number): string {
    return new TextDecoder().decode(new Uint8Array(this.view().buffer, at, length));
  }

  private describe(file: OpenFile, at: number): void {
    this.view().setUint8(at, file.bytes === undefined ? TYPE_FOLDER : TYPE_FILE);
  }

  private openPath(folder: number, at: number, length: number, result: number): number {
    const name = this.text(at, length);
    const below = this.open.get(folder)?.path ?? "";
    const path = name === "." ? below : [below, name].filter((part) => part !== "").join("/");
    const text = this.files.get(path);
    const isFolder = path === "" || [...this.files.keys()].some((one) => one.startsWith(`${path}/`));
    if (text === undefined && !isFolder) return NO_ENTRY;
    const number = Math.max(...this.open.keys()) + 1;
    const bytes = text === undefined ? undefined : new TextEncoder().encode(text);
    this.open.set(number, { path, bytes, offset: 0 });
    this.view().setUint32(result, number, true);
    return 0;
  }

  private read(number: number, vectors: number, count: number, result: number): number {
    const file = this.open.get(number);
    if (file?.bytes === undefined) return BAD_FILE;
    const view = this.view();
    let total = 0;
    for (let i = 0; i < count; i++) {
      const to = view.getUint32(vectors + 8 * i, true);
      const size = view.getUint32(vectors + 8 * i + 4, true);
      const part = file.bytes.subarray(file.offset, file.offset + size);
      new Uint8Array(view.buffer).set(part, to);
      file.offset += part.length;
      total += part.length;
    }
    view.setUint32(result, total, true);
    return 0;
  }

  // The engine writes only what it says before it gives up.
  private write(vectors: number, count: number, result: number): number {
    const view = this.view();
    let total = 0;
    for (let i = 0; i < count; i++) {
      const size = view.getUint32(vectors + 8 * i + 4, true);
      this.last += this.text(view.getUint32(vectors + 8 * i, true), size);
      total += size;
    }
    this.last = this.last.slice(-2000);
    view.setUint32(result, total, true);
    return 0;
  }

  private status(number: number, at: number, typeAt: number, size: number): number {
    const file = this.open.get(number);
    if (file === undefined) return BAD_FILE;
    new Uint8Array(this.view().buffer, at, size).fill(0);
    this.describe(file, at + typeAt);
    if (size === 64) this.view().setBigUint64(at + 32, BigInt(file.bytes?.length ?? 0), true);
    else this.view().setBigUint64(at + 8, 0xffffffffn, true); // all rights
    if (size !== 64) this.view().setBigUint64(at + 16, 0xffffffffn, true);
    return 0;
  }

  imports(): WebAssembly.ModuleImports {
    return {
      environ_get: () => 0,
      environ_sizes_get: (count: number, size: number) => {
        this.view().setUint32(count, 0, true);
        this.view().setUint32(size, 0, true);
        return 0;
      },
      fd_close: (number: number) => (this.open.delete(number) ? 0 : BAD_FILE),
      fd_fdstat_get: (number: number, at: number) => this.status(number, at, 0, 24),
      fd_fdstat_set_flags: () => 0,
      fd_filestat_get: (number: number, at: number) => this.status(number, at, 16, 64),
      fd_pread: () => BAD_FILE,
      fd_prestat_get: (number: number, at: number) => {
        if (number !== FOLDER) return BAD_FILE;
        this.view().setUint32(at, 0, true);
        this.view().setUint32(at + 4, 1, true);
        return 0;
      },
      fd_prestat_dir_name: (_number: number, at: number) => {
        this.view().setUint8(at, ".".charCodeAt(0));
        return 0;
      },
      fd_read: (number: number, vectors: number, count: number, result: number) =>
        this.read(number, vectors, count, result),
      fd_seek: () => BAD_FILE,
      fd_write: (_number: number, vectors: number, count: number, result: number) =>
        this.write(vectors, count, result),
      path_open: (folder: number, _flags: number, at: number, length: number, _open: number, _base: bigint,
        _inherited: bigint, _fdflags: number, result: number) => this.openPath(folder, at, length, result),
      poll_oneoff: () => BAD_FILE,
      proc_exit: (code: number) => {
        throw new Error(this.last === "" ? `the engine ended with status ${code}` : this.last);
      },
    };
  }
}
