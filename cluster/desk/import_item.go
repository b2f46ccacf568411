// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"crypto/sha256"
	"slices"
)

// importItem is the undo record for a staff account or saved reply that an import added or changed.
type importItem struct {
	Import  string
	Kind    ImportKind // ImportedStaff or ImportedSavedReplies
	Owner   string     `departure:"history"` // owner of the reply; "" = shared
	Name    string     `departure:"history"` // account of the person, or name of the reply
	Was     string     // text of the reply before; "" = it didn't exist
	Left    []byte     // SHA-256 of the record after the import
	By      string     `departure:"history"`
	At      Time
	Expires Time
}

func (i *importItem) table() Table { return "import-item" }
func (i *importItem) key() key {
	return importItemPrefix(i.Import).word(string(i.Kind)).word(i.Owner).word(i.Name)
}
func (i *importItem) entries() []IndexEntry { return expiry(i.Expires) }
func importItemPrefix(id string) key        { return key("").word(id) }

// recordHash returns the hash of a record.
func recordHash(r record) []byte {
	sum := sha256.Sum256(encode(nil, r))
	return sum[:]
}

// saveImportItem stores the undo record for r. If the import writes r twice, the state before the
// first write is kept.
func (s *state) saveImportItem(i *importItem, r record) {
	if first := get[importItem](s, i.key()); first != nil {
		i.Was = first.Was
	}
	i.Left = recordHash(r)
	i.By = s.staffActor()
	i.At = s.now
	i.Expires = s.now.Add(importUndo)
	put(s, i)
}

// ImportStaff adds a member of staff like SetStaff, but so that the whole import can be undone.
type ImportStaff struct {
	Import string // id of the import; ids sort by time
	Staff  Staff
}

func (x *ImportStaff) apply(s *state) (Result, error) {
	if !isPlainText(x.Import, 64) {
		return Result{}, refuseField(Invalid, FieldImport)
	}

	i := &importItem{Import: x.Import, Kind: ImportedStaff, Name: x.Staff.Account}
	existing := get[importItem](s, i.key())
	if existing != nil && string(existing.Left) == string(recordHash(&x.Staff)) {
		return Result{}, s.authorize(i.action(s.tx))
	}

	result, err := (&SetStaff{Staff: x.Staff, New: true}).apply(s)
	if err == nil {
		s.saveImportItem(i, &x.Staff)
	}
	return result, err
}

// ImportSavedReply creates or changes a saved reply like SetSavedReply, but so that the whole import can
// be undone.
type ImportSavedReply struct {
	Import     string // id of the import; ids sort by time
	SavedReply SavedReply
}

func (x *ImportSavedReply) apply(s *state) (Result, error) {
	if !isPlainText(x.Import, 64) {
		return Result{}, refuseField(Invalid, FieldImport)
	}

	savedReply := x.SavedReply
	savedReply.Owner = s.savedReplyOwner(savedReply.Owner)
	i := &importItem{Import: x.Import, Kind: ImportedSavedReplies, Owner: savedReply.Owner, Name: savedReply.Name}
	if old := get[SavedReply](s, savedReply.key()); old != nil {
		i.Was = old.Text

		// Import files have no columns for these.
		savedReply.Holding = savedReply.Holding || old.Holding
		savedReply.Tags = old.Tags
		savedReply.Status = old.Status
	}

	result, err := (&SetSavedReply{SavedReply: savedReply}).apply(s)
	if err != nil {
		return result, err
	}
	if !savedReply.personal() && scanFirst[importItem](s.tx, Range{Prefix: string(importItemPrefix(x.Import))}) == nil {
		s.auditChange(auditReplies)
	}

	s.saveImportItem(i, get[SavedReply](s, savedReply.key()))
	return result, nil
}

// auditReplies is the AuditEntry.Of for shared saved replies. Each import is logged once.
const auditReplies = "canned replies"

// UndoImportItems undoes one batch of an import of staff or saved replies. The result's Value is
// "more" if others remain. Items changed or used since the import are skipped.
type UndoImportItems struct{ Import string }

func (x *UndoImportItems) apply(s *state) (Result, error) {
	all := find[importItem](s, Range{Prefix: string(importItemPrefix(x.Import)), Limit: undoBatchSize})
	if len(all) == 0 {
		return Result{}, refuseField(NotFound, FieldImport)
	}

	for _, i := range all {
		if err := s.authorize(i.action(s.tx)); err != nil {
			return Result{}, err
		}
		if !s.actor().ownsImport(i.By) {
			return Result{}, refuseField(NotFound, FieldImport)
		}
	}

	var result Result
	var named []string
	if all[0].Kind == ImportedStaff {
		named = s.referencedStaff()
	}

	for _, i := range all {
		remove(s, i)
		if i.Kind == ImportedStaff {
			result = result.and(s.removeImportedStaff(i, named))
		} else {
			result = result.and(s.undoImportedReply(i))
		}
	}

	result.Value = ""
	if scanFirst[importItem](s.tx, Range{Prefix: string(importItemPrefix(x.Import))}) != nil {
		result.Value = ResultMore
	} else if last := all[len(all)-1]; last.Kind == ImportedSavedReplies && !(&SavedReply{Owner: last.Owner}).personal() {
		s.auditChange(auditReplies)
	}
	return result, nil
}

