// SPDX-License-Identifier: Apache-2.0

package savedreplies

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/cluster/lib/safelink"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/console"
	"refdesk/gateway/format/savedreplyfile"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// savedReply is a saved reply with its translations. The desk stores each as a desk.SavedReply.
type savedReply struct {
	Name, Text   string
	Shared       bool
	Holding      bool
	AddsTags     []string
	Status       desk.TicketState
	MayChange    bool
	MayDelete    bool // a library lead can override a desk-wide reply, but not delete it
	Translations []replyTranslation
}

type replyTranslation struct {
	Tag, Text string
	Locked    bool // the user may not delete it
}

// Language returns the English name of the translation's language.
func (t replyTranslation) Language() string {
	for _, l := range locale.All() {
		if strings.EqualFold(l.Tag, t.Tag) {
			return l.English
		}
	}
	return t.Tag
}

// readSavedReplies returns the user's saved replies, sorted by name. A translation whose owner
// differs from that of the default text is listed as a reply of its own.
func readSavedReplies(rd desk.Reader, account string) (out []*savedReply, err error) {
	all, err := rd.SavedReplies(account)
	shares := rd.SharesSavedReply("")
	byName := map[string]*savedReply{}
	for _, canned := range all {
		text := safelink.Unwrap(canned.Text)
		shared := canned.Owner == ""
		mayDelete := !shared || rd.SharesSavedReply(canned.Name)
		name, tag := console.SplitReplyName(canned.Name)
		if base := byName[name]; base != nil && base.Shared == shared {
			base.Translations = append(base.Translations, replyTranslation{Tag: tag, Text: text, Locked: !mayDelete})
			continue
		}

		byName[canned.Name] = &savedReply{
			Name:      canned.Name,
			Text:      text,
			Shared:    shared,
			Holding:   canned.Holding,
			AddsTags:  canned.Tags,
			Status:    canned.Status,
			MayChange: !shared || shares,
			MayDelete: mayDelete,
		}
		out = append(out, byName[canned.Name])
	}
	return out, err
}

// findReply returns the reply with the given name, or nil.
func findReply(all []*savedReply, name string) *savedReply {
	if i := slices.IndexFunc(all, func(s *savedReply) bool { return s.Name == name }); i >= 0 {
		return all[i]
	}
	return nil
}

// translation returns the translation for a language tag, or the zero value.
func (s *savedReply) translation(tag string) replyTranslation {
	if i := slices.IndexFunc(s.Translations, func(t replyTranslation) bool { return t.Tag == tag }); i >= 0 {
		return s.Translations[i]
	}
	return replyTranslation{}
}

// matches reports whether every word of query occurs in the reply's name or one of its texts.
func (s *savedReply) matches(query string) bool {
	texts := []string{s.Name, s.Text}
	for _, t := range s.Translations {
		texts = append(texts, t.Text)
	}

	all := textutil.Fold(strings.Join(texts, " "))
	missing := func(word string) bool { return !strings.Contains(all, word) }
	return !slices.ContainsFunc(strings.Fields(textutil.Fold(query)), missing)
}

// Tags returns the labels of the first three languages, and the number of others.
func (s *savedReply) Tags() (out []string) {
	for i, t := range s.Translations {
		if i == 3 {
			return append(out, "+"+wording.Number(len(s.Translations)-i))
		}
		out = append(out, strings.ToUpper(t.Tag))
	}
	return out
}

// TagsText returns AddsTags as they are typed.
func (s *savedReply) TagsText() string { return strings.Join(s.AddsTags, ", ") }

// replyFragment is plain text and the placeholder that follows it, if any.
type replyFragment struct{ Text, Placeholder string }

// Preview returns the start of the default text, split at its placeholders.
func (s *savedReply) Preview() (out []replyFragment) {
	text := wording.Truncate(wording.OneLine(s.Text), 200)
	end := 0
	for _, span := range console.PlaceholderSpans(text) {
		out = append(out, replyFragment{text[end:span[0]], text[span[0]:span[1]]})
		end = span[1]
	}
	return append(out, replyFragment{Text: text[end:]})
}

