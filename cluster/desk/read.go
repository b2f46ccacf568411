// SPDX-License-Identifier: Apache-2.0

package desk

import "cmp"

// Reader queries a consistent snapshot on behalf of an actor. Records that the actor may not read
// are NotFound or omitted from lists. Its methods are in *_read.go or next to the records that they
// return. It is small: pass it by value.
//
// Methods return only errors that a caller may want to handle. Storage errors (see ReadTx), and
// queries that this kind of actor may never make, fail the whole View instead.
type Reader struct {
	src     ReadTx
	who     *AccessSubject
	refused *error // first permission error, which View returns
}

// View calls f with a Reader for actor. A storage error or a recorded permission error takes
// precedence over f's result, since f saw only empty results.
func View(src ReadTx, actor Actor, f func(Reader) error) error {
	r := Reader{src: src, who: new(subjectOf(src, actor)), refused: new(error)}

	var err error
	stopOnFailure(src, func() { err = f(r) })
	return cmp.Or(src.Err(), *r.refused, err)
}

// require reports whether the actor may perform an action, and fails the View if not.
func (r Reader) require(a Action) bool { return r.recordRefusal(r.authorize(a, AccessObject{})) }

// requireAccount reports whether the actor may read an account's own data, and fails the View if not.
func (r Reader) requireAccount(account string) bool {
	return r.recordRefusal(r.authorize(OwnAccount, AccessObject{Owner: account}))
}

func (r Reader) recordRefusal(err error) bool {
	*r.refused = cmp.Or(*r.refused, err)
	return err == nil
}

func (r Reader) authorize(a Action, o AccessObject) error {
	if !Can(*r.who, a, o) {
		return refuse(NotAllowed)
	}
	return nil
}

// readOne loads a record, or returns NotFound.
func readOne[T any, P recordPointer[T]](r Reader, k key, field string) (P, error) {
	x := load[T, P](r.src, k)
	if x == nil {
		return nil, refuseField(NotFound, field)
	}
	return x, nil
}

// readOneAuthorized loads a record if the actor may perform the action. It returns NotAllowed or NotFound.
func readOneAuthorized[T any, P recordPointer[T]](r Reader, a Action, k key, field string) (P, error) {
	if err := r.authorize(a, AccessObject{}); err != nil {
		return nil, err
	}
	return readOne[T, P](r, k, field)
}

// scanAuthorized reads a range if the actor may perform the action, and fails the View if not.
func scanAuthorized[T any, P recordPointer[T]](r Reader, a Action, in Range) []P {
	if !r.require(a) {
		return nil
	}
	return scan[T, P](r.src, in)
}

// Cursor returns the desk's epoch and the seq of the last event in this state.
func (r Reader) Cursor() Cursor { return CurrentCursor(r.src) }

// Applied reports whether a command with this idempotency key has been applied. Keys expire. Nodes
// only.
func (r Reader) Applied(k IdempotencyKey) bool {
	return r.require(NodeOperations) && load[keyRecord](r.src, keyOf(k)) != nil
}
