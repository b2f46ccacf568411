// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"context"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/importer"
	"refdesk/gateway/web/staff/session"
)

// Patrons is the patron directory.
type Patrons interface {
	importer.Patrons
	Clear(ctx context.Context, actor desk.Actor, library string) error
}

// patronsData describes the patron directory.
type patronsData struct {
	Other  bool   // it isn't the reader's to replace
	Shared bool   // several libraries share the desk, and the reader is an administrator
	Count  uint64 // people in it
	At     session.Moment
	By     string // who imported them; "" = an administrator on the command line
}

// patrons returns the description of the directory.
func (p *Pages) patrons(rd desk.Reader, who *session.Identity) *patronsData {
	list, err := rd.PatronList("")
	data := &patronsData{Other: session.Refusal(err, desk.NotAllowed) != nil, Shared: len(rd.Libraries()) > 1 && who.Admin()}
	if err == nil {
		data.Count, data.At, data.By = list.Count, p.Moment(list.At), rd.StaffNames()(list.By)
	}
	return data
}

// ClearPatrons handles POST /patrons/clear.
func (p *Pages) ClearPatrons(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	ctx, cancel := context.WithTimeout(r.Context(), p.Config.CommitWithin)
	defer cancel()
	return p.removed(w, r, "/import/patrons", "The patron directory is empty.", p.deps.Patrons.Clear(ctx, who.Actor, ""))
}
