// SPDX-License-Identifier: Apache-2.0

package desk

// Level is the highest feature level that this binary supports. A change to what Apply does with
// an existing command takes effect only once the desk has reached its level, so that all nodes
// apply a log entry identically. Level 1 is the first version that could be upgraded; feature.go
// lists what each later level changed.
const Level = level6

// Names of the levels, for what Apply does only from a level on. A level can grow until it is released.
const (
	level2 = 2
	level3 = 3
	level4 = 4
	level5 = 5
	level6 = 6
)

// RaiseLevel raises the desk's feature level once every node knows the new one. A program that doesn't know it must stop.
type RaiseLevel struct{ Level uint64 }

func (x *RaiseLevel) apply(s *state) (Reply, error) {
	if x.Level <= s.meta.Level {
		return Reply{}, nil
	}
	for _, n := range find[Node](s, Range{}) {
		if !n.Gone && n.Level < x.Level { // it joined, or went back to an older program, after the leader had looked
			return Reply{}, refuseField(Conflict, "level")
		}
	}
	before := s.meta.Level
	if before < level4 && x.Level >= level4 {
		s.settleOnlyDepartment()
	}
	s.meta.Level = x.Level
	if before < level4 && x.Level >= level4 {
		s.visitTickets()
	}
	if before < level5 && x.Level >= level5 {
		s.addressDrafts()
		s.listJoinedNamesakes()
		s.settlePatrons()
	}
	return s.emit(Event{Kind: LevelRaised, N: x.Level}), nil
}

// FeatureLevel returns the desk's feature level. A program that doesn't know it must not open the desk.
func FeatureLevel(src Source) uint64 {
	return loadMeta(src).Level
}
