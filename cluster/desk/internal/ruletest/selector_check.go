// SPDX-License-Identifier: Apache-2.0

package ruletest

import (
	"reflect"
	"strconv"
	"strings"
)

// checkResults panics unless a selector's path fits what call returns for a method. It checks
// types, because any path would pass on an empty list or a nil record.
func checkResults(method reflect.Type, path []string) {
	var results []reflect.Type
	for out := range method.Outs() {
		if out != reflect.TypeFor[error]() {
			results = append(results, out)
		}
	}
	for in := range method.Ins() {
		if in.Kind() == reflect.Func && len(results) == 0 {
			results = append(results, reflect.SliceOf(in.In(0)))
		}
	}

	if len(path) > 0 && len(results) > 1 {
		if index, err := strconv.Atoi(path[0]); err == nil {
			checkPath(results[index], path[1:])
			return
		}
	}
	for _, result := range results {
		checkPath(result, path)
	}
}

// checkPath panics unless selectPath can follow a path in values of type t.
func checkPath(t reflect.Type, path []string) {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if len(path) == 0 {
		return
	}

	_, err := strconv.Atoi(path[0])
	isIndex := err == nil
	isList := t.Kind() == reflect.Slice || t.Kind() == reflect.Array
	name, _, _ := strings.Cut(path[0], "(")
	method, isMethod := reflect.PointerTo(t).MethodByName(name)

	switch {
	case name == "len" && (isList || t.Kind() == reflect.Map || t.Kind() == reflect.String):
		checkPath(reflect.TypeFor[int](), path[1:])
	case isIndex && isList:
		checkPath(t.Elem(), path[1:])
	case t.Kind() == reflect.Slice:
		checkPath(t.Elem(), path)
	case isMethod:
		checkResults(method.Type, path[1:])
	case t.Kind() == reflect.Struct:
		checkPath(fieldType(t, name), path[1:])
	default:
		panic(t.String() + " has no field " + name)
	}
}

// fieldType returns the type of the field that the function field finds.
func fieldType(t reflect.Type, name string) reflect.Type {
	if f, ok := t.FieldByName(name); ok { // a zero value has no fields behind an embedded pointer
		return f.Type
	}
	return field(reflect.Zero(t), name).Type()
}
