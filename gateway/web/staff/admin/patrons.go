// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"context"
	"errors"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/importer"
	"refdesk/gateway/web/staff/session"
)

// Patrons is the patron directory.
type Patrons interface {
	importer.Patrons
	List(ctx context.Context, actor desk.Actor) (*desk.PatronList, error)
	Clear(ctx context.Context, actor desk.Actor) error
}

// patronsData describes the patron directory.
type patronsData struct {
	Other bool   // it is another library's
	Count uint64 // people in it
	At    session.Moment
	By    string // who imported them; "" = an administrator on the command line
}

// patrons returns the description of the directory.
func (p *Pages) patrons(r *http.Request, who *session.Identity) (*patronsData, error) {
	list, err := p.deps.Patrons.List(r.Context(), who.Actor)
	if session.Refusal(err, desk.NotFound) != nil {
		data := &patronsData{}
		return data, p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
			may, err := rd.WritesPatrons()
			data.Other = !may
			return err
		})
	}
	if err != nil {
		return nil, err
	}
	data := &patronsData{Count: list.Count, At: p.Moment(list.At)}
	return data, p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		data.By = rd.StaffNames()(list.By)
		return nil
	})
}

// ClearPatrons handles POST /patrons/clear.
func (p *Pages) ClearPatrons(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	ctx, cancel := context.WithTimeout(r.Context(), p.Config.CommitWithin)
	defer cancel()
	if err := p.deps.Patrons.Clear(ctx, who.Actor); err != nil && !errors.Is(err, &desk.Error{Code: desk.NotFound}) {
		return session.OrNoQuorum(err)
	}
	return p.Done(w, r, "/import/patrons", "The patron directory is empty.")
}
