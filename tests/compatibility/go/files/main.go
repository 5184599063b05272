//go:build linux

// Follows the steps of tests/compatibility/native/crashes.sh, as tests/compatibility/native/files.c does. Its first life reads
// them from the file life1, and so on.
package main

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"strings"
	. "syscall"
	"time"
)

var (
	fd   int
	path string
)

// show writes "aab" as a2b1, and a zero as z.
func show() error {
	data, err := os.ReadFile(path)
	text := ""
	for data = bytes.ReplaceAll(data, []byte{0}, []byte("z")); len(data) > 0; {
		rest := bytes.TrimLeft(data, string(data[:1]))
		text, data = fmt.Sprintf("%s%c%d", text, data[0], len(data)-len(rest)), rest
	}
	fmt.Printf("has %s -%s\n", path, text)
	return err
}

func follow(verb, word string) (err error) {
	number, _ := strconv.ParseInt(word, 10, 64)
	switch verb {
	case "file":
		path = word
	case "open":
		flags := O_CREAT | O_RDWR
		for _, letter := range word {
			flags ^= map[rune]int{'w': O_RDWR | O_WRONLY, 'a': O_APPEND, 's': O_DSYNC, 't': O_TRUNC}[letter]
		}
		fd, err = Open(path, flags, 0o600)
	case "close":
		err = Close(fd)
	case "seek":
		_, err = Seek(fd, number, 0)
	case "fsync":
		err = Fsync(fd)
	case "fdatasync":
		err = Fdatasync(fd)
	case "begin_fsync":
		go Fsync(fd)
	case "sync_folder":
		folder, _ := Open(".", O_RDONLY, 0)
		err = Fsync(folder)
	case "syncfs":
		Sync()
	case "sync_file_range":
		err = SyncFileRange(fd, 0, 0, 2)
	case "truncate":
		err = Ftruncate(fd, number)
	case "fallocate":
		err = Fallocate(fd, 0, 0, number)
	case "chmod":
		err = Fchmod(fd, 0o400)
	case "rename":
		err = Rename(path, path+word)
	case "rename_from":
		err = Rename(path+word, path)
	case "link":
		err = Link(path, path+word)
	case "unlink":
		err = Unlink(path)
	case "map":
		_, err = Mmap(fd, 0, 1, PROT_READ|map[string]int{"w": PROT_WRITE}[word], MAP_SHARED)
	case "sleep":
		time.Sleep(time.Duration(number) * time.Millisecond)
	case "show":
		err = show()
	default:
		_, err = Write(fd, bytes.Repeat([]byte(verb), int(number)))
	}
	return err
}

func main() {
	life := 1
	for os.Mkdir(fmt.Sprint("began", life), 0o700) != nil {
		life++
	}
	steps, _ := os.ReadFile(fmt.Sprint("life", life))
	for _, step := range strings.Fields(string(steps)) {
		verb, word, _ := strings.Cut(step, "=")
		if err := follow(verb, word); err != nil {
			fmt.Println("failed:", verb, path, err)
		}
	}
	fmt.Println("I lead")
	time.Sleep(time.Hour)
}
