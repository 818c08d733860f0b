// Package jsonerr decodes JSON that people write by hand. Its errors name the field and say what to write instead,
// whereas those of encoding/json refer to Go types and parser states.
package jsonerr

import (
	"bytes"
	"encoding"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// Error describes a mistake in a JSON document.
type Error struct {
	Offset  int // in bytes from the start of the document
	Message string
}

func (e *Error) Error() string { return e.Message }

// Decode is like json.Unmarshal, but rejects unknown fields.
func Decode(raw []byte, into any) *Error {
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.DisallowUnknownFields()
	if decoder.Decode(into) == nil {
		if _, err := decoder.Token(); err == io.EOF {
			return nil
		}
	}
	return Explain(raw, into)
}

// Explain returns the first mistake in a document that could not be decoded into the given value.
func Explain(raw []byte, into any) *Error {
	if err := Syntax(raw); err != nil {
		return err
	}
	text := bytes.TrimLeft(raw, whitespace)
	root := value{raw: bytes.TrimRight(text, whitespace), offset: len(raw) - len(text)}
	if err := root.check(reflect.TypeOf(into)); err != nil {
		return err
	}
	return &Error{Message: "the JSON does not have the expected structure"}
}

// value is a syntactically valid part of a document.
type value struct {
	raw    []byte
	offset int
	key    string // if the value is in an object
	path   string // such as config.electionTimeout[0]; empty for the whole document
}

// check returns the first reason why the value can't be decoded into the type t, or nil.
func (v value) check(t reflect.Type) *Error {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if string(v.raw) == "null" {
		return nil
	}
	target := reflect.New(t).Interface()
	switch target.(type) {
	case json.Unmarshaler:
		return v.wrap(json.Unmarshal(v.raw, target))
	case encoding.TextUnmarshaler:
		if v.raw[0] != '"' {
			return v.mustBe("a string")
		}
		return v.wrap(json.Unmarshal(v.raw, target))
	}
	switch t.Kind() {
	case reflect.Struct, reflect.Map:
		if v.raw[0] != '{' {
			return v.mustBe("an object")
		}
	case reflect.Slice, reflect.Array:
		if v.raw[0] != '[' {
			return v.mustBe("a list")
		}
	default:
		if json.Unmarshal(v.raw, target) != nil {
			return v.mustBe(v.expected(t))
		}
		return nil
	}
	for child := range v.children {
		if err := child.checkIn(t); err != nil {
			return err
		}
	}
	return nil
}

// checkIn checks a field or an element of the type parent.
func (v value) checkIn(parent reflect.Type) *Error {
	if parent.Kind() != reflect.Struct {
		return v.check(parent.Elem())
	}
	fields := fieldsOf(parent)
	for name, t := range fields {
		if strings.EqualFold(name, v.key) {
			return v.check(t)
		}
	}
	valid := strings.Join(slices.Sorted(maps.Keys(fields)), ", ")
	return &Error{v.offset, fmt.Sprintf("unknown field %.80q; valid fields are %s", v.path, valid)}
}

// children yields the fields of an object or the elements of a list.
func (v value) children(yield func(value) bool) {
	decoder := json.NewDecoder(bytes.NewReader(v.raw))
	open, _ := decoder.Token() // the syntax has been checked, so nothing here fails
	for i := 0; decoder.More(); i++ {
		child := value{path: fmt.Sprintf("%s[%d]", v.path, i)}
		if open == json.Delim('{') {
			key, _ := decoder.Token()
			child.key, _ = key.(string)
			child.path = strings.TrimPrefix(v.path+"."+child.key, ".")
		}
		if decoder.Decode((*json.RawMessage)(&child.raw)) != nil {
			return
		}
		child.offset = v.offset + int(decoder.InputOffset()) - len(child.raw)
		if !yield(child) {
			return
		}
	}
}

// fieldsOf returns the types of a struct's fields by their JSON names, including those of embedded structs.
func fieldsOf(t reflect.Type) map[string]reflect.Type {
	fields := map[string]reflect.Type{}
	for _, f := range reflect.VisibleFields(t) {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if name == "" && !f.Anonymous {
			name = strings.ToLower(f.Name)
		}
		if f.IsExported() && name != "" && name != "-" {
			fields[name] = f.Type
		}
	}
	return fields
}

// expected describes the values that a scalar type accepts.
func (v value) expected(t reflect.Type) string {
	zero := reflect.Zero(t)
	switch {
	case t.Kind() == reflect.Bool:
		return "true or false"
	case t.Kind() == reflect.String:
		return "a string"
	case zero.CanFloat():
		return "a number"
	case len(bytes.Trim(v.raw, "0123456789")) == 0:
		return "a smaller number"
	case t.Name() == "Micros":
		return "a whole number of microseconds (1000000 is one second)"
	case zero.CanUint():
		return "a whole number that is not negative"
	}
	return "a whole number"
}

func (v value) mustBe(expected string) *Error {
	subject, got := fmt.Sprintf("field %.80q", v.path), fmt.Sprintf("%.40s", v.raw)
	if v.path == "" {
		subject = "the value"
	}
	switch v.raw[0] {
	case '{':
		got = "an object"
	case '[':
		got = "a list"
	case '"':
		got = "the string " + got
	}
	return &Error{v.offset, fmt.Sprintf("%s must be %s, not %s", subject, expected, got)}
}

// wrap reports the error of a type that decodes itself, without the name of the package that it came from.
func (v value) wrap(err error) *Error {
	if err == nil {
		return nil
	}
	message := strings.TrimPrefix(strings.TrimPrefix(err.Error(), "raft: "), "paxos: ")
	if v.path != "" {
		message = fmt.Sprintf("field %.80q: %s", v.path, message)
	}
	offset := v.offset
	if inner, ok := err.(*Error); ok {
		offset += inner.Offset
	}
	return &Error{offset, message}
}
