// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"iter"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// corruptStore is a store that returns a corrupt record after a number of reads.
type corruptStore struct {
	*desktest.Memory
	sound int // how many are read before it
}

func (x *corruptStore) read(data []byte) []byte {
	x.sound--
	if x.sound == -1 {
		return []byte{0xff}
	}
	return data
}

func (x *corruptStore) Get(t desk.Table, key string) ([]byte, bool) {
	data, ok := x.Memory.Get(t, key)
	if !ok {
		return nil, false
	}
	return x.read(data), true
}

func (x *corruptStore) Scan(t desk.Table, r desk.Range) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		for value, data := range x.Memory.Scan(t, r) {
			if !yield(value, x.read(data)) {
				return
			}
		}
	}
}

// check asserts that err reflects a failed transaction, and reports whether the corrupt record was
// read. Reading it need not fail the transaction, because erasure decodes only records that match
// its search terms.
func (x *corruptStore) check(t *rapid.T, what string, err error) bool {
	if x.Err() != nil && !errors.Is(err, x.Err()) {
		t.Fatalf("%s has met a damaged record, and the error is %v", what, err)
	}
	return x.sound < 0
}

// If a command reads a corrupt record, Apply returns the error. It must not refuse the command, accept
// it, or panic because the record is missing.
func TestDamageFailsTheCommand(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := library(t)
		log := envelopes(t)
		last := log[len(log)-1]
		apply(t, m, log[:len(log)-1])

		for sound := 0; ; sound++ {
			x := &corruptStore{m.Clone(), sound}
			_, _, err := desk.Apply(x, last)
			if sound == 0 && x.Err() == nil {
				t.Fatal("the desk's counters are damaged, and nothing has failed")
			}
			if !x.check(t, desk.CommandName(last.Command), err) {
				return
			}
		}
	})
}

// The same holds for a View and each method of a Reader, whatever its caller does with the result.
func TestDamageFailsTheView(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := library(t)
		apply(t, m, envelopes(t))
		actor := rapid.SampledFrom([]desk.Actor{node, lena}).Draw(t, "actor")
		given := []any{uint64(rapid.IntRange(1, 3).Draw(t, "number")), rapid.SampledFrom([]string{"reference", "ana"}).Draw(t, "name"), desktest.Start}

		for method := range reflect.TypeFor[desk.Reader]().Methods() {
			args, ok := argumentsFor(method.Type, given)
			for sound := 0; ok; sound++ {
				shallow := *m // nothing is written, but a failure stays
				x := &corruptStore{&shallow, sound}
				ok = x.check(t, method.Name, desk.View(x, actor, func(r desk.Reader) error {
					method.Func.Call(append([]reflect.Value{reflect.ValueOf(r)}, args...))
					return nil
				}))
			}
		}
	})
}

// argumentsFor returns arguments for a method: given ones of the right type, or zero values. There
// are none if it needs a record.
func argumentsFor(method reflect.Type, given []any) (args []reflect.Value, ok bool) {
	for i := 1; i < method.NumIn(); i++ {
		arg := reflect.Zero(method.In(i))
		if k := arg.Kind(); k == reflect.Pointer || k == reflect.Interface || k == reflect.Func || method.IsVariadic() {
			return nil, false
		}

		for _, v := range given {
			if reflect.TypeOf(v) == arg.Type() {
				arg = reflect.ValueOf(v)
			}
		}
		args = append(args, arg)
	}
	return args, true
}

// A patron who lists the staff gets none, and the View fails although its function saw no error.
func TestUnauthorizedReadFailsView(t *testing.T) {
	s := newTestStore(t)
	err := s.View(t.Context(), desk.PatronActor("a token"), func(r desk.Reader) error {
		if staff := r.StaffList(); staff != nil {
			t.Errorf("a patron reads %d members of staff", len(staff))
		}
		return nil
	})
	assertErrorCode(t, "the View", err, desk.NotAllowed)
}

// After a failed read, a record that was found a moment ago is missing.
func TestViewReportsDamageInsteadOfPanicking(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())

	damage := errors.New("damaged")
	_ = s.Read(func(src desk.ReadTx) error {
		err := desk.View(src, node, func(r desk.Reader) error {
			src.Fail(damage)
			d, _ := r.Department("reference")
			return errors.New(d.Name)
		})
		if !errors.Is(err, damage) {
			t.Errorf("View = %v, want %v", err, damage)
		}
		return nil
	})
}
