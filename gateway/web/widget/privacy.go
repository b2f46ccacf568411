// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"net/http"
	"slices"
	"strings"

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

	searchDays, err := desk.Get(r.Context(), s.store, desk.Actor{}, func(rd desk.Reader) int {
		return rd.FAQMissDays(selected.ID)
	})
	if err != nil {
		return err
	}

	questionDays, err := desk.Get(r.Context(), s.store, desk.Actor{}, func(rd desk.Reader) int {
		return questionTextDays(rd, departments)
	})
	if err != nil {
		return err
	}

	p := ui.PrivacyPage{Frame: frame, Ask: all.askPath(requested)}
	texts := frame.T
	days := texts.Count("days", "n", selected.Days)
	for _, kind := range patronDataKinds() {
		text := texts.Fill("kept."+kind, "days", days)
		if kind == desk.KeptChats && selected.NoStore {
			text = texts.Fill("kept.none", "department", selected.Name)
		}
		if kind == desk.KeptMail && selected.CloseAfter != 0 {
			text += " " + texts.Fill("kept.closing", "days", texts.Count("days", "n", selected.CloseAfter))
		}
		if kind == desk.KeptSearches {
			text = texts.Fill("kept.searches", "days", texts.Count("days", "n", searchDays))
		}
		if kind == desk.KeptQuestions {
			if questionDays == 0 {
				continue
			}
			text = texts.Fill("kept.questions", "days", texts.Count("days", "n", questionDays))
		}

		p.Kept = append(p.Kept, text)
		if kind == desk.KeptMail && slices.ContainsFunc(all, func(v departmentView) bool { return v.SMS != "" }) {
			p.Kept = append(p.Kept, texts.Fill("kept.sms"))
		}
	}

	names, err := desk.Get(r.Context(), s.store, desk.Actor{}, func(rd desk.Reader) string {
		return describeNameMasking(rd, texts)
	})
	if err != nil {
		return err
	}
	p.Kept = append(p.Kept, names, texts.Fill("kept.rest"))

	partners, err := s.partners(r.Context(), selected.ID)
	if err != nil {
		return err
	}
	if partners != "" {
		p.Kept = append(p.Kept, texts.Fill("kept.partners", "libraries", partners))
	}

	p.Kept = append(p.Kept, texts.Fill("kept.else")+" "+texts.Fill("kept.invite"))
	for _, d := range departments {
		switch {
		case d.ID == selected.ID:
		case d.NoStore && !selected.NoStore:
			p.Others = append(p.Others, texts.Fill("kept.none", "department", d.Name))
		case !d.NoStore && (d.Days != selected.Days || selected.NoStore):
			period := texts.Count("days", "n", d.Days)
			p.Others = append(p.Others, texts.Fill("kept.of", "department", d.Name, "days", period))
		}
	}

	return s.writePage(w, http.StatusOK, "privacy", p)
}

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
