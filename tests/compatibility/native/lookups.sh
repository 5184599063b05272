#!/usr/bin/env bash
# What the kernel remembers of earlier lookups never shows.
source "$(dirname "$0")/library"
mkdir -p tree/folder runs
echo plain >tree/folder/file
ln -s /etc/hostname tree/folder/fil
ln -s /etc tree/fold
export TMPDIR=$work/runs
cat >lookups.py <<'END'
import glob, os, subprocess, sys, threading, time
tree = sys.argv[1] + "/tree"
def read(path):
    with open(path) as file: return file.read().strip()
print("= links", [read(f"{tree}/{name}") for name in ("folder/file", "folder/fil", "folder/file", "fold/hostname")])

real, = glob.glob(sys.argv[1] + "/runs/*/n1/conclave")
os.mkdir("turns"), os.stat(real + "/turns"), os.rmdir("turns"), os.symlink("/etc", "turns")
print("= changed", read(real + "/turns/hostname"))

first, second = open("/proc/self/status"), open("/proc/self/status")
threading.Thread(target=time.sleep, args=[99]).start()
files = first, second, open("/proc/self/status")
print("= threads", [file.read().split()[-1] for file in files])
print("= kept", [os.path.sameopenfile(first.fileno(), file.fileno()) for file in files])
fd = os.open("/proc/sys/kernel/osrelease", os.O_RDONLY)
print("= seeks", os.read(fd, 2), os.pread(fd, 9, 4), os.read(os.dup(fd), 1), os.lseek(fd, -2, os.SEEK_END), os.read(fd, 9), os.read(fd, 9))
print("= same", os.fstat(fd) == os.stat("/proc/sys/kernel/osrelease"), subprocess.run("cp /proc/meminfo . && cmp meminfo /proc/meminfo", shell=True).returncode)
own = read("/proc/self/stat").split()[0]
if os.fork() == 0: read("/proc/self/stat"), os._exit(0)
os.wait()
print("= own", read("/proc/self/stat").split()[0] == own, read("/proc/self/statm").count(" "))
END
serves 'python3 -S ${here}/lookups.py ${here}'
tries 0,1
says "= links ['plain', 'n1', 'plain', 'n1']" '= changed n1' "= threads ['1', '1', '2']" '= kept [True, True, False]' '= own True 6'
says "= seeks b'6.' b'0\\n' b'1' 4 b'0\\n' b''" '= same True 0'
echo 'lookups stay true'
