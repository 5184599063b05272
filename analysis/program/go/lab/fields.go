package lab

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// fields has what traces show of the arguments or the reply of a call: scalars, and the lengths of slices.
type fields []field

type field struct {
	name  string
	value any // an int, a bool or a string
}

func isScalar(v reflect.Value) bool {
	return v.CanInt() || v.CanUint() || v.Kind() == reflect.Bool || v.Kind() == reflect.String
}

func fieldsOf(v reflect.Value) fields { return fields{}.with("", v) }

func (f fields) with(name string, v reflect.Value) fields {
	switch kind := v.Kind(); {
	case kind == reflect.Pointer || kind == reflect.Interface:
		return f.with(name, v.Elem())
	case kind == reflect.Struct:
		for member, value := range v.Fields() {
			if member.IsExported() && member.Anonymous {
				f = f.with(name, value)
			} else if member.IsExported() {
				f = f.with(strings.TrimPrefix(name+"."+member.Name, "."), value)
			}
		}
	case kind == reflect.Slice || kind == reflect.Map:
		return append(f, field{"len(" + name + ")", v.Len()})
	case kind == reflect.Bool:
		return append(f, field{name, v.Bool()})
	case kind == reflect.String:
		return append(f, field{name, v.String()})
	case v.CanInt():
		return append(f, field{name, int(v.Int())})
	case v.CanUint():
		return append(f, field{name, int(v.Uint())})
	}
	return f
}

// body ends with the number of the call, which pairs a request with its reply.
func (f fields) body(call int) json.RawMessage {
	text := []byte("{")
	for _, one := range f {
		value, _ := json.Marshal(one.value)
		text = fmt.Appendf(text, `"%s":%s,`, one.name, value)
	}
	return fmt.Appendf(text, `"call":%d}`, call)
}

// mentions reports whether the name contains one of the words, which are in lower case.
func mentions(name string, words ...string) bool {
	name = strings.ToLower(name)
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(name, word) })
}

// term returns the sender's term, or 0.
func (f fields) term() int {
	for _, one := range f {
		if term, ok := one.value.(int); ok && mentions(one.name, "term") && !mentions(one.name, "last", "prev", "log") {
			return term
		}
	}
	return 0
}

// hasFlag reports whether a field that mentions one of the words is true.
func (f fields) hasFlag(words ...string) bool {
	return slices.ContainsFunc(f, func(one field) bool { return one.value == true && mentions(one.name, words...) })
}
