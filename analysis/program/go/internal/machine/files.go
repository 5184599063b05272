//go:build linux && (amd64 || arm64)

package machine

import (
	"os"
	"slices"
	"strings"
	. "syscall"
	"unsafe"
)

// Files are real, and their calls take no simulated time. Only a sync does, and never reaches the
// real disk. changes.go records what a crash can undo.

// A shape tells what the arguments of a call are: 'f' is a descriptor and 'p' a path. A path
// directly after a descriptor is relative to it.
type shape struct {
	arguments string
	changes   bool // what its arguments name
}

var fileCalls = map[uintptr]shape{
	SYS_READ: {"f", false}, SYS_READV: {"f", false}, SYS_PREAD64: {"f", false}, SYS_PREADV: {"f", false},
	SYS_WRITE: {"f", false}, SYS_WRITEV: {"f", false}, SYS_PWRITE64: {"f", false}, SYS_PWRITEV: {"f", false},
	SYS_LSEEK: {"f", false}, SYS_GETDENTS64: {"f", false}, SYS_FTRUNCATE: {"f", false}, SYS_FALLOCATE: {"f", false},
	SYS_FADVISE64: {"f", false}, SYS_FLOCK: {"f", false}, SYS_FCNTL: {"f", false}, SYS_CLOSE: {"f", false},
	SYS_FCHMOD: {"f", true}, SYS_FCHOWN: {"f", true}, SYS_FSTAT: {"f", false}, SYS_FSTATFS: {"f", false},
	SYS_FSYNC: {"f", false}, SYS_FDATASYNC: {"f", false}, SYS_SYNC_FILE_RANGE: {"f", false}, sysSyncfs: {"f", false},
	SYS_MMAP: {"....f", false}, SYS_MUNMAP: {"", false}, SYS_MSYNC: {"", false}, SYS_SYNC: {"", false},
	SYS_GETCWD: {"", false}, SYS_CHDIR: {"p", false}, SYS_STATFS: {"p", false}, SYS_TRUNCATE: {"p", true},
	SYS_OPENAT: {"fp", false}, sysFstatat: {"fp", false}, SYS_READLINKAT: {"fp", false},
	SYS_FACCESSAT: {"fp", false}, sysFaccessat2: {"fp", false},
	SYS_MKDIRAT: {"fp", true}, SYS_UNLINKAT: {"fp", true}, SYS_UTIMENSAT: {"fp", true}, SYS_FCHOWNAT: {"fp", true},
	SYS_FCHMODAT: {"fp", true}, sysFchmodat2: {"fp", true}, SYS_SYMLINKAT: {".fp", true},
	SYS_RENAMEAT: {"fpfp", true}, sysRenameat2: {"fpfp", true}, SYS_LINKAT: {"fpfp", true},
}

// hidden would show the real machine, or its real randomness.
var hidden = []string{"/proc", "/sys", "/etc/hosts", "/etc/resolv.conf", "/dev/random", "/dev/urandom"}

var alwaysWritable = []string{"/dev/null", "/dev/stdout", "/dev/stderr"}

const (
	workingFolder = -100 // AT_FDCWD
	eventsFD      = 0
	answersFD     = 3
	fileTime      = 946684800 // of all files in the folder: the start of the wall clock
)

// realPaths holds the paths of the present call, at addresses that do not move.
var realPaths [4][PathMax]byte

func isIn(name, folder string) bool {
	return strings.HasPrefix(name, folder) && (len(name) == len(folder) || name[len(folder)] == '/')
}

// A target tells what the descriptors and paths of a call name.
type target struct {
	isOwn bool  // it is in the node's folder
	file  *file // of the last descriptor; or nil
	name  string
}

// translate puts real descriptors and paths into the arguments.
func (m *Machine) translate(s shape, c *call) (t target, errno Errno) {
	opens := c.number == SYS_OPENAT
	changes := s.changes || opens && c.int(2)&(O_ACCMODE|O_CREAT|O_TRUNC) != O_RDONLY
	base := workingFolder
	var real [len(realPaths)]string
	for i, kind := range s.arguments {
		switch {
		case kind == 'f':
			base = c.int(i)
			t.file = m.files[base]
			if t.isOwn = t.file != nil; t.isOwn {
				c.arguments[i] = t.file.real
			} else if base == answersFD || base >= firstDescriptor {
				return t, EBADF
			}
		case kind == 'p' && c.arguments[i] != 0:
			if real[i], errno = m.locate(&t, base, *c, i); errno != 0 {
				return t, errno
			}
		}
		isComplete := kind != '.' && !strings.HasPrefix(s.arguments[i:], "fp")
		isWritable := !m.OwnsFiles || t.isOwn || opens && slices.Contains(alwaysWritable, t.name)
		if changes && isComplete && !isWritable {
			return t, EROFS
		}
	}
	// This comes last, because the calls of mount use realPaths, too.
	for i, name := range real {
		if name != "" {
			copy(realPaths[i][:], name+"\x00")
			c.arguments[i] = uintptr(unsafe.Pointer(&realPaths[i]))
		}
	}
	return t, 0
}