// action returns the permission needed to undo the item.
func (i *importItem) action(src ReadTx) (Action, AccessObject) {
	if i.Kind == ImportedStaff {
		return ManageStaff, AccessObject{}
	}
	return WriteSavedReplies, savedReplyObject(src, i.Owner)
}

func (s *state) undoImportedReply(i *importItem) Result {
	savedReply := get[SavedReply](s, (&SavedReply{Owner: i.Owner, Name: i.Name}).key())
	if savedReply == nil || string(recordHash(savedReply)) != string(i.Left) {
		return Result{}
	}
	savedReply.Text = i.Was
	putOrRemove(s, savedReply, i.Was != "")
	return s.savedReplyChanged(savedReply)
}

// removeImportedStaff removes a member of staff whose record hasn't changed, who has never signed
// in, and to whom nothing refers.
func (s *state) removeImportedStaff(i *importItem, named []string) Result {
	p := get[Staff](s, staffKey(i.Name))
	if p == nil || string(recordHash(p)) != string(i.Left) {
		return Result{}
	}
	if slices.Contains(named, p.Account) || s.hasUsedAccount(p.Account) {
		return Result{}
	}

	result := s.disableStaff(p)
	s.dropLinks(p.Account)
	remove(s, p)
	return result
}

// hasUsedAccount reports whether an account has, or had, a way to sign in, or owns anything.
func (s *state) hasUsedAccount(account string) bool {
	return hasUsedAccount(s.tx, account)
}

func hasUsedAccount(src ReadTx, account string) bool {
	own := staffKey(account)
	keyed := Range{Prefix: string(own)}
	indexed := Range{Index: byAccount, Prefix: string(own)}
	return load[WebPassword](src, own) != nil || load[Duty](src, own) != nil || load[StaffAddress](src, own) != nil ||
		scanFirst[Device](src, keyed) != nil || scanFirst[SavedReply](src, keyed) != nil ||
		scanFirst[Identity](src, indexed) != nil || len(sessionsOf(src, account)) > 0
}

// referencedStaff returns the accounts that have shifts, are a department's fallbacks, or are contacts
// for urgent chats.
func (s *state) referencedStaff() []string {
	named := urgentContacts(s.tx)
	for _, r := range find[Rota](s, Range{}) {
		for i := range r.Shifts {
			named = append(named, r.Shifts[i].Staff)
		}
	}

	for _, d := range find[Department](s, Range{}) {
		named = append(named, d.Fallbacks...)
	}
	return unique(named)
}

// ItemImport is an import of FAQs, people or saved replies that can still be undone.
type ItemImport struct {
	Import string
	By     string
	At     Time     // when the first item was imported
	Until  Time     // deadline for undoing it
	Names  []string // slugs of the FAQs, accounts of the people, or names of the replies
}

// importedItems lists the imported items of a kind that the actor may change.
func (r Reader) importedItems(kind ImportKind) (out []*importItem) {
	if kind != ImportedFAQs {
		return slices.DeleteFunc(scan[importItem](r.src, Range{}), func(i *importItem) bool {
			return i.Kind != kind || r.authorize(i.action(r.src)) != nil
		})
	}

	for _, b := range scanAuthorized[faqBefore](r, WriteFAQ, Range{}) {
		out = append(out, &importItem{Import: b.Import, Name: b.Slug, By: b.By, At: b.Left, Expires: b.Expires})
	}
	return out
}

// ItemImports lists the imports of FAQs, people or replies that the actor can still undo, newest first.
func (r Reader) ItemImports(kind ImportKind) []ItemImport {
	var out []ItemImport
	for _, i := range r.importedItems(kind) {
		if !r.who.ownsImport(i.By) {
			continue
		}
		if len(out) == 0 || out[len(out)-1].Import != i.Import {
			out = append(out, ItemImport{Import: i.Import, By: i.By, At: i.At, Until: i.Expires})
		}

		x := &out[len(out)-1]
		x.Names = append(x.Names, i.Name)
		x.At = min(x.At, i.At)
		x.Until = min(x.Until, i.Expires)
	}

	slices.Reverse(out)
	return out
}
