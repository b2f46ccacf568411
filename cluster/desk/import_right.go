// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// An import can be managed by its uploader and by admins. The import and its undo affect only the
// departments for which the person who started it has ImportInto, such as a lead's own.

// importObject returns a department's authorization object for ImportInto.
func (d *Department) importObject() AccessObject {
	return AccessObject{Departments: d.AnsweringDepartments()}
}

// ownsImport reports whether the subject may manage an import uploaded by the given account.
func (who AccessSubject) ownsImport(by string) bool {
	return (by != "" && who.Kind == StaffKind && who.ID == by) || Can(who, ManageDesk, AccessObject{})
}

// mayStage reports whether the subject may stage a file of this kind, and discard it.
func (who AccessSubject) mayStage(kind ImportKind) bool {
	ownReplies := kind == ImportedSavedReplies && Can(who, WriteSavedReplies, AccessObject{Owner: who.ID})
	return Can(who, ImportRecords, AccessObject{}) || ownReplies
}

// managesImport reports whether the actor may read an import.
func (r Reader) managesImport(i *Import) bool {
	return r.who.ownsImport(i.By) && r.who.mayStage(i.Kind)
}

// startedBy returns the subject whose permissions limit the departments of an import.
func (i *Import) startedBy(src ReadTx) AccessSubject {
	if i.Whole || i.By == "" {
		return AccessSubject{Actor: Actor{Kind: AdminKind}}
	}
	return subjectOf(src, StaffActor(i.By, ""))
}

// actor returns the command's actor with their current role and departments.
func (s *state) actor() AccessSubject {
	return subjectOf(s.tx, s.env.Actor)
}

// ownImport returns an import that the command's actor may manage; nil if there is none.
func (s *state) ownImport(id string) *Import {
	i := get[Import](s, importKey(id))
	if i != nil && !s.actor().ownsImport(i.By) {
		return nil
	}
	return i
}

// recordImportStarter records whether an administrator has started an import or its undo.
func (s *state) recordImportStarter(i *Import) {
	i.Whole = Can(s.actor(), ManageDesk, AccessObject{})
}

// mayImportInto reports whether an import may change conversations in a department.
func (s *state) mayImportInto(i *Import, d *Department) bool {
	return Can(i.startedBy(s.tx), ImportInto, d.importObject())
}

// checkImportTargets refuses departments into which the command's actor may not import.
func (s *state) checkImportTargets(all []FieldValue) error {
	for _, f := range all {
		if f.Value == "" {
			continue
		}

		d := get[Department](s, departmentKey(f.Value))
		if d == nil {
			return refuseField(NotFound, FieldDepartment)
		}
		if !Can(s.actor(), ImportInto, d.importObject()) {
			return refuseField(NotAllowed, FieldDepartment)
		}
	}
	return nil
}

// ImportTargets lists the departments into which an import can go: those allowed to the actor or,
// for a node, to the person who started the import.
func (r Reader) ImportTargets(i *Import) []DepartmentView {
	if !r.require(ImportRecords) {
		return nil
	}

	who := *r.who
	if who.Kind == NodeKind {
		who = i.startedBy(r.src)
	}

	return slices.DeleteFunc(r.DepartmentNames(), func(v DepartmentView) bool {
		d := load[Department](r.src, departmentKey(v.ID))
		return d == nil || !Can(who, ImportInto, d.importObject())
	})
}
