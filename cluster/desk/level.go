// SPDX-License-Identifier: Apache-2.0

package desk

// Level is the highest feature level that this binary supports. A change to what Apply does with
// an existing command takes effect only once the desk has reached its level, so that all nodes
// apply a log entry identically. Level 1 is the first version that could be upgraded; feature*.go
// list what each later level changed.
const Level = level17

// The feature levels. Features can be added to a level until it is released.
const (
	level2  = 2
	level3  = 3
	level4  = 4
	level5  = 5
	level6  = 6
	level7  = 7
	level8  = 8
	level9  = 9
	level10 = 10
	level11 = 11
	level12 = 12
	level13 = 13
	level14 = 14
	level15 = 15
	level16 = 16
	level17 = 17
)

// RaiseLevel raises the desk's feature level once every node supports the new one, and migrates the
// existing records. A node that doesn't support it must stop.
type RaiseLevel struct{ Level uint64 }

func (x *RaiseLevel) apply(s *state) (Reply, error) {
	if x.Level <= s.meta.Level {
		return Reply{}, nil
	}

	for _, n := range find[Node](s, Range{}) {
		if !n.Gone && n.Level < x.Level { // it joined or was rolled back after the leader checked
			return Reply{}, refuseField(Conflict, FieldLevel)
		}
	}

	before := s.meta.Level
	enables := func(f feature) bool { return !f.enabledAt(before) && f.enabledAt(x.Level) }
	if enables(featureDefaultDepartment) {
		s.makeOnlyDepartmentDefault()
	}

	s.meta.Level = x.Level
	if enables(featureTicketWaits) {
		s.startTicketMigration()
	}
	if enables(featureExplicitRecipients) {
		s.migrateDraftRecipients()
	}
	if enables(featureUsernameConflicts) {
		s.migrateNamesakes()
	}
	if enables(featureLibraryScope) {
		s.migratePatronDirectory()
	}
	if enables(featurePlainSubjects) {
		s.keepSubjectNumbers()
	}
	if enables(featureLastingWaits) {
		s.flagSuppliedHoldingReplies()
	}
	if enables(featureTicketQueues) {
		s.watchQueuedTickets()
	}
	if enables(featureStrictLeavers) {
		s.migrateIdlePeriods()
	}
	if enables(featureAutoClose) {
		s.enableAutoCloseIfUnused()
	}
	if enables(featureAlwaysMaskedNames) {
		s.meta.AlwaysMaskedNames = s.meta.Number == 0
	}
	if enables(featureLinksFollowCreator) {
		s.recheckAllLinks()
	}
	if enables(featureReadMarkers) {
		s.meta.ReadMarkersSince = s.meta.Seq
	}
	if enables(featureOpenReasons) {
		s.migrateForwards()
	}
	if enables(featureLateFailures) {
		s.failOrphanedTexts()
	}
	if enables(featureDepartures) {
		s.unassignDeparted(byTurn, "")
	}

	return s.emit(Event{Kind: LevelRaised, N: x.Level}), nil
}

// FeatureLevel returns the desk's feature level. A binary with a lower Level must not open the
// desk.
func FeatureLevel(src Source) uint64 {
	return loadMeta(src).Level
}
