// SPDX-License-Identifier: Apache-2.0

package statistics

import (
	"net/http"
	"path"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/export"
	"refdesk/gateway/web/staff/session"
)

// ChatsFile handles GET /chats.csv and /chats.json: the chats of a period with their messages.
func (p *Pages) ChatsFile(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.sendConversations(w, r, who, export.Chats)
}

// TicketsFile handles GET /tickets.csv and /tickets.json: the tickets of a period with their messages.
func (p *Pages) TicketsFile(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.sendConversations(w, r, who, export.Tickets)
}

func (p *Pages) sendConversations(
	w http.ResponseWriter, r *http.Request, who *session.Identity, kind export.Kind,
) error {
	wanted, filter, err := p.parseRecordsQuery(r, who.Actor)
	if err != nil {
		return err
	}

	p.RecordExport(r.Context(), who, kind.Name)
	var out export.Writer
	name := kind.Name + "-" + wanted.From + "-" + wanted.To
	if path.Ext(r.URL.Path) == ".json" {
		session.SetDownloadHeaders(w, name+".json", "application/json")
		out = export.NewJSON(w)
	} else {
		session.SetDownloadHeaders(w, name+".csv", session.CSVType)
		out = export.NewCSV(w, filter.Zone)
	}

	controller := http.NewResponseController(w)
	err = kind.Each(r.Context(), p.Store, who.Actor, filter, func(c *export.Conversation) error {
		_ = controller.SetWriteDeadline(time.Now().Add(session.ExportWriteTimeout)) // unsupported by test recorders
		return out.Write(c)
	})
	if err == nil {
		err = out.End()
	}
	if err != nil {
		p.AbortExport(r, who, kind.Name, err)
	}

	return nil
}

// LibraryFile handles GET /libraries/{id}/export.zip.
func (p *Pages) LibraryFile(w http.ResponseWriter, r *http.Request, who *session.Identity, l *desk.Library) error {
	p.RecordExport(r.Context(), who, "library")
	session.SetDownloadHeaders(w, l.ID+".zip", "application/zip")
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(time.Hour)) // unsupported by test recorders
	if _, err := (export.Exporter{Store: p.Store, Files: p.deps.Files}).WriteLibrary(r.Context(), who.Actor, l.ID, w); err != nil {
		p.AbortExport(r, who, "library", err)
	}
	return nil
}

// QuestionsFile handles GET /record/export.csv: the recorded questions of a period, with their text
// if text=1.
func (p *Pages) QuestionsFile(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	query, filter, err := p.parseRecordsQuery(r, who.Actor)
	if err != nil {
		return err
	}

	withText := r.URL.Query().Get("text") == "1"
	what := "questions"
	if withText {
		what = "questions with text"
	}

	p.RecordExport(r.Context(), who, what)
	session.SetDownloadHeaders(w, "questions-"+query.From+"-"+query.To+".csv", session.CSVType)
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(time.Hour)) // unsupported by test recorders

	include := func(department string) bool { return filter.Department == "" || department == filter.Department }
	if err := (export.Exporter{Store: p.Store}).WriteQuestions(r.Context(), who.Actor, filter, include, withText, w); err != nil {
		p.AbortExport(r, who, "questions", err)
	}
	return nil
}
