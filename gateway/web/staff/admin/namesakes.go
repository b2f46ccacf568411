// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// namesakeRow is somebody of the directory who has the name of an account.
type namesakeRow struct {
	*desk.Namesake
	Owner string // the name of the account's owner
}

// maxNamesakes is how many the page People asks about at once.
const maxNamesakes = 5

// namesakes reads the namesakes of an account, or with "" those of all. Those who can sign in come first.
func (p *Pages) namesakes(rd desk.Reader, account string) (rows []namesakeRow, err error) {
	if p.Directory() == "" {
		return nil, nil
	}
	all, err := rd.Namesakes(account)
	slices.SortStableFunc(all, func(a, b *desk.Namesake) int { return cmp.Compare(b.Joined, a.Joined) })
	name := rd.StaffNames()
	for _, n := range all {
		rows = append(rows, namesakeRow{n, name(n.Account)})
	}
	return rows, err
}

func (p *Pages) readOpenNamesakes(rd desk.Reader, data *peopleData) error {
	rows, err := p.namesakes(rd, "")
	rows = slices.DeleteFunc(rows, func(n namesakeRow) bool { return n.Separated })
	shown := min(len(rows), maxNamesakes)
	data.Namesakes, data.MoreNamesakes = rows[:shown], len(rows)-shown
	return err
}

// DecideNamesake handles POST /people/{account}/namesake: with "same", that person of the directory is the account's owner.
func (p *Pages) DecideNamesake(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	account, same := r.PathValue("account"), r.PostFormValue("same") != ""
	outcome, err := p.manage(r, who).DecideNamesake(r.Context(), account, r.PostFormValue("id"), same)
	switch {
	case err != nil:
		return p.NothingChanged(w, r, "/people", err)
	case same:
		return p.Done(w, r, "/people", outcome)
	}
	return p.Done(w, r, "/people/"+url.PathEscape(account), outcome)
}
