// SPDX-License-Identifier: Apache-2.0

package imports

import (
	"context"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/importer"
	"refdesk/gateway/web/staff/session"
)

// Patrons is the patron directory.
type Patrons interface {
	importer.Patrons
	Clear(ctx context.Context, actor desk.Actor, library string) error
}

// patronsData describes the patron directory.
type patronsData struct {
	Other  bool   // the user may not replace the directory
	Shared bool   // the desk has several libraries and the user is an admin
	Count  uint64 // number of entries
	At     session.DisplayTime
	By     string // who imported it; "" if through the CLI
}

// readPatronsData summarizes the patron directory for the import page.
func (p *Pages) readPatronsData(rd desk.Reader, who *session.Identity) *patronsData {
	list, err := rd.PatronList("")
	data := &patronsData{
		Other:  session.Refusal(err, desk.NotAllowed) != nil,
		Shared: len(rd.Libraries()) > 1 && who.Admin(),
	}
	if err == nil {
		data.Count = list.Count
		data.At = p.MomentFor(rd, "", list.At)
		data.By = rd.StaffNames()(list.By)
	}
	return data
}

// ClearPatrons handles POST /patrons/clear.
func (p *Pages) ClearPatrons(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	ctx, cancel := context.WithTimeout(r.Context(), p.Config.CommitTimeout)
	defer cancel()
	err := p.deps.Patrons.Clear(ctx, who.Actor, "")
	return p.FinishDelete(w, r, "/import/patrons", "The patron directory is empty.", err)
}
