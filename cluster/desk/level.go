// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Level is the highest feature level that this binary supports. A change to what Apply does with
// an existing command takes effect only once the desk has reached its level, so that all nodes
// apply a log entry identically. feature_unreleased.go lists what changes above Floor.
const Level = level19

// Floor is the lowest feature level at which this binary runs, which is that of the previous
// release. Records of a lower level must go through Migrate first.
const Floor = level18

// The feature levels. Features can be added to a level until it is released.
const (
	level18 = 18
	level19 = 19
)

// RaiseLevel raises the desk's feature level once every node supports the new one. A node that
// doesn't support it must stop. RaiseLevel{Floor} is a new desk's first command.
type RaiseLevel struct{ Level uint64 }

func (x *RaiseLevel) apply(s *state) (Result, error) {
	from := s.meta.Level
	if x.Level <= from {
		return Result{}, nil
	}
	if !nodesSupport(s.tx, x.Level) { // one joined or was rolled back after the leader checked
		return Result{}, refuseField(Conflict, FieldLevel)
	}

	if from < Floor {
		s.meta.Level = min(x.Level, Floor)
		s.migrateRecords(from, s.meta.Level)
	}

	s.meta.Level = x.Level
	return s.emit(Event{Kind: LevelRaised, N: x.Level}), nil
}

// nodesSupport reports whether every node has announced a feature level.
func nodesSupport(src ReadTx, level uint64) bool {
	return !slices.ContainsFunc(scan[Node](src, Range{}), func(n *Node) bool { return !n.Gone && n.Level < level })
}

// FeatureLevel returns the desk's feature level. A binary with a lower Level must not open the
// desk.
func FeatureLevel(src ReadTx) uint64 {
	return loadMeta(src).Level
}
