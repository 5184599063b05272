// Package tester replaces the course's package tester1. gobuild copies these files, and prefers the
// lab's own persister.go. Annotations become lines of the trace.
package tester

import (
	"fmt"
	"time"
)

func GetAnnotateTimestamp() int64 { return time.Now().UnixNano() }

func Annotate(tag, title, details string)              { fmt.Println(tag+":", title, details) }
func AnnotatePointColor(tag, title, details, _ string) { Annotate(tag, title, details) }

func AnnotateInterval(tag string, _ int64, title, details string) { Annotate(tag, title, details) }
func AnnotateIntervalColor(tag string, _ int64, title, details, _ string) {
	Annotate(tag, title, details)
}

func AnnotateContinuous(tag, title, details string)         { Annotate(tag, title, details) }
func AnnotateContinuousColor(tag, title, details, _ string) { Annotate(tag, title, details) }
func AnnotateContinuousEnd(tag string)                      { Annotate(tag, "end", "") }

func AnnotateInfo(title, details string)                  { Annotate("info", title, details) }
func AnnotateInfoInterval(_ int64, title, details string) { AnnotateInfo(title, details) }
