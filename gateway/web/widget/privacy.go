// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"math"
	"net/http"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/ui"
)

// privacyPage handles GET /privacy: what the desk keeps about patrons, for how long, and who can
// read it.
func (s *Service) privacyPage(w http.ResponseWriter, r *http.Request) error {
	requested := r.URL.Query().Get("department")
	departments, err := desk.Get(r.Context(), s.store, desk.Actor{}, desk.Reader.DepartmentRetentions)
	if err != nil {
		return err
	}

	selected := desk.DepartmentRetention{Days: desk.DefaultRetentionDays}
	for _, d := range departments {
		if d.ID == requested || (selected.ID == "" && d.Default) {
			selected = d
		}
	}

	all, err := s.departmentViews(r.Context())
	if err != nil {
		return err
	}

	frame, err := s.helpFrame(r, all.byID(selected.ID))
	if err != nil {
		return err
	}

	p := ui.PrivacyPage{Frame: frame, Ask: all.askPath(requested)}
	texts := frame.T
	hasSMS := slices.ContainsFunc(all, func(v departmentView) bool { return v.SMS != "" })
	err = s.store.View(r.Context(), desk.Actor{}, func(rd desk.Reader) error {
		var library *desk.Library // nil on the page for the whole desk
		if requested != "" && requested == selected.ID {
			library = rd.LibraryOf(requested)
		}
		if library == nil { // the frame is that of the default department, which may belong to a library
			p.Brand.Privacy = rd.Setting(desk.PrivacySetting)
		}

		policy := retentionPolicy{rd, texts, selected}
		p.Kept = policy.conversations(hasSMS)
		p.Others = policy.differences(library, departments)
		p.Sections = []ui.PrivacySection{
			{Heading: texts.Fill("kept.heading.optout"), Items: policy.optOut()},
			{Heading: texts.Fill("kept.heading.readers"), Items: policy.readers()},
			{Heading: texts.Fill("kept.heading.other"), Items: policy.otherData(library, departments)},
		}
		return nil
	})
	if err != nil {
		return err
	}

	return s.writePage(w, http.StatusOK, "privacy", p)
}

// optOutHints tells a patron who asks not to keep a chat how long their question is kept if the chat is
// answered by email, and if they send an email instead of chatting.
func (s *Service) optOutHints(ctx context.Context, department string, texts ui.Texts) (chat, mail string, err error) {
	err = s.store.View(ctx, desk.Actor{}, func(rd desk.Reader) error {
		d, err := rd.Department(department)
		if err != nil {
			return desk.IgnoreHidden(err)
		}

		days := int(d.RetentionPeriod() / (24 * time.Hour))
		policy := retentionPolicy{rd, texts, desk.DepartmentRetention{Days: days}}
		chat = policy.optOutMail()
		mail = texts.Fill("kept.optout.mail", "period", policy.textPeriod())
		return nil
	})
	return chat, mail, err
}

// retentionPolicy describes a department's retention periods in a patron's language.
type retentionPolicy struct {
	rd         desk.Reader
	texts      ui.Texts
	department desk.DepartmentRetention
}

// conversations describes chats and tickets, starting with the longest period.
func (p retentionPolicy) conversations(hasSMS bool) []string {
	names := describeNameMasking(p.rd, p.texts) + " " + p.fill("kept.rest")
	out := []string{p.fill("kept.chats"), names}
	if p.department.NoStore {
		out = []string{p.fill("kept.mail.only"), p.noChats(), names}
	}

	if p.department.CloseAfter != 0 {
		out = append(out, p.texts.Fill("kept.closing", "days", p.days(p.department.CloseAfter)))
	}
	if hasSMS {
		out = append(out, p.fill("kept.sms"))
	}
	return out
}

// differences describes the departments in which a transferred chat would get another period. A
// library's chats stay in its own departments, whoever answers them.
func (p retentionPolicy) differences(library *desk.Library, departments []desk.DepartmentRetention) (out []string) {
	for _, d := range departments {
		other := retentionPolicy{p.rd, p.texts, d}
		switch {
		case library != nil && !slices.Contains(library.Departments, d.ID):
		case d.NoStore && !p.department.NoStore:
			out = append(out, other.noChats())
		case !d.NoStore && (d.Days != p.department.Days || p.department.NoStore):
			out = append(out, other.fill("kept.of"))
		}
	}
	return out
}

