// SPDX-License-Identifier: Apache-2.0

package savedreplies

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/safelink"
	"refdesk/gateway/console"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// readReplyForm parses the editor. Translations are in fields such as "text.es": an empty field
// deletes the translation, and a missing one leaves it unchanged.
func readReplyForm(r *http.Request) *savedReply {
	typed := &savedReply{
		Name:      strings.ToLower(strings.TrimPrefix(form.Field(r, "name"), "/")),
		Text:      replyText(r, "text"),
		Shared:    r.FormValue("shared") != "",
		Holding:   r.PostFormValue("holding") != "",
		MayChange: true,
	}

	for _, field := range slices.Sorted(maps.Keys(r.PostForm)) {
		if base, tag := console.SplitReplyName(field); base == "text" && len(typed.Translations) <= desk.MaxSavedReplies {
			typed.Translations = append(typed.Translations, replyTranslation{Tag: tag, Text: replyText(r, field)})
		}
	}
	return typed
}

// readTagsAndStatus sets the tags and status from the form. One without those fields keeps the stored values.
func (s *savedReply) readTagsAndStatus(rd desk.Reader, r *http.Request, stored *savedReply) {
	if !r.PostForm.Has("tags") {
		if stored != nil && stored.Shared == s.Shared {
			s.AddsTags = stored.AddsTags
			s.Status = stored.Status
		}
		return
	}

	var listed desk.Department // a tag on any department's list may contain a comma
	for _, name := range rd.DepartmentNames() {
		if d := session.OrNil(rd.Department(name.ID)); d != nil {
			listed.Tags = append(listed.Tags, d.Tags...)
		}
	}

	s.AddsTags = listed.SplitTags(form.Field(r, "tags"))
	s.Status = desk.TicketState(r.PostFormValue("status"))
}

func replyText(r *http.Request, field string) string {
	return safelink.Unwrap(form.Text(r.PostFormValue(field)))
}

// SetSavedReply handles POST /replies, which saves a reply and its translations.
func (p *Pages) SetSavedReply(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	typed := readReplyForm(r)
	all, err := desk.Read(r.Context(), p, who.Actor, func(rd desk.Reader) ([]*savedReply, error) {
		all, err := readSavedReplies(rd, who.Account)
		typed.readTagsAndStatus(rd, r, findReply(all, typed.Name))
		return all, err
	})
	if err != nil {
		return err
	}

	if r.PostFormValue("new") != "" && typed.conflictsWith(findReply(all, typed.Name)) {
		err = form.Invalid("A reply with this name already exists. Please choose another name.", "name").Err()
		return p.showSavedReplies(w, r, who, typed, err)
	}

	changes, err := typed.changes(all, session.SavedReplyOwner(r, who))
	if err == nil {
		err = p.submitReplyChanges(r, who, changes)
	}
	if session.Refusal(err, desk.Busy) != nil {
		err = tooManyReplies()
	}
	if err != nil {
		return p.showSavedReplies(w, r, who, typed, err)
	}
	return p.DoneWithWarnings(w, r, newSavedReplyData(r).Link(typed.Name), "“"+typed.Name+"” is saved.", typed.placeholderWarning())
}

// placeholderWarning returns the first console.PlaceholderWarning for any of the reply's texts.
func (s *savedReply) placeholderWarning() string {
	warning := console.PlaceholderWarning(s.Text)
	for _, t := range s.Translations {
		warning = cmp.Or(warning, console.PlaceholderWarning(t.Text))
	}
	return warning
}

// conflictsWith reports whether creating s would overwrite or be hidden by another reply of the same
// name. A personal reply may override a shared one, and a form may be submitted twice.
func (s *savedReply) conflictsWith(other *savedReply) bool {
	if other == nil {
		return false
	}
	if other.Shared != s.Shared {
		return s.Shared
	}
	return other.Text != s.Text
}

func tooManyReplies() error {
	const text = "The limit is %d replies, including translations. Please delete some first."
	return form.Invalid(fmt.Sprintf(text, desk.MaxSavedReplies), "name").Err()
}

// replyChange is a command for the default text (tag "") or one translation.
type replyChange struct {
	tag     string
	command desk.Command
}

