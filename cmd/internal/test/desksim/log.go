// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// Entry is a Raft log entry, and what the current code made of it.
type Entry struct {
	Data     []byte // the encoded envelope
	Envelope desk.Envelope

	Reply     desk.Result
	Refusal   *desk.Error
	Writes    map[Row][]byte // a deleted row has no data
	Effective bool           // the command was accepted and changed the state

	step int
}

func (e Entry) String() string {
	result := describe(reflect.ValueOf(e.Reply))
	if e.Refusal != nil {
		result = "refused: " + e.Refusal.Error()
	}

	env := e.Envelope
	return fmt.Sprintf("%s %.8s: %s%s → %s",
		describe(reflect.ValueOf(env.Stamp)), env.Actor.ID, typeName(env.Command), describe(reflect.ValueOf(env.Command).Elem()), result)
}

// unreadableFields are left out when a command is printed.
var unreadableFields = []string{
	"At", "Seq", "Date", "Term", "Group", "Mailbox", "UID", "UIDValidity", "DedupeKey", "MessageID", "Blob", "BlobSize",
	"Body", "BodyHash", "Hash", "PhoneHash", "Locale", "ReturnPath",
}

// describe formats a value without its empty fields.
func describe(v reflect.Value) string {
	var parts []string
	switch {
	case v.Type() == reflect.TypeFor[desk.Time]():
		return desk.Time(v.Int()).Std().UTC().Format(time.DateTime)
	case v.Kind() == reflect.Struct:
		for field, value := range v.Fields() {
			empty := value.IsZero() || (value.Kind() == reflect.Slice && value.Len() == 0)
			if !empty && !slices.Contains(unreadableFields, field.Name) {
				parts = append(parts, field.Name+":"+describe(value))
			}
		}
	case v.Kind() == reflect.Slice || v.Kind() == reflect.Array:
		for i := range v.Len() {
			parts = append(parts, describe(v.Index(i)))
		}
	case v.Kind() == reflect.String:
		return fmt.Sprintf("%.60q", v)
	default:
		return fmt.Sprint(v)
	}
	return "{" + strings.Join(parts, " ") + "}"
}

// Log returns a random log of about n generated commands, plus timers, for an empty desk at a
// feature level. Some commands are repeated, malformed or sent by the wrong actor.
func Log(seed, level uint64, n int) []Entry {
	s := newSimulation(seed, level)
	s.untidy = true

	s.setUp(level)
	if s.chance(40) {
		s.addLibraries()
	}

	generators := s.mix(seed)
	seeds := rand.NewPCG(seed, level)
	extend := func(steps int) {
		for range steps {
			s.runNext(s.step+1, seeds, generators)
		}
	}

	extend(n * 9 / 10)

	// Let retention periods run out, then work on what is left.
	s.pass(oneOf(s, 2*day, 40*day, 400*day, 2500*day))
	s.asNode(&desk.DisableIdleAccounts{Issuer: oidcIssuer})
	extend(n / 10)
	return s.log
}

// untidyRequest returns the request for a command. A few are retries, come from the wrong actor or
// have an invalid field, so that logs contain refusals too.
func (s *simulation) untidyRequest(from sender, command desk.Command) desk.Request {
	if s.chance(2) {
		return s.log[len(s.log)-1-s.rand.IntN(5)].Envelope.Request
	}
	if s.chance(8) {
		s.account = s.anyAccount()
		from = oneOf(s, byPatron, byStaff, byStaff, byLead, byAdmin, byNode)
	}

	request := desk.Request{Actor: s.actor(from), Command: command}
	if s.chance(8) {
		request.Command = s.mutate(command)
	}
	if from != byNode && s.chance(20) {
		request.Key = desk.IdempotencyKey{Kind: "web", Principal: "browser", ID: s.newID()}
	}
	return request
}

// mutate returns a copy of command in which one field has an unusual value.
func (s *simulation) mutate(command desk.Command) desk.Command {
	switch command.(type) {
	case *desk.RaiseLevel, *desk.CheckDigest:
		return command // an unknown level or a wrong digest stops the node
	}

	clone, err := desk.DecodeCommand(desk.EncodeCommand(nil, command))
	if err != nil {
		panic(err)
	}
	s.mutateValue(reflect.ValueOf(clone).Elem())
	return clone
}

func (s *simulation) mutateValue(v reflect.Value) {
	switch {
	case !v.CanSet():
	case v.Kind() == reflect.Struct && v.NumField() > 0:
		s.mutateValue(v.Field(s.rand.IntN(v.NumField())))
	case !v.IsZero() && s.chance(30):
		v.SetZero()
	case v.Kind() == reflect.Slice && v.Len() > 0:
		s.mutateValue(v.Index(s.rand.IntN(v.Len())))
	case v.Kind() == reflect.String:
		old := v.String()
		long := strings.Repeat("x", oneOf(s, 65, 201, 501, 5000))
		v.SetString(oneOf(s, "unknown", " "+old+" ", strings.ToUpper(old), old+"\n\u202e", long, s.text()))
	case v.Kind() == reflect.Bool:
		v.SetBool(!v.Bool())
	case v.CanUint():
		v.SetUint(v.Uint() + oneOf[uint64](s, 1, 100))
	case v.CanInt():
		v.SetInt(v.Int() - 1)
	}
}
