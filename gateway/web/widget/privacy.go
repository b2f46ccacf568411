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

// privacyPage handles GET /privacy: what the desk keeps about patrons and for how long, derived
// from its record types.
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

	partners, err := s.partners(r.Context(), selected.ID)
	if err != nil {
		return err
	}

	p := ui.PrivacyPage{Frame: frame, Ask: all.askPath(requested)}
	texts := frame.T
	hasSMS := slices.ContainsFunc(all, func(v departmentView) bool { return v.SMS != "" })
	err = s.store.View(r.Context(), desk.Actor{}, func(rd desk.Reader) error {
		policy := retentionPolicy{rd, texts, selected}
		p.Kept = policy.paragraphs(questionTextDays(rd, departments), hasSMS)
		p.Others = policy.differences(departments)
		return nil
	})
	if err != nil {
		return err
	}

	if partners != "" {
		p.Kept = append(p.Kept, texts.Fill("kept.partners", "libraries", partners))
	}
	p.Kept = append(p.Kept, texts.Fill("kept.else")+" "+texts.Fill("kept.invite"))
	return s.writePage(w, http.StatusOK, "privacy", p)
}

// optOutHint returns the hint beside the email fields of a chat that its patron asks not to keep.
func (s *Service) optOutHint(ctx context.Context, department string, texts ui.Texts) (string, error) {
	return desk.Read(ctx, s.store, desk.Actor{}, func(rd desk.Reader) (string, error) {
		d, err := rd.Department(department)
		if err != nil {
			return "", desk.IgnoreHidden(err)
		}

		days := int(d.RetentionPeriod() / (24 * time.Hour))
		return retentionPolicy{rd, texts, desk.DepartmentRetention{Days: days}}.optOutMail(), nil
	})
}

// retentionPolicy describes a department's retention periods in a patron's language.
type retentionPolicy struct {
	rd         desk.Reader
	texts      ui.Texts
	department desk.DepartmentRetention
}

// paragraphs describes each kind of patron data.
func (p retentionPolicy) paragraphs(questionDays int, hasSMS bool) (out []string) {
	for _, kind := range patronDataKinds() {
		switch kind {
		case desk.KeptChats:
			out = append(out, p.chats())
		case desk.KeptMail:
			out = append(out, p.mail())
			if hasSMS {
				out = append(out, p.fill("kept.sms"))
			}
			out = append(out, p.optOut(), p.fill("kept.longer"))
		case desk.KeptSearches:
			out = append(out, p.texts.Fill("kept.searches", "days", p.days(p.rd.FAQMissDays(p.department.ID))))
		case desk.KeptQuestions:
			if questionDays > 0 {
				out = append(out, p.texts.Fill("kept.questions", "days", p.days(questionDays)))
			}
		default:
			out = append(out, p.fill("kept."+kind))
		}
	}
	return append(out, describeNameMasking(p.rd, p.texts), p.fill("kept.rest"))
}

// differences describes the departments that keep chats for another period.
func (p retentionPolicy) differences(departments []desk.DepartmentRetention) (out []string) {
	for _, d := range departments {
		other := retentionPolicy{p.rd, p.texts, d}
		switch {
		case d.NoStore && !p.department.NoStore:
			out = append(out, other.chats())
		case !d.NoStore && (d.Days != p.department.Days || p.department.NoStore):
			out = append(out, other.fill("kept.of"))
		}
	}
	return out
}

func (p retentionPolicy) chats() string {
	if p.department.NoStore {
		return p.fill("kept.none") + " " + p.fill("kept.unanswered")
	}
	return p.fill("kept.chats")
}

func (p retentionPolicy) mail() string {
	text := p.fill("kept.mail")
	if p.department.NoStore {
		text = p.fill("kept.mail.only")
	}
	if p.department.CloseAfter != 0 {
		text += " " + p.texts.Fill("kept.closing", "days", p.days(p.department.CloseAfter))
	}
	return text
}

func (p retentionPolicy) optOut() string {
	text := p.fill("kept.optout")
	if !p.department.NoStore { // otherwise chats has said it
		text += " " + p.fill("kept.unanswered")
	}
	return text + " " + p.optOutMail() + " " + p.fill("kept.optout.merged")
}

func (p retentionPolicy) optOutMail() string {
	period := p.textPeriod()
	if p.rd.DeletesOptedOutText() {
		period = p.days(p.department.Days)
	}
	return p.texts.Fill("kept.optout.mail", "period", period)
}

// fill returns a text with the department's name and periods.
func (p retentionPolicy) fill(key string) string {
	minutes := int(math.Ceil(p.rd.Clock(desk.ClockResumable).Minutes()))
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
	years := p.rd.TextYears()
	if p.department.Days > years*365 {
		return p.days(p.department.Days)
	}
	return p.texts.Count("kept.years", "n", years)
}

func (p retentionPolicy) days(n int) string { return p.texts.Count("days", "n", n) }

// questionTextDays returns the longest period for which a department keeps the text of recorded
// questions, or 0 if none does. A patron at a service desk cannot tell which department it belongs to.
func questionTextDays(rd desk.Reader, departments []desk.DepartmentRetention) (days int) {
	for _, d := range departments {
		if rd.StoresQuestionText(d.ID) {
			days = max(days, d.Days)
		}
	}
	return days
}

// describeNameMasking says what happens to a patron's name in the text of messages.
func describeNameMasking(rd desk.Reader, texts ui.Texts) string {
	switch {
	case rd.AlwaysMaskedNames():
		return texts.Fill("kept.name")
	case rd.MasksNames():
		return texts.Fill("kept.name") + " " + texts.Fill("kept.name.older")
	}
	return texts.Fill("kept.name.stays")
}

// partners names the other libraries whose staff may answer the chats of a department, "" if there
// are none.
func (s *Service) partners(ctx context.Context, department string) (string, error) {
	return desk.Get(ctx, s.store, desk.Actor{}, func(rd desk.Reader) string {
		var names []string
		for _, l := range rd.Border(department).Partners {
			names = append(names, l.Name)
		}
		return strings.Join(names, ", ")
	})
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
