// C code writes a file, and Go reads it.
package main

// #include <stdio.h>
// static void note(void) { FILE *f = fopen("from-c", "w"); fputs("C was here", f); fclose(f); }
import "C"

import (
	"fmt"
	"os"
	"time"
)

func main() {
	C.note()
	text, err := os.ReadFile("from-c")
	fmt.Println(string(text), err)
	time.Sleep(time.Hour)
}
