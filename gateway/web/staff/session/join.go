// SPDX-License-Identifier: Apache-2.0

package session

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
	"refdesk/gateway/signon"
	"refdesk/gateway/web/staff/form"
)

// JoinPath is the path at which people begin to join their account with the one at the provider. The form that names both is sent to
// JoinPath + "/now".
const JoinPath = "/devices/provider"

// joinLife is how long that form is valid.
const joinLife = 10 * time.Minute

// joinOffer is what the form carries: an account at the provider whose owner has just signed in there. It is sealed, so that nobody can
// change it.
type joinOffer struct {
	Command *desk.AdmitIdentity
}

// joinData is the data of the page with the form.
type joinData struct {
	form.Mistake
	Provider string
	Offer    string // sealed
	Theirs   *desk.AdmitIdentity
	Role     string // the role that the groups there give, if it is another one
}

// StartJoin handles GET /devices/provider: it sends people to the provider to choose the account that they want to join. It is a link because
// browsers don't let a form lead to another site (form-action in the Content Security Policy), and a link joins nothing yet.
func (s *Service) StartJoin(w http.ResponseWriter, r *http.Request, who *Identity) error {
	return s.goToProvider(w, r, providerSignIn{Next: "/devices", Join: who.Account, Choose: true})
}

// offerToJoin shows the form that names both accounts, after somebody has signed in at the provider. Nothing is joined yet: on a shared
// computer that may be a colleague's account.
func (s *Service) offerToJoin(w http.ResponseWriter, r *http.Request, who *Identity, a providerSignIn, person signon.Person) error {
	if who == nil || who.Account != a.Join {
		return s.notSignedIn(w, r, providerSignIn{Next: a.Next}, "You were signed out of this desk in the meantime. Please sign in with its password, and join the two accounts then.")
	}
	x := s.Rules().SignIn(s.Provider().Issuer(), person)
	return s.showJoin(w, r, who, joinOffer{x}, nil)
}

func (s *Service) showJoin(w http.ResponseWriter, r *http.Request, who *Identity, offer joinOffer, formErr error) error {
	raw, err := json.Marshal(offer)
	if err != nil {
		return err
	}
	data := joinData{Provider: s.Provider().Name(), Offer: s.Seal(who, "join", string(raw), joinLife), Theirs: offer.Command}
	if x := offer.Command; x.Managed && x.Role != 0 && x.Role != who.Role {
		data.Role = x.Role.String()
	}
	return s.Render(w, r, who, "join", Page{Title: "Join two accounts", Section: "/devices", Confirm: "confirm", Data: &data, Err: formErr})
}

// Join handles POST /devices/provider/now: it joins the two accounts that the form has named. It needs the password of the desk's account,
// and its second step.
func (s *Service) Join(w http.ResponseWriter, r *http.Request, who *Identity) error {
	provider := s.Provider()
	if provider == nil {
		return PageNotFound()
	}
	var offer joinOffer
	if json.Unmarshal([]byte(s.Open(who, "join", r.PostFormValue("offer"))), &offer) != nil || offer.Command == nil {
		return s.NotDone(w, r, "/devices", "That took too long. Nothing was joined; please start again.")
	}
	if err := s.Prove(w, r, who, account.OwnSignIn, "confirm"); err != nil {
		return s.showJoin(w, r, who, offer, err)
	}
	ctx, cancel := context.WithTimeout(r.Context(), s.Config.CommitWithin)
	defer cancel()
	err := s.identities().Join(ctx, offer.Command, who.Account)
	if e := account.Refused(err); e != nil {
		return s.NotDone(w, r, "/devices", notJoinedText(e, provider.Name()))
	}
	if err != nil {
		return OrNoQuorum(err)
	}
	return s.Done(w, r, "/devices", "Joined. From now on your "+provider.Name()+" "+offer.Command.Login+" signs you in here, too.")
}

// notJoinedText says why the desk doesn't join an account with one of the provider or the directory.
func notJoinedText(e *desk.Error, theirs string) string {
	switch {
	case errors.Is(e, account.ErrTaken):
		return "Nothing was joined: another " + theirs + " opens your account already. An admin can separate them."
	case e.Code == desk.Exists:
		return "Nothing was joined: this " + theirs + " opens another account of this desk. If both are yours, ask an admin to separate that one first."
	}
	return "Nothing was joined. " + strangerText(e, theirs, signon.Person{})
}
