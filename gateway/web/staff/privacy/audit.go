// SPDX-License-Identifier: Apache-2.0

package privacy

import (
	"cmp"
	"encoding/csv"
	"net/http"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

type auditData struct {
	session.Paging
	By, Of, From, To string
	What             []form.Choice
	Filtered         bool
	Rows             []auditRow
	Download         string // URL of the CSV export with the same filter
}

type auditRow struct {
	At             session.DisplayTime
	By, What, Link string
	Changes        []string
}

// auditFilter parses the filter in the request's query. Invalid dates are ignored.
func auditFilter(r *http.Request, zone *time.Location) (f desk.AuditFilter, data auditData) {
	q := r.URL.Query()
	day := func(name string, plus int) (desk.Time, string) {
		t, err := time.ParseInLocation(time.DateOnly, strings.TrimSpace(q.Get(name)), zone)
		if err != nil {
			return 0, ""
		}
		return desk.TimeOf(t.AddDate(0, 0, plus)), t.Format(time.DateOnly)
	}

	f.By = strings.ToLower(form.Line(q.Get("by")))
	f.What = q.Get("what")
	f.From, data.From = day("since", 0)
	f.To, data.To = day("to", 1)
	data.Of = strings.ToLower(strings.TrimPrefix(form.Line(q.Get("of")), "#"))

	if n, err := strconv.ParseUint(data.Of, 10, 53); err == nil {
		f.Ref = n
	} else {
		f.Owner = data.Of
	}

	data.By = f.By
	data.Filtered = f != desk.AuditFilter{}
	data.What = form.Choices(f.What,
		"", "All except sign-ins",
		"all", "Everything",
		desk.AuditChanged, "Permission and setting changes",
		desk.AuditRead, "Chats and tickets read by others",
		desk.AuditCreated, "Tickets created through the API",
		desk.AuditSearched, "Searches",
		desk.AuditExported, "Exports",
		desk.AuditAnswered, "Calls for help",
		desk.AuditRedacted, "Redactions",
		"erasure", "Erasures",
		desk.AuditSignIn, "Sign-ins",
		desk.AuditRefused, "Failed sign-ins",
	)

	switch f.What {
	case "":
		f.Except = desk.AuditSignIn
	case "all":
		f.What = ""
	}
	return f, data
}

// AuditPage handles GET /audit.
func (p *Pages) AuditPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	zone, err := p.ReadZone(r.Context(), "")
	if err != nil {
		return err
	}

	f, data := auditFilter(r, zone)
	data.Download = "/audit.csv?" + r.URL.RawQuery
	page := session.Page{Title: "Audit log", Section: "/audit", Data: &data}
	return p.Show(w, r, who, "audit", page, func(rd desk.Reader) error {
		found := rd.AuditLog(f, session.RequestedPage(r))
		data.Paging = session.NewPaging(r, "/audit", found, "Newer", "Older")
		for _, a := range found.Rows {
			data.Rows = append(data.Rows, p.auditRow(a, zone))
		}
		return nil
	})
}

func (p *Pages) auditRow(a *desk.AuditEntry, zone *time.Location) auditRow {
	row := auditRow{
		At:      p.MomentIn(zone, a.At),
		By:      cmp.Or(a.By, "The desk"),
		What:    auditText(a, zone),
		Link:    auditLink(a),
		Changes: describeFieldChanges(a, auditFieldLabels),
	}
	if a.What == desk.AuditFetched {
		row.By = "An integration"
	}
	return row
}

// auditLink returns the path of the page that an entry is about, or "".
func auditLink(a *desk.AuditEntry) string {
	_, account, hasOwner := strings.Cut(a.Of, " of ")
	kind, name, _ := strings.Cut(a.Of, " ")
	switch {
	case a.Of == desk.AuditChat:
		return "/chats/" + form.FormatNonZero(a.Ref)
	case a.Of == desk.AuditTicket, a.Of == "library of ticket":
		return "/tickets/" + form.FormatNonZero(a.Ref)
	case strings.HasPrefix(a.What, "erasure"):
		return "/erase/" + form.FormatNonZero(a.Ref)
	case a.What != desk.AuditChanged:
	case kind == "term", kind == "settings":
		return "/departments/" + account
	case kind == "API":
		return session.APIKeysPath
	case kind == "staff":
		return "/people/" + name
	case hasOwner && strings.HasPrefix(a.Of, desk.AuditDirectory):
		return "/libraries/" + account
	case hasOwner:
		account, _, _ = strings.Cut(account, ":")
		return "/people/" + account
	case kind == "department":
		return "/departments/" + name
	}

	return ""
}

