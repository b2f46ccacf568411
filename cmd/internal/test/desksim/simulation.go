// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

const day = 24 * time.Hour

// simulation is a desk in memory, together with the people and servers around it.
type simulation struct {
	state    *desktest.Memory
	records  mirror
	now      desk.Time
	term     uint64
	maxLevel uint64

	// untidy adds malformed commands, wrong actors and impossible reports. The model cannot predict
	// their effect, so such a simulation only produces a log.
	untidy bool
	log    []Entry

	model    *model
	promises []promise
	bug      func(*simulation, desk.Command) desk.Command // changes commands behind the model's back
	failure  *failure                                     // the first broken promise
	reached  map[string]int                               // counts effective commands, and what promises have checked

	// These belong to the current step. The actors are random unless the generator sets them, for
	// example to the owner of the chat it picked.
	step     int
	rand     *rand.Rand
	lastID   int
	account  string
	patron   string // a chat's token
	person   person // whose name and address the command uses
	apiKey   desk.Actor
	noTarget bool // the generator found no suitable record
}

func newSimulation(seed, maxLevel uint64) *simulation {
	return &simulation{
		state:    desktest.NewMemory(),
		records:  newMirror(),
		now:      desktest.Start,
		term:     1,
		maxLevel: maxLevel,
		reached:  map[string]int{},
		rand:     rand.New(rand.NewPCG(seed, 0)),
		person:   people[0],
	}
}

var (
	cliActor  = desk.Actor{Kind: desk.AdminKind, ID: "cli"}
	nodeActor = desk.NodeActor("n0")
)

func (s *simulation) level() uint64 { return desk.FeatureLevel(s.state) }

// reader returns a Reader that may read everything.
func (s *simulation) reader() desk.Reader { return s.state.Reader(nodeActor) }

// setUp creates an open library with staff of every role online.
func (s *simulation) setUp(level uint64) {
	do := func(command desk.Command) {
		if _, refusal := s.do(cliActor, command); refusal != nil {
			panic(fmt.Sprintf("set up: %T: %v", command, refusal))
		}
	}

	do(&desk.RaiseLevel{Level: level})
	do(&desk.NodeUp{Node: "n0", Incarnation: "first", Level: s.maxLevel})
	for _, id := range departments {
		do(&desk.SetDepartment{Department: desk.Department{ID: id, Name: id, TagOptional: s.flip()}})
		do(&desk.SetCalendar{Calendar: s.openCalendar(id)})
	}
	do(&desk.SetSetting{Setting: desk.Setting{Name: desk.StaffMailSetting, Value: "on"}})
	do(&desk.SetSetting{Setting: desk.Setting{Name: desk.AutoOfflineSetting, Value: desk.SettingOn}})
	do(&desk.SetSetting{Setting: desk.Setting{Name: desk.IdleDaysSetting, Value: maybe(s, "1")}})
	do(s.setSMSNumber())

	for _, member := range initialStaff {
		member.Name = member.Account + " Example"
		member.PublicName = member.Account
		member.Email = staffEmail(member.Account)
		do(&desk.SetStaff{Staff: member, New: true})

		session := s.newID()
		do(&desk.OpenSession{ID: session, Account: member.Account, FrontEnd: "xmpp", Node: "n0", Resource: "desk"})
		do(&desk.SetShow{ID: session, Show: desk.ShowOnline})
		if member.Role >= desk.RoleOperator && s.flip() {
			do(&desk.SetStaffMail{Account: member.Account, On: true})
		}
	}
}

// addLibraries divides the departments between two libraries.
func (s *simulation) addLibraries() {
	for _, id := range []string{"north", "south"} {
		s.do(cliActor, &desk.SetLibrary{Library: s.library(id)})
	}
}

// do applies a command, unless the desk's feature level lacks it.
func (s *simulation) do(actor desk.Actor, command desk.Command) (desk.Result, *desk.Error) {
	return s.apply(desk.Request{Actor: actor, Command: command})
}

// asNode applies one of a node's own commands. The result is empty if it is refused.
func (s *simulation) asNode(command desk.Command) desk.Result {
	result, _ := s.do(nodeActor, command)
	return result
}

// apply appends a request to the log, applies it, and reports the outcome to the promises.
func (s *simulation) apply(request desk.Request) (desk.Result, *desk.Error) {
	level := s.level()
	if desk.RequiredLevel(request.Command) > level {
		return desk.Result{}, &desk.Error{Code: desk.Conflict, Field: desk.FieldLevel}
	}

	desk.DropLaterFields(request.Command, level)
	for _, p := range s.promises {
		p.before(request)
	}

	tx := &recorder{Memory: s.state}
	entry := s.execute(tx, request)

	var changes []change
	if entry.Refusal == nil {
		changes = s.records.update(tx.writes, s.step)
		_, isDigestCheck := request.Command.(*desk.CheckDigest) // it changes only a counter
		entry.Effective = isDigestCheck || tx.changedState()
	}
	if s.untidy {
		entry.Writes = tx.finalValues()
	}
	s.log = append(s.log, entry)

	if entry.Effective {
		s.reached[typeName(request.Command)]++
		s.observe(outcome{Request: request, reply: entry.Reply, changes: changes})
	}
	return entry.Reply, entry.Refusal
}

// try returns the refusal that a command would get, without changing the desk.
func (s *simulation) try(actor desk.Actor, command desk.Command) *desk.Error {
	tx := &recorder{Memory: s.state}
	defer tx.rollBack()
	return s.execute(tx, desk.Request{Actor: actor, Command: command}).Refusal
}

// execute applies a request as a node does, from its encoding.
func (s *simulation) execute(tx desk.Tx, request desk.Request) Entry {
	data := desk.EncodeEnvelope(nil, desk.Envelope{Request: request, Stamp: s.now})
	envelope, err := desk.DecodeEnvelope(data)
	if err != nil {
		panic(err)
	}

	envelope.Term = s.term
	if s.bug != nil {
		envelope.Command = s.bug(s, envelope.Command)
	}

	entry := Entry{Data: data, Envelope: envelope, step: s.step}
	entry.Reply, _, err = desk.Apply(tx, envelope)
	if err != nil && !errors.As(err, &entry.Refusal) {
		panic(fmt.Sprintf("%s returned %v, want nil or a *desk.Error", entry, err))
	}
	return entry
}

func typeName(command desk.Command) string { return reflect.TypeOf(command).Elem().Name() }

// punctualTimers is how many timers of one wait fire on time. The others fire late, as they do after
// downtime, which keeps hourly reminders from dominating a long wait.
const punctualTimers = 10

// wait advances the clock and fires the timers that are due.
func (s *simulation) wait(d time.Duration) {
	end := s.now.Add(d)
	for fired := 0; ; fired++ {
		timer := desk.NextTimer(s.state, 1)
		if len(timer) == 0 || timer[0].At > end {
			break
		}

		s.now = max(s.now, timer[0].At)
		if fired >= punctualTimers {
			s.now = end
		}
		s.asNode(&desk.FireTimer{Timer: timer[0]})
	}
	s.now = end
}

// pass lets time pass, and then runs the leader's retention job.
func (s *simulation) pass(d time.Duration) {
	s.wait(d)
	s.finishJob(&desk.Expire{})
}

// finishJob repeats a command that works in batches.
func (s *simulation) finishJob(command desk.Command) {
	for range 1000 {
		if s.asNode(command).Value != desk.ResultMore {
			return
		}
	}
	panic(typeName(command) + " never finishes")
}
