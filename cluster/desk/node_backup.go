// SPDX-License-Identifier: Apache-2.0

package desk

// BackupStatus is the state of the desk's nightly backups.
type BackupStatus struct {
	Node    string // the node that is making a backup, or tried last
	Begun   Time   // when that attempt began; 0 = never
	Ended   Time   // 0 = it is still running
	Made    Time   // when the last successful one began; 0 = none yet
	MadeBy  string // the node that made it
	Dir     string // its directory on that node
	Size    uint64 // in bytes
	Problem string // one-line error message; "" = none
}

func (b *BackupStatus) table() Table { return "backup" }
func (b *BackupStatus) key() key     { return key("nightly") }

// BeginBackup claims the next backup for a node. It is a compare-and-swap: Last must equal the
// current BackupStatus.Begun, so the first of several nodes wins.
type BeginBackup struct {
	Node string
	Last Time
}

func (x *BeginBackup) apply(s *state) (Result, error) {
	if !isPlainText(x.Node, 64) {
		return Result{}, refuseField(Invalid, FieldNode)
	}

	b := loadOr(s.tx, &BackupStatus{})
	if b.Begun != x.Last {
		return Result{}, refuseField(Conflict, "backup")
	}

	b.Node = x.Node
	b.Begun = s.now
	b.Ended = 0
	put(s, b)
	return Result{}, nil
}

// ReportBackup records the result of the backup that began at Begun, or that the last one is too
// old. Admins are notified of a new problem.
type ReportBackup struct {
	Begun   Time
	Dir     string // the backup's directory; "" = it failed
	Size    uint64
	Problem string
}

func (x *ReportBackup) apply(s *state) (Result, error) {
	if err := firstError(checkShort(x.Dir, "place", 4096), checkShort(x.Problem, "trouble", 1000)); err != nil {
		return Result{}, err
	}

	b := loadOr(s.tx, &BackupStatus{})
	if b.Begun == 0 || b.Begun != x.Begun {
		return Result{}, refuseField(Conflict, "backup")
	}

	var result Result
	if x.Problem != "" && b.Problem == "" {
		result = s.emit(Event{Kind: BackupProblem, Node: b.Node, Audience: Audience{Staff: administrators(s.tx)}})
	}

	b.Ended = s.now
	b.Problem = x.Problem
	if x.Dir != "" {
		b.Made = b.Begun
		b.MadeBy = b.Node
		b.Dir = x.Dir
		b.Size = x.Size
	}

	put(s, b)
	return result, nil
}

// BackupStatus returns the state of the nightly backups, or the zero value before the first one. It
// requires ManageDesk.
func (r Reader) BackupStatus() (BackupStatus, error) {
	if err := r.authorize(ManageDesk, AccessObject{}); err != nil {
		return BackupStatus{}, err
	}
	return *loadOr(r.src, &BackupStatus{}), nil
}