// mount prepares the folder at its first use. Until it returns, paths lead to the real files.
func (m *Machine) mount() {
	if m.hasDisk {
		return
	}
	m.hasDisk = true
	owns := m.OwnsFiles
	m.OwnsFiles = false
	var err error
	if !m.HasFiles {
		err = os.RemoveAll(m.Files)
		m.node.UseDisk()
	}
	if err == nil {
		err = os.MkdirAll(m.Files+"/tmp", 0o700)
	}
	if err != nil {
		m.node.Fail("cannot prepare its folder: " + err.Error())
	}
	m.OwnsFiles = owns
}

func (m *Machine) fileCall(s shape, c call) (uintptr, Errno) {
	fd := c.int(0)
	t, errno := m.translate(s, &c)
	if errno != 0 {
		return 0, errno
	}
	switch c.number {
	case SYS_OPENAT:
		return m.open(c, t.isOwn)
	case SYS_READ, SYS_READV:
		if fd == eventsFD {
			return 0, 0 // as /dev/null
		}
	case SYS_CLOSE:
		if fd < answersFD {
			return 0, 0 // all nodes of the process need these
		}
		delete(m.files, fd)
	case SYS_FSYNC, SYS_FDATASYNC, sysSyncfs, SYS_MSYNC, SYS_SYNC:
		if len(s.arguments) > 0 && fd < answersFD {
			return 0, EINVAL // loggers sync standard error, which is a pipe
		}
		if c.number != SYS_FSYNC && c.number != SYS_FDATASYNC {
			m.sync(nil)
		} else if t.isOwn {
			m.sync(t.file)
		} else {
			m.node.Sync()
		}
		return 0, 0
	case SYS_WRITE, SYS_WRITEV, SYS_PWRITE64, SYS_PWRITEV:
		if t.isOwn {
			return m.write(c, t.file)
		}
	case SYS_SYNC_FILE_RANGE:
		if t.isOwn {
			m.add(changeOf(fileFlushed, t.file.real))
		}
		return 0, 0
	case SYS_GETCWD:
		if m.workIn != "" {
			return uintptr(copy(c.bytes(0), m.workIn+"\x00")), 0
		}
	case SYS_CHDIR:
		if m.workIn != "" || t.isOwn {
			_, errno = call{SYS_FACCESSAT, [6]uintptr{here, c.arguments[0]}, c.stack}.real()
			if errno == 0 {
				m.workIn = t.name
			}
			return 0, errno
		}
	}
	ch, happens := change{}, false
	if t.isOwn {
		ch, happens = foresee(c)
	}
	result, errno := c.real()
	if errno != 0 {
		return 0, errno
	}
	m.add(ch, happens)
	return m.finishFileCall(c, t, result), 0
}

// finishFileCall hides what the real machine has put into the result of a call.
func (m *Machine) finishFileCall(c call, t target, result uintptr) uintptr {
	switch c.number {
	case SYS_STATFS, SYS_FSTATFS:
		const blocks = diskBytes / 4096
		*argument[Statfs_t](c, 1) = Statfs_t{Bsize: 4096, Frsize: 4096, Blocks: blocks, Bfree: blocks, Bavail: blocks, Namelen: 255}
	case SYS_MUNMAP:
		delete(m.mappings, c.arguments[0])
	}
	if !t.isOwn {
		return result
	}
	switch c.number {
	case SYS_FSTAT:
		hideTimes(argument[Stat_t](c, 1))
	case sysFstatat:
		hideTimes(argument[Stat_t](c, 2))
	case SYS_MMAP:
		m.mappings[result] = c.arguments[1]
	case SYS_FCNTL:
		if c.int(1) == F_DUPFD || c.int(1) == F_DUPFD_CLOEXEC {
			return m.addFile(result, t.file.syncs)
		}
	}
	return result
}

func hideTimes(s *Stat_t) {
	s.Atim, s.Mtim, s.Ctim = Timespec{Sec: fileTime}, Timespec{Sec: fileTime}, Timespec{Sec: fileTime}
}

func (m *Machine) open(c call, isOwn bool) (uintptr, Errno) {
	if !isOwn {
		return c.real()
	}
	syncs := c.int(2)&O_SYNC != 0
	c.arguments[2] &^= O_SYNC
	isNew := c.int(2)&unnamed != 0
	if c.int(2)&O_CREAT != 0 {
		_, exists := c.changeAt(fileCreated, c.arguments[0], c.arguments[1], 0)
		isNew = !exists
	}
	fd, errno := c.real()
	if errno != 0 {
		return 0, errno
	}
	if isNew {
		m.add(changeOf(fileCreated, fd))
	} else if c.int(2)&O_TRUNC != 0 {
		m.add(changeOf(fileResized, fd))
	}
	return m.addFile(fd, syncs), 0
}

func (m *Machine) addFile(real uintptr, syncs bool) uintptr {
	fd := newDescriptor()
	m.files[fd] = &file{real, syncs}
	return uintptr(fd)
}

// Close ends the life: a dead process has no open files, and so no locks.
func (m *Machine) Close() {
	for address, length := range m.mappings {
		Syscall(SYS_MUNMAP, address, length, 0)
	}
	for _, f := range m.files {
		Close(int(f.real))
	}
	if m.changes != 0 {
		Close(int(m.changes))
	}
}
