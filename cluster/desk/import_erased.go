// SPDX-License-Identifier: Apache-2.0

package desk

// An erased chat or ticket keeps its importOrigin, so that importing its row again does not bring it
// back, even if the row has changed.

// erasedImport returns the number of an erased conversation of c's library that has c's start time and
// one of its refs, or 0.
func erasedImport(src Source, kind ImportKind, c *Conversation) uint64 {
	for _, o := range sharingRef[importOrigin](src, c.Refs, c.Opened) {
		if o.matches(kind, c) && o.inLibraryOf(src, c.Department) && isErased(src, o.Number) {
			return o.Number
		}
	}
	return 0
}

// ErasedImport returns the number under which a conversation was imported and then erased, or 0. It
// requires the permission to import into c's department, and covers that department's whole library.
func (r Reader) ErasedImport(kind ImportKind, c *Conversation) uint64 {
	if !mayJoinIn(r.src, *r.who, c.Department) {
		return 0
	}
	return erasedImport(r.src, kind, c)
}

// MayHaveErasedImports reports whether the desk has both imported and erased conversations.
func (r Reader) MayHaveErasedImports() bool {
	return r.require(ImportRecords) && scanFirst[Erasure](r.src, Range{}) != nil && scanFirst[importOrigin](r.src, Range{}) != nil
}
