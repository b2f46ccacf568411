// SPDX-License-Identifier: Apache-2.0

package desk

// checkDraftVersion returns Conflict (Field "draft") if a message comes from a version of a draft that
// has since been changed, sent or discarded. Version 0 means that it comes from no draft.
func checkDraftVersion(version, current uint64) error {
	if version != 0 && version != current {
		return refuseField(Conflict, FieldDraft)
	}
	return nil
}

// mayExtendDraft reports whether a page may add to a draft without naming its current version. A page
// that is unloading may save again before it learns the version of its previous save. Any other page
// would bring back what has been removed.
func mayExtendDraft(version, page, savedBy uint64) bool {
	unversioned := version == 0 && page == 0
	return unversioned || (page != 0 && page == savedBy)
}
