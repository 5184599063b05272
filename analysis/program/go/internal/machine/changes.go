//go:build linux && (amd64 || arm64)

package machine

import (
	"strconv"
	. "syscall"
	"unsafe"
)

// The machine tells Conclave what happens to the node's files, and Conclave decides what a crash
// loses. analysis/program/disk/file_changes.h explains these records.

const (
	fileWritten = iota
	fileSynced
	fileFlushed
	fileCreated
	fileResized
	fileReplaces
	fileClosed
	fileMapped
)

const (
	changesEnding = ".changes"
	everyInode    = 0
	noFollow      = 0x100    // AT_SYMLINK_NOFOLLOW
	unnamed       = 0x400000 // a bit of O_TMPFILE
	here          = ^uintptr(-workingFolder - 1)
)

type change struct {
	kind, at            int64
	inode               uint64
	size, offset, count int64
}

// Real calls get these addresses, which do not move.
var (
	realFacts Stat_t
	realName  [PathMax]byte
	record    []byte
)

func realCall(number uintptr, a, b, c, d uintptr) (uintptr, Errno) {
	return call{number: number, arguments: [6]uintptr{a, b, c, d}}.real()
}

func openReal(name string, flags uintptr) (uintptr, Errno) {
	copy(realName[:PathMax-1], name+"\x00")
	return realCall(SYS_OPENAT, here, uintptr(unsafe.Pointer(&realName)), flags|O_CLOEXEC, 0o600)
}

// changeOf has the facts of a real descriptor.
func changeOf(kind int64, fd uintptr) (ch change, isFile bool) {
	_, errno := realCall(SYS_FSTAT, fd, uintptr(unsafe.Pointer(&realFacts)), 0, 0)
	return changeOfFacts(kind, errno)
}

// changeAt has the facts of a real path among the arguments of the call.
func (c call) changeAt(kind int64, folder, name, flags uintptr) (ch change, isFile bool) {
	_, errno := call{sysFstatat, [6]uintptr{folder, name, uintptr(unsafe.Pointer(&realFacts)), flags}, c.stack}.real()
	return changeOfFacts(kind, errno)
}

func changeOfFacts(kind int64, errno Errno) (ch change, isFile bool) {
	return change{kind: kind, inode: realFacts.Ino, size: realFacts.Size}, errno == 0 && realFacts.Mode&S_IFMT == S_IFREG
}

func (m *Machine) add(ch change, isFile bool) {
	if isFile {
		m.addWith(ch, 0)
	}
}

// addWith takes so many replaced bytes from record.
func (m *Machine) addWith(ch change, replaced int64) {
	var errno Errno
	if m.changes == 0 {
		m.changes, errno = openReal(m.Files+changesEnding, O_WRONLY|O_CREAT|O_APPEND)
	}
	ch.at = int64(m.host.Now)
	makeRoom(replaced)
	*(*change)(unsafe.Pointer(&record[0])) = ch
	length := unsafe.Sizeof(ch) + uintptr(replaced)
	if errno != 0 {
		m.changes = 0
		m.node.Fail("cannot record its writes: " + errno.Error())
	} else if done, _ := realCall(SYS_WRITE, m.changes, uintptr(unsafe.Pointer(&record[0])), length, 0); done != length {
		m.node.Fail("the real disk is full")
	}
}

// makeRoom returns the place of the replaced bytes in record.
func makeRoom(replaced int64) uintptr {
	const header = unsafe.Sizeof(change{})
	if size := int(header) + int(replaced); len(record) <= size {
		record = make([]byte, 2*size)
	}
	return uintptr(unsafe.Pointer(&record[header]))
}

func (ch change) replaced() int64 { return max(0, min(ch.count, ch.size-ch.offset)) }

// readReplaced reports whether record has the bytes that the write will replace.
func readReplaced(ch change, fd, flags uintptr) bool {
	if ch.replaced() == 0 {
		return true
	}
	if flags&O_ACCMODE == O_WRONLY {
		var errno Errno
		if fd, errno = openReal("/proc/self/fd/"+strconv.Itoa(int(fd)), O_RDONLY); errno != 0 {
			return false
		}
		defer realCall(SYS_CLOSE, fd, 0, 0, 0)
	}
	got, _ := realCall(SYS_PREAD64, fd, makeRoom(ch.replaced()), uintptr(ch.replaced()), uintptr(ch.offset))
	return int64(got) == ch.replaced()
}

// write makes one of the four calls that write to a file of the node.
func (m *Machine) write(c call, f *file) (uintptr, Errno) {
	ch, isFile := changeOf(fileWritten, f.real)
	flags, _ := realCall(SYS_FCNTL, f.real, F_GETFL, 0, 0)
	ch.offset, ch.count = int64(c.arguments[3]), int64(c.arguments[2])
	if flags&O_APPEND != 0 {
		ch.offset = ch.size
	} else if c.number == SYS_WRITE || c.number == SYS_WRITEV {
		position, _ := realCall(SYS_LSEEK, f.real, 0, 1, 0)
		ch.offset = int64(position)
	}
	if c.number == SYS_WRITEV || c.number == SYS_PWRITEV {
		ch.count = 0
		for _, part := range unsafe.Slice(argument[Iovec](c, 1), c.arguments[2]) {
			ch.count += int64(part.Len)
		}
	}
	canUndo := flags&O_DIRECT == 0 && !m.KeepsWrites && readReplaced(ch, f.real, flags)
	count, errno := c.real()
	if errno != 0 {
		return 0, errno
	}
	if ch.count = int64(count); !canUndo {
		m.add(changeOf(fileFlushed, f.real))
	} else if isFile && count > 0 {
		m.addWith(ch, ch.replaced())
		m.writes++
	}
	if f.syncs {
		m.sync(f)
	}
	return count, 0
}

// sync waits for the simulated disk. The file nil stands for all files.
func (m *Machine) sync(f *file) {
	ch, coversFiles := change{kind: fileSynced, inode: everyInode}, m.hasDisk
	if f != nil {
		ch, coversFiles = changeOf(fileSynced, f.real)
	}
	writes := m.writes
	m.node.Sync()
	ch.count = m.writes - writes
	m.add(ch, coversFiles)
}

// foresee returns the change that a call on a file of the node makes if it succeeds.
func foresee(c call) (ch change, happens bool) {
	a := c.arguments
	switch c.number {
	case SYS_RENAMEAT, sysRenameat2:
		if _, exists := c.changeAt(fileReplaces, a[2], a[3], noFollow); exists {
			return c.changeAt(fileReplaces, a[0], a[1], noFollow)
		}
	case SYS_TRUNCATE:
		ch, happens = c.changeAt(fileResized, here, a[0], 0)
		ch.size = int64(a[1])
	case SYS_FTRUNCATE:
		ch, happens = changeOf(fileResized, a[0])
		ch.size = int64(a[1])
	case SYS_FALLOCATE:
		const keepSize = 1 // the other modes change bytes
		ch, happens = changeOf(fileResized, a[0])
		end := int64(a[2] + a[3])
		happens = happens && a[1] != keepSize && (a[1] != 0 || end > ch.size)
		ch.size = max(ch.size, end)
	case SYS_CLOSE:
		if flags, _ := realCall(SYS_FCNTL, a[0], F_GETFL, 0, 0); flags&O_ACCMODE != O_RDONLY {
			return changeOf(fileClosed, a[0])
		}
	case SYS_MMAP:
		if a[2]&PROT_WRITE != 0 && a[3]&MAP_SHARED != 0 {
			return changeOf(fileMapped, a[4])
		}
	}
	return ch, happens
}
