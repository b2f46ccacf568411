// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"math/rand/v2"
	"slices"
	"time"

	"refdesk/cluster/desk"
)

// generator makes commands of one type. It takes their arguments from the simulation's current
// state, so that most are accepted. A generator that applies commands itself returns nil.
type generator struct {
	weight   int // relative frequency
	sender   sender
	generate func() desk.Command
}

// action returns a generator that applies its own commands.
func action(weight int, run func()) generator {
	return generator{weight, byNode, func() desk.Command {
		run()
		return nil
	}}
}

// sender is the kind of actor that usually sends a command.
type sender int

const (
	byPatron sender = iota // simulation.patron
	byStaff                // simulation.account
	byLead
	byAdmin
	byNode
	byAPIKey // simulation.apiKey
)

// feature is a group of generators that a history enables together.
type feature struct {
	percent    int // of histories
	generators []generator
}

// features lists all generators.
func (s *simulation) features() []feature {
	chats := slices.Concat(s.patronGenerators(), s.chatGenerators(), s.closingGenerators(), s.wrapUpGenerators())

	return []feature{
		{100, s.everydayGenerators()},
		{60, s.timeGenerators()},
		{20, chats},
		{5, slices.Concat(chats, s.handoverGenerators())},
		{40, s.ticketGenerators()},
		{50, s.triageGenerators()},
		{40, s.mergeGenerators()},
		{40, s.forwardGenerators()},
		{40, s.replyBoxGenerators()},
		{20, s.addressGenerators()},
		{30, s.mailGenerators()},
		{25, s.smsGenerators()},
		{30, s.departureGenerators()},
		{20, s.emailRuleGenerators()},
		{25, s.retentionGenerators()},
		{20, s.erasureGenerators()},
		{10, s.shiftGenerators()},
		{15, s.libraryGenerators()},
		{15, s.customFieldGenerators()},
		{10, s.queueGenerators()},
		{10, s.apiGenerators()},
		{10, s.importGenerators()},
		{5, s.recordedQuestionGenerators()},
		{5, slices.Concat(s.faqGenerators(), s.faqUpkeepGenerators())},
		{3, s.accountGenerators()},
		{3, s.pushDeviceGenerators()},
		{5, s.identityGenerators()},
		{3, s.xmppGenerators()},
		{3, s.integrationGenerators()},
		{3, s.clusterGenerators()},
	}
}

// mix returns a seed's generators, each repeated by its weight. It concentrates on one feature, enables
// some others, and omits or favours single commands (swarm testing). Rare combinations are therefore
// frequent in some histories.
func (s *simulation) mix(seed uint64) (weighted []*generator) {
	features := s.features()
	for i, f := range features {
		factor := 1
		if i == int(seed%uint64(len(features))) {
			factor = 4
		} else if !s.chance(f.percent) && (!s.untidy || s.flip()) {
			continue
		}

		for _, g := range f.generators {
			for range g.weight * factor * oneOf(s, 0, 1, 1, 1, 1, 1, 1, 1, 1, 4) {
				weighted = append(weighted, &g)
			}
		}
	}
	return weighted
}

// step is one use of a generator. Its random choices do not depend on other steps.
type step struct {
	number int
	seed   uint64
}

// run performs a step, and reports whether its generator had anything to do.
func (s *simulation) run(st step, generators []*generator) bool {
	s.step = st.number
	s.rand = rand.New(rand.NewPCG(st.seed, 1))
	s.lastID = 0
	s.account = s.anyAccount()
	s.patron = s.newID()
	s.person = oneOf(s, people...)
	s.noTarget = false

	g := oneOf(s, generators...)
	pause := oneOf(s, time.Millisecond, time.Second, 2*time.Second) // undo recognises later changes by their time
	logged := len(s.log)

	command := g.generate()
	switch {
	case command == nil:
	case s.untidy && (!s.noTarget || s.chance(3)):
		s.apply(s.untidyRequest(g.sender, command))
	case !s.noTarget:
		s.do(s.actor(g.sender), command)
	}
	if len(s.log) == logged {
		return false
	}

	s.wait(pause)
	s.endStep()
	return true
}

func (s *simulation) actor(kind sender) desk.Actor {
	switch kind {
	case byPatron:
		return desk.PatronActor(s.patron)
	case byNode:
		return nodeActor
	case byAPIKey:
		return s.apiKey
	case byLead:
		s.account = oneOf(s, "lena", "root")
	case byAdmin:
		if s.flip() {
			return cliActor
		}
		s.account = "root"
	}
	return desk.StaffActor(s.account, s.ownSession())
}