func (p retentionPolicy) noChats() string {
	return p.fill("kept.none") + " " + p.fill("kept.unanswered")
}

// readers says who can read the department's conversations.
func (p retentionPolicy) readers() []string {
	out := []string{p.fill("kept.readers")}
	readers, partners := p.rd.AnsweringLibraries(p.department.ID)
	if len(readers) > 0 {
		out = append(out, p.texts.Fill("kept.shared", "libraries", strings.Join(readers, ", ")))
	}
	if len(partners) > 0 {
		out = append(out, p.texts.Fill("kept.partners", "libraries", strings.Join(partners, ", ")))
	}
	return out
}

// otherData describes the exceptions to all periods, and the remaining kinds of patron data.
func (p retentionPolicy) otherData(library *desk.Library, departments []desk.DepartmentRetention) []string {
	out := []string{p.fill("kept.longer")}
	for _, kind := range patronDataKinds() {
		switch kind {
		case desk.RetainedChats, desk.RetainedMail, desk.RetainedFiles: // see conversations
		case desk.RetainedSearches:
			out = append(out, p.texts.Fill("kept.searches", "days", p.days(p.rd.FAQMissDays(p.department.ID))))
		case desk.RetainedQuestions:
			if days := p.questionTextDays(library, departments); days > 0 {
				out = append(out, p.texts.Fill("kept.questions", "days", p.days(days)))
			}
		default:
			out = append(out, p.fill("kept."+kind))
		}
	}
	return append(out, p.fill("kept.else")+" "+p.fill("kept.invite"))
}

func (p retentionPolicy) optOut() []string {
	return []string{
		p.fill("kept.optout") + " " + p.fill("kept.unanswered"),
		p.optOutMail() + " " + p.fill("kept.optout.later"),
	}
}

func (p retentionPolicy) optOutMail() string {
	return p.texts.Fill("kept.optout.mail", "period", p.days(p.department.Days))
}

// fill returns a text with the department's name and periods.
func (p retentionPolicy) fill(key string) string {
	minutes := int(math.Ceil(p.rd.Timeout(desk.TimeoutResumable).Minutes()))
	return p.texts.Fill(
		key,
		"department", p.department.Name,
		"days", p.days(p.department.Days),
		"period", p.textPeriod(),
		"minutes", p.texts.Count("kept.minutes", "n", minutes),
	)
}

// textPeriod returns how long the text of a conversation is kept. It never expires before the names do.
func (p retentionPolicy) textPeriod() string {
	years := p.rd.TextRetentionYears()
	if p.department.Days > years*365 {
		return p.days(p.department.Days)
	}
	return p.texts.Count("kept.years", "n", years)
}

func (p retentionPolicy) days(n int) string { return p.texts.Count("days", "n", n) }

// questionTextDays returns the longest period for which a department keeps the text of recorded
// questions, or 0 if none does. A patron at a service desk cannot tell which department it belongs to.
// Other libraries' departments do not count.
func (p retentionPolicy) questionTextDays(own *desk.Library, departments []desk.DepartmentRetention) (days int) {
	for _, d := range departments {
		library := p.rd.LibraryOf(d.ID)
		foreign := own != nil && library != nil && library.ID != own.ID
		if !foreign && p.rd.StoresQuestionText(d.ID) {
			days = max(days, d.Days)
		}
	}
	return days
}

// describeNameMasking says what happens to a patron's name in the text of messages.
func describeNameMasking(rd desk.Reader, texts ui.Texts) string {
	if rd.AlwaysMaskedNames() {
		return texts.Fill("kept.name")
	}
	return texts.Fill("kept.name") + " " + texts.Fill("kept.name.older")
}

// patronDataKinds lists the distinct kinds of patron data that the desk stores.
func patronDataKinds() (out []string) {
	for _, t := range desk.RetentionRules() {
		if t.Patrons != "" && !slices.Contains(out, t.Patrons) {
			out = append(out, t.Patrons)
		}
	}
	return out
}
