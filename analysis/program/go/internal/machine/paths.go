//go:build linux && (amd64 || arm64)

package machine

import (
	"path"
	"slices"
	"strconv"
	"strings"
	. "syscall"
	"unsafe"
)

// The machine resolves symbolic links itself. The real kernel does not know Folder, and would follow
// a link or ".." out of the node's folder after translate has allowed a write.

const (
	linksMax = 40    // in one path, as on Linux
	doFollow = 0x400 // AT_SYMLINK_FOLLOW
)

// realTarget receives the target of a link, at an address that does not move.
var realTarget [PathMax]byte

// locate completes t with the path in argument i, which is relative to the descriptor base. It
// returns the real path, or "" if the argument can stay.
func (m *Machine) locate(t *target, base int, c call, i int) (real string, errno Errno) {
	given := readPath(argument[byte](c, i))
	t.name = given
	switch {
	case given == "":
		return "", 0
	case path.IsAbs(given):
	case base == workingFolder && m.workIn != "":
		t.name = m.workIn + "/" + given
	case t.file != nil:
		folder, errno := m.nameOfFile(t.file)
		if errno != 0 {
			return "", errno
		}
		t.name = folder + "/" + given
	default: // relative to a real folder
		return "", 0
	}
	namesFolder := strings.HasSuffix(given, "/")
	if t.name, errno = m.resolve(t.name, c.followsLastLink(i, namesFolder)); errno != 0 {
		return "", errno
	}
	t.isOwn = isIn(t.name, Folder)
	if real = m.realPath(t.name); namesFolder {
		real += "/"
	}
	if len(real) >= PathMax {
		return "", ENAMETOOLONG
	}
	return real, 0
}

func readPath(first *byte) string {
	length := 0
	for *(*byte)(unsafe.Add(unsafe.Pointer(first), length)) != 0 {
		length++
	}
	return string(unsafe.Slice(first, length))
}

// followsLastLink reports whether the call acts on the target of a link that ends argument i.
func (c call) followsLastLink(i int, namesFolder bool) bool {
	switch c.number {
	case SYS_MKDIRAT, SYS_UNLINKAT, SYS_SYMLINKAT, SYS_RENAMEAT, sysRenameat2:
		return false
	case SYS_LINKAT:
		return i == 1 && (namesFolder || c.int(4)&doFollow != 0)
	case SYS_READLINKAT:
		return namesFolder
	case SYS_OPENAT:
		isExclusive := c.int(2)&(O_CREAT|O_EXCL) == O_CREAT|O_EXCL
		return namesFolder || c.int(2)&O_NOFOLLOW == 0 && !isExclusive
	case sysFstatat, sysFaccessat2, sysFchmodat2, SYS_UTIMENSAT:
		return namesFolder || c.int(3)&noFollow == 0
	case SYS_FCHOWNAT:
		return namesFolder || c.int(4)&noFollow == 0
	}
	return true
}

// resolve returns an absolute path without links, "." and "..". Its last part need not exist.
func (m *Machine) resolve(rest string, followsLast bool) (string, Errno) {
	name := "/"
	for links := 0; rest != ""; {
		var part string
		part, rest, _ = strings.Cut(rest, "/")
		rest = strings.TrimLeft(rest, "/")
		name = path.Join(name, part)
		if slices.Contains(hidden, name) {
			return "", ENOENT
		}
		// /dev/stdout and /dev/stderr are links into the hidden /proc.
		isLast := rest == ""
		if part == "" || isLast && (!followsLast || slices.Contains(alwaysWritable, name)) {
			continue
		}
		target, errno := readLink(m.realPath(name))
		if errno == EINVAL || errno == ENOENT && isLast {
			continue // it is no link
		} else if errno != 0 {
			return "", errno
		}
		if links++; links > linksMax {
			return "", ELOOP
		}
		name, rest = path.Dir(name), target+"/"+rest
		if path.IsAbs(target) {
			name = "/"
		}
	}
	return name, 0
}

func (m *Machine) realPath(name string) string {
	if !isIn(name, Folder) {
		return name
	}
	m.mount()
	return m.Files + name[len(Folder):]
}

// nameOfFile returns the path that the node sees for an open file, also after a rename.
func (m *Machine) nameOfFile(f *file) (string, Errno) {
	if m.realFolder == "" {
		fd, errno := openReal(m.Files, O_RDONLY)
		if errno != 0 {
			return "", errno
		}
		defer realCall(SYS_CLOSE, fd, 0, 0, 0)
		if m.realFolder, errno = pathOfDescriptor(fd); errno != 0 {
			return "", errno
		}
	}
	real, errno := pathOfDescriptor(f.real)
	if errno != 0 || !isIn(real, m.realFolder) {
		return "", ENOENT
	}
	return Folder + real[len(m.realFolder):], 0
}

func pathOfDescriptor(fd uintptr) (string, Errno) {
	return readLink("/proc/self/fd/" + strconv.Itoa(int(fd)))
}

func readLink(real string) (string, Errno) {
	if len(real) >= PathMax {
		return "", ENAMETOOLONG
	}
	copy(realName[:], real+"\x00")
	length, errno := realCall(SYS_READLINKAT, here, uintptr(unsafe.Pointer(&realName)),
		uintptr(unsafe.Pointer(&realTarget)), PathMax)
	if errno != 0 {
		return "", errno
	}
	return string(realTarget[:length]), 0
}