// changes validates the whole reply, so that an error in one language saves nothing, and returns
// the commands that store it. Deletions come first, to make room.
func (s *savedReply) changes(all []*savedReply, owner string) ([]replyChange, error) {
	stored := findReply(all, s.Name)
	if stored == nil || stored.Shared != s.Shared {
		stored = &savedReply{}
	}

	base := desk.SavedReply{Owner: owner, Name: s.Name, Text: s.Text, Holding: s.Holding, Tags: s.AddsTags, Status: s.Status}
	if err := validateReply(base, "text"); err != nil {
		return nil, err
	}

	out := []replyChange{{"", &desk.SetSavedReply{SavedReply: base}}}
	count := countReplyRecords(all, s.Shared) + form.BoolToInt(!stored.MayDelete)
	for _, t := range s.Translations {
		old := stored.translation(t.Tag)
		savedReply := desk.SavedReply{Owner: owner, Name: s.Name + "." + t.Tag, Text: t.Text}
		switch {
		case t.Text == old.Text:
		case t.Text != "":
			if err := validateReply(savedReply, "text."+t.Tag); err != nil {
				return nil, err
			}
			out = append(out, replyChange{t.Tag, &desk.SetSavedReply{SavedReply: savedReply}})
			count += form.BoolToInt(old.Text == "" || old.Locked)
		case old.Locked:
			return nil, form.Invalid("The "+t.Language()+" text belongs to the whole desk, so you can’t remove it.", "text."+t.Tag).Err()
		default:
			out = slices.Insert(out, 0, replyChange{t.Tag, &desk.DeleteSavedReply{Owner: owner, Name: savedReply.Name}})
			count--
		}
	}

	if count > desk.MaxSavedReplies {
		return nil, tooManyReplies()
	}
	return out, nil
}

// countReplyRecords counts the texts that count towards the user's limit of shared or personal ones.
func countReplyRecords(all []*savedReply, shared bool) (n int) {
	for _, reply := range all {
		if reply.Shared != shared {
			continue
		}
		n += form.BoolToInt(reply.MayDelete)
		for _, t := range reply.Translations {
			n += form.BoolToInt(!t.Locked)
		}
	}
	return n
}

// validateReply returns a validation error for the name, tags or status, or for the text in the given form field.
func validateReply(savedReply desk.SavedReply, field string) error {
	switch e := session.Refusal(savedReply.Validate(), desk.Invalid, desk.Conflict); {
	case e == nil:
		return nil
	case e.Field == desk.FieldTags:
		return form.Invalid(fmt.Sprintf("Please enter up to %d tags of up to 64 characters each.", desk.MaxTags), "tags").Err()
	case e.Code == desk.Conflict:
		return form.Invalid("A holding reply can only keep the ticket open.", "status").Err()
	case e.Field == desk.FieldState:
		return form.Invalid("Please choose a status from the list.", "status").Err()
	case e.Field != desk.FieldName:
		return form.Invalid("Please enter a reply of up to 4,000 characters, without control characters.", field).Err()
	case field != "text":
		return form.Invalid("The name is too long for a reply with translations.", "name").Err()
	}
	return form.Invalid("The name must be one word, using only a to z, digits, dots and dashes.", "name").Err()
}

// submitReplyChanges commits changes in order. Each language has its own idempotency key, so
// resubmitting the form after an outage completes the rest.
func (p *Pages) submitReplyChanges(r *http.Request, who *session.Identity, changes []replyChange) error {
	for _, change := range changes {
		key := r.PostFormValue("key")
		if key != "" {
			key += change.tag
		}

		_, err := p.Service.Manager(who.Actor, who.Key(key)).Submit(r.Context(), change.command)
		if _, deleting := change.command.(*desk.DeleteSavedReply); deleting {
			err = desk.IgnoreNotFound(err)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// DeleteSavedReply handles POST /replies/delete, which deletes a reply and its translations.
func (p *Pages) DeleteSavedReply(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	all, err := session.Read(p.Service, r, who, readSavedReplies, who.Account)
	if err != nil {
		return err
	}

	name := r.PostFormValue("name")
	owner := session.SavedReplyOwner(r, who)
	var changes []replyChange
	if reply := findReply(all, name); reply != nil && reply.MayDelete && reply.Shared == (owner == "") {
		for _, t := range reply.Translations {
			if !t.Locked {
				changes = append(changes, replyChange{t.Tag, &desk.DeleteSavedReply{Owner: owner, Name: name + "." + t.Tag}})
			}
		}
	}

	// The default text goes last, so that an outage leaves no translation without it.
	changes = append(changes, replyChange{"", &desk.DeleteSavedReply{Owner: owner, Name: name}})
	err = p.submitReplyChanges(r, who, changes)
	return p.FinishDelete(w, r, newSavedReplyData(r).Link(""), "“"+name+"” was removed.", err)
}