// auditText describes an entry.
func auditText(a *desk.AuditEntry, zone *time.Location) string {
	since := a.Since.Std().In(zone)
	times := wording.Count(int(a.Count), "time")
	if a.Count == 1 {
		times = "once"
	}

	hour := " between " + since.Format("15:04") + " and " + since.Add(time.Hour).Format("15:04") +
		since.Format(" on 2 January")
	switch a.What {
	case desk.AuditSignIn:
		return "signed in " + cmp.Or(signInMethods[a.Of], "to the staff pages")
	case desk.AuditRefused:
		return "had " + wording.Count(int(a.Count), "failed sign-in") + hour
	case desk.AuditSearched:
		return "searched chats and tickets " + times + hour
	case desk.AuditFetched:
		return "fetched the statistics feed " + times + since.Format(" on 2 January")
	case desk.AuditRead:
		return "read " + describeRead(a)
	case desk.AuditCreated:
		return "created ticket " + form.FormatNonZero(a.Ref)
	case desk.AuditAnswered:
		return "answered the call for help in chat " + form.FormatNonZero(a.Ref)
	case desk.AuditRedacted:
		if a.Of == desk.AuditChecked {
			return "marked a message as checked for redacted text in ticket " + form.FormatNonZero(a.Ref)
		}
		return "redacted text or a file in " + a.Of + " " + form.FormatNonZero(a.Ref)
	case desk.AuditExported:
		return "downloaded " + auditSubject(a.Of)
	case desk.AuditChanged:
		return describeChange(a)
	case string(desk.ErasureBegun):
		return "started erasure " + form.FormatNonZero(a.Ref) + " of a " + a.Of
	case string(desk.ErasureDone):
		return "finished erasure " + form.FormatNonZero(a.Ref) + " on every node: " + form.FormatNonZero(a.Count) + " records"
	}

	return a.What + " " + a.Of
}

var signInMethods = map[string]string{
	desk.ByPassword:   "with their password",
	desk.ByLink:       "with a one-time link",
	desk.ByDirectory:  "with their directory password",
	desk.ByProvider:   "with single sign-on",
	desk.ByXMPPClient: "with an XMPP client",
	desk.ByLibrary:    "from the library’s XMPP server",
}

// describeFieldChanges returns one line for each changed field of an audit entry. Fields that are
// not in labels keep their stored names.
func describeFieldChanges(a *desk.AuditEntry, labels map[string]string) (out []string) {
	for _, c := range a.Changes {
		field := cmp.Or(labels[c.Field], c.Field)
		switch {
		case c.Hidden:
			out = append(out, field+" changed")
		case a.How != "":
			out = append(out, field+": "+c.From+c.To)
		default:
			out = append(out, field+": from "+cmp.Or(c.From, "not set")+" to "+cmp.Or(c.To, "not set"))
		}
	}
	return out
}

// describeRead names the record and its owner for an AuditRead entry.
func describeRead(a *desk.AuditEntry) string {
	switch {
	case a.Of == desk.AuditDirectory:
		return "patron directory entries"
	case a.Owner != "":
		return a.Of + " " + form.FormatNonZero(a.Ref) + " (assigned to " + a.Owner + ")"
	}
	return a.Of + " " + form.FormatNonZero(a.Ref)
}

// AuditFile handles GET /audit.csv, which exports the audit log, newest first.
func (p *Pages) AuditFile(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	zone, err := p.ReadZone(r.Context(), "")
	if err != nil {
		return err
	}

	f, _ := auditFilter(r, zone)
	p.RecordExport(r.Context(), who, "audit log")
	rows := [][]string{{
		"\ufeffEntry", "Time", "Account", "What", "Of", "Number", "Records", "Whose", "How", "Changes", "Since",
	}}
	part := desk.PageRequest{Limit: 1000}

	session.SetDownloadHeaders(w, "audit.csv", session.CSVType)
	out := csv.NewWriter(w)
	for {
		found, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) desk.Page[*desk.AuditEntry] {
			return rd.AuditLog(f, part)
		})
		if err != nil {
			p.AbortExport(r, who, "audit log", err)
		}

		for _, a := range found.Rows {
			since := ""
			if a.Since != 0 {
				since = a.Since.Std().Format(time.RFC3339)
			}

			rows = append(rows, []string{
				strconv.FormatUint(a.N, 10), a.At.Std().UTC().Format(time.RFC3339),
				sheet.EscapeFormulas(a.By), sheet.EscapeFormulas(a.What), sheet.EscapeFormulas(a.Of),
				strconv.FormatUint(a.Ref, 10), strconv.FormatUint(a.Count, 10), sheet.EscapeFormulas(a.Owner),
				a.How, sheet.EscapeFormulas(strings.Join(describeFieldChanges(a, nil), "; ")), since,
			})
		}

		_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(session.ExportWriteTimeout)) // unsupported by test recorders
		if err := out.WriteAll(rows); err != nil {
			p.AbortExport(r, who, "audit log", err)
		}
		if found.After == "" {
			return nil
		}

		rows = nil
		part.From = found.After
	}
}