// Languages returns the translations, followed by an empty one for each language that can be added.
func (s *savedReply) Languages() []replyTranslation {
	out := slices.Clone(s.Translations)
	for _, l := range locale.All() {
		if tag := strings.ToLower(l.Tag); s.MayChange && s.translation(tag).Tag == "" {
			out = append(out, replyTranslation{Tag: tag})
		}
	}
	return out
}

type savedReplyData struct {
	form.ValidationError
	View, Query, Page     string // the state of the list, which links preserve
	All, Shared, Personal int    // how many replies match Query
	Replies               []*savedReply
	Paging                session.Paging

	Form   *savedReply
	Edit   bool // Form is an existing reply
	Opened bool // the user asked for Form, so phones show it instead of the list
	Shares bool // the user may edit shared replies
}

func newSavedReplyData(r *http.Request) *savedReplyData {
	data := &savedReplyData{Query: wording.Truncate(r.FormValue("q"), 200), Page: r.FormValue("page")}
	if view := r.FormValue("view"); view == "shared" || view == "personal" {
		data.View = view
	}
	return data
}

// Link returns the URL of the current list with the named reply open, or with none for "".
func (data *savedReplyData) Link(name string) string {
	query := url.Values{}
	for key, value := range map[string]string{"view": data.View, "q": data.Query, "page": data.Page, "edit": name} {
		if value != "" {
			query.Set(key, value)
		}
	}
	return strings.TrimSuffix("/replies?"+query.Encode(), "?")
}

// SavedRepliesPage handles GET /replies. ?edit=NAME opens a reply, ?new=1 an empty form, and ?view= and
// ?q= filter the list.
func (p *Pages) SavedRepliesPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showSavedReplies(w, r, who, nil, nil)
}

// showSavedReplies renders the page. typed is the form that formErr rejected, or nil.
func (p *Pages) showSavedReplies(
	w http.ResponseWriter, r *http.Request, who *session.Identity, typed *savedReply, formErr error,
) error {
	data := newSavedReplyData(r)
	page := session.Page{Title: "Saved replies", Section: "/replies", Scripts: []string{"replies.js"}, Data: data, Err: formErr}
	return p.Show(w, r, who, "replies", page, func(rd desk.Reader) error {
		data.Shares = rd.SharesSavedReply("")
		all, err := readSavedReplies(rd, who.Account)
		data.filter(all)
		data.Replies, data.Paging = session.Paginate(r, "/replies", "page", data.Replies, session.PageSize)

		isNew := r.FormValue("new") != ""
		name := r.FormValue("edit")
		base, _ := console.SplitReplyName(name)
		data.Form = cmp.Or(typed, findReply(all, name), findReply(all, base))
		data.Opened = isNew || data.Form != nil
		if !data.Opened && len(data.Replies) > 0 {
			data.Form = data.Replies[0]
		}

		data.Form = cmp.Or(data.Form, &savedReply{MayChange: true})
		data.Edit = !isNew && findReply(all, data.Form.Name) != nil
		return err
	})
}

// filter counts the replies that match the search, and lists those in the selected view.
func (data *savedReplyData) filter(all []*savedReply) {
	for _, reply := range all {
		if !reply.matches(data.Query) {
			continue
		}

		data.All++
		data.Shared += form.BoolToInt(reply.Shared)
		if data.View == "" || reply.Shared == (data.View == "shared") {
			data.Replies = append(data.Replies, reply)
		}
	}
	data.Personal = data.All - data.Shared
}

// SavedRepliesFile handles GET /replies.csv, which exports the user's saved replies in the import format.
func (p *Pages) SavedRepliesFile(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	all, err := session.Read(p.Service, r, who, desk.Reader.SavedReplies, who.Account)
	if err != nil {
		return err
	}
	session.SetDownloadHeaders(w, "replies.csv", session.CSVType)
	return savedreplyfile.Write(w, all)
}
