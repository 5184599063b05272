package main

import (
	"errors"
	"os"
	"syscall"
	"time"
)

func linksResolveAsTheNodeSeesThem() {
	check(os.MkdirAll("data/v1", 0o700) == nil && os.WriteFile("data/v1/a", []byte("a"), 0o600) == nil)
	check(os.Symlink("/conclave/data/v1", "current") == nil && os.Symlink("../current/b", "data/next") == nil)
	check(string(must(os.ReadFile("/conclave/current/a"))) == "a")
	check(must(os.Readlink("current")) == "/conclave/data/v1")
	check(must(os.Lstat("current")).Mode()&os.ModeSymlink != 0 && must(os.Lstat("current/")).IsDir())
	must(os.Stat("current/../v1"))

	_, err := os.OpenFile("data/next", os.O_CREATE|os.O_EXCL, 0o600)
	check(errors.Is(err, syscall.EEXIST), err)
	check(os.WriteFile("data/next", []byte("b"), 0o600) == nil)
	check(string(must(os.ReadFile("data/v1/b"))) == "b")

	check(os.Symlink("loop", "loop") == nil && os.Symlink("/proc", "proc") == nil)
	_, err = os.Stat("loop")
	check(errors.Is(err, syscall.ELOOP), err)
	_, err = os.Stat("proc/self")
	check(errors.Is(err, syscall.ENOENT), err)
	check(os.Symlink("/dev/stdout", "log") == nil && os.WriteFile("log", []byte("logged\n"), 0o600) == nil)

	folder := must(os.Open("current"))
	check(os.Rename("data", "moved") == nil && syscall.Mkdirat(int(folder.Fd()), "c", 0o700) == nil)
	must(os.Stat("moved/v1/c"))
	check(os.Remove("current") == nil && os.RemoveAll("moved") == nil)
	pass()
}

// servers.sh makes the folder `other` with the file `kept`, and checks it afterwards.
func noPathMakesOtherFilesWritable() {
	other := os.Getenv("HERE") + "/other"
	check(os.Symlink(other, "folder") == nil && os.Symlink(other+"/kept", "file") == nil)
	check(os.Symlink(other+"/new", "dangling") == nil && os.Symlink("../.."+other, "relative") == nil)
	check(string(must(os.ReadFile("relative/kept"))) == "kept\n")
	own := must(os.Open("."))
	for i, err := range []error{
		os.WriteFile("folder/new", nil, 0o600),
		os.WriteFile("relative/new", nil, 0o600),
		os.WriteFile("file", nil, 0o600),
		os.WriteFile("dangling", nil, 0o600),
		os.Mkdir("folder/new", 0o700),
		os.Remove("folder/kept"),
		os.Rename("folder/kept", "taken"),
		os.Link("folder/kept", "taken"),
		os.Truncate("file", 0),
		os.Chmod("file", 0o600),
		os.Chtimes("file", time.Now(), time.Now()),
		must(os.Open("file")).Chmod(0o600),
		syscall.Mkdirat(int(own.Fd()), "folder/new", 0o700),
		syscall.Mkdirat(int(own.Fd()), ".."+other+"/new", 0o700),
	} {
		check(errors.Is(err, syscall.EROFS), i, err)
	}
	check(os.Rename("file", "renamed") == nil && os.Remove("renamed") == nil && os.RemoveAll("folder") == nil)
	pass()
}
