// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Level is the highest feature level that this binary supports. A change to what Apply does with
// an existing command takes effect only once the desk has reached its level, so that all nodes
// apply a log entry identically. feature_unreleased.go lists what changes above Floor.
const Level = level18

// Floor is the lowest feature level at which this binary runs, which is that of the previous
// release. Records of a lower level must go through Migrate first.
const Floor = level17

// The feature levels. Features can be added to a level until it is released.
const (
	level17 = 17
	level18 = 18
)

// RaiseLevel raises the desk's feature level once every node supports the new one. A node that
// doesn't support it must stop. RaiseLevel{Floor} is a new desk's first command.
//
// A desk leaves Floor only when the background migrations up to that level are complete, so that the
// next release need not know them. RaiseLevel does a limited part of that work. If more remains, the
// level stays, the result's Value is "more", and the command must be repeated.
type RaiseLevel struct{ Level uint64 }

// raiseBatches is how many batches of background migrations one RaiseLevel runs at most.
const raiseBatches = 20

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

	if from == Floor {
		for batches := 1; s.migrateBatch(); batches++ {
			if batches == raiseBatches {
				return Result{Value: ResultMore}, nil
			}
		}
	}

	s.meta.Level = x.Level
	if !featureProvisionalSlugs.enabledAt(from) && s.has(featureProvisionalSlugs) {
		s.markProvisionalSlugs()
	}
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
