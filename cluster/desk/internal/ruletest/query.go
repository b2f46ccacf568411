// SPDX-License-Identifier: Apache-2.0

package ruletest

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
)

// query calls a method of desk.Reader or of probe, and applies the selectors among its arguments.
// It returns what the method returned even if that came with a refusal.
func (w *world) query(actor desk.Actor, words []string) (result reflect.Value, err error) {
	var args, selectors []string
	for _, word := range words[1:] {
		if word[0] == '.' {
			selectors = append(selectors, word[1:])
		} else {
			args = append(args, word)
		}
	}

	err = desk.View(w.state, actor, func(r desk.Reader) (err error) {
		method := reflect.ValueOf(r).MethodByName(words[0])
		if !method.IsValid() {
			method = reflect.ValueOf(probe{w, actor}).MethodByName(words[0])
		}
		if !method.IsValid() {
			panic("unknown query " + words[0])
		}
		for _, selector := range selectors {
			checkResults(method.Type(), split(selector, '.'))
		}

		result, err = w.call(method, args)
		return err
	})
	return w.selectAll(result, selectors), err
}

func (w *world) answer(actor desk.Actor, words []string) string {
	result, err := w.query(actor, words)
	if err != nil {
		return formatRefusal(err)
	}
	return w.format(result)
}

// readers lists the actors in the macro "everyone" to whom a query returns anything.
func (w *world) readers(words []string) string {
	var names []string
	for name := range strings.FieldsSeq(w.macros["everyone"]) {
		switch result, err := w.query(parseActor(name), words); {
		case isEmpty(result):
		case err != nil:
			names = append(names, name+"(despite a refusal)")
		default:
			names = append(names, name)
		}
	}
	return cmp.Or(strings.Join(names, " "), "nobody")
}

// call calls a method. Missing arguments are zero, except that a time is now. The values that it
// passes to a callback count as its result.
func (w *world) call(method reflect.Value, args []string) (result reflect.Value, err error) {
	var visited []any
	in := make([]reflect.Value, max(len(args), method.Type().NumIn()))
	for i := range in {
		kind := method.Type().In(i)
		in[i] = reflect.New(kind).Elem()
		switch {
		case i < len(args):
			w.set(in[i], args[i])
		case kind == reflect.TypeFor[desk.Time]():
			w.set(in[i], "now")
		case kind.Kind() == reflect.Func:
			in[i] = reflect.MakeFunc(kind, func(values []reflect.Value) []reflect.Value {
				visited = append(visited, values[0].Interface())
				return []reflect.Value{reflect.Zero(kind.Out(0))}
			})
		}
	}

	var results []any
	for _, out := range method.Call(in) {
		if out.Type() == reflect.TypeFor[error]() {
			err, _ = reflect.TypeAssert[error](out)
		} else {
			results = append(results, out.Interface())
		}
	}

	if len(results) == 1 {
		return reflect.ValueOf(results[0]), err
	}
	return reflect.ValueOf(append(results, visited...)), err
}

// selectAll applies selectors to a value. Several selectors apply to each element of a list.
func (w *world) selectAll(v reflect.Value, selectors []string) reflect.Value {
	if len(selectors) <= 1 {
		return w.selectPath(v, split(cmp.Or(selectors...), '.'))
	}

	switch v = indirect(v); v.Kind() {
	case reflect.Invalid:
		return v
	case reflect.Slice:
		return mapList(v, func(item reflect.Value) reflect.Value { return w.selectAll(item, selectors) })
	}

	var fields selection
	for _, selector := range selectors {
		fields.add(selector, w.selectPath(v, split(selector, '.')))
	}
	return reflect.ValueOf(fields)
}

// selectPath follows fields and methods. In a list it takes an index or "len", or maps the elements.
func (w *world) selectPath(v reflect.Value, path []string) reflect.Value {
	if v = indirect(v); len(path) == 0 || !v.IsValid() {
		return v
	}

	index, err := strconv.Atoi(path[0])
	switch {
	case path[0] == "len":
		return reflect.ValueOf(v.Len())
	case err == nil && index >= v.Len():
		return reflect.Value{}
	case err == nil:
		return w.selectPath(v.Index(index), path[1:])
	case v.Kind() == reflect.Slice:
		return mapList(v, func(item reflect.Value) reflect.Value { return w.selectPath(item, path) })
	}

	name, args, _ := strings.Cut(strings.TrimSuffix(path[0], ")"), "(")
	if method := pointerTo(v).MethodByName(name); method.IsValid() {
		return w.selectPath(must(w.call(method, split(args, ' '))), path[1:])
	}
	return w.selectPath(field(v, name), path[1:])
}

func mapList(list reflect.Value, f func(reflect.Value) reflect.Value) reflect.Value {
	out := make([]any, list.Len())
	for i := range out {
		if v := f(list.Index(i)); v.IsValid() {
			out[i] = v.Interface()
		}
	}
	return reflect.ValueOf(out)
}

// probe has the queries that desk.Reader lacks.
type probe struct {
	w     *world
	actor desk.Actor
}

// Reply returns the result of the last command.
func (p probe) Reply() desk.Result { return p.w.reply }

// Events returns the events of the last step that have a kind, or all of them.
func (p probe) Events(kind desk.EventKind) []desk.Event {
	return slices.DeleteFunc(slices.Clone(p.w.events), func(e desk.Event) bool { return kind != "" && e.Kind != kind })
}

// Follow returns what the actor gets by subscribing to "all", or to a chat, account or department.
func (p probe) Follow(kind, id string, after desk.Cursor) ([]desk.Event, error) {
	kinds := map[string]desk.TopicKind{"chat": desk.ChatTopic, "account": desk.AccountTopic, "department": desk.DepartmentTopic}
	batch, err := desk.EventsAfter(p.w.state, p.actor, desk.Topic{Kind: kinds[kind], ID: id}, after, 0)
	return batch.Events, err
}

// Stored returns those of the words that any record contains.
func (p probe) Stored(words []string) []string {
	return slices.DeleteFunc(words, func(word string) bool { return len(p.TablesWith(word)) == 0 })
}

// TablesWith returns the tables that contain a word.
func (p probe) TablesWith(word string) (tables []desk.Table) {
	desk.RecordsContaining(p.w.state, word, func(t desk.Table) { tables = append(tables, t) })
	return slices.Compact(tables)
}

// Blobs returns the hashes of the files and original emails that are kept.
func (p probe) Blobs() []string { return desk.ReferencedFiles(p.w.state, "", 1000) }

// PendingErasure is desk.PendingErasure.
func (p probe) PendingErasure(node string) uint64 { return desk.PendingErasure(p.w.state, node) }
