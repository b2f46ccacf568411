// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// mayJoin is the rule for who may sign in as whom: an identity gets an account that exists already only by its owner's password
// (AdmitIdentity.Join), by an admin's word (DecideNamesake), or if a directory lists it under the name of an account that nobody has
// used and that isn't an admin's.
//
// An account that is meant for somebody at another e-mail address isn't joined by name while they are invited, nor to become an admin's.
// Whom an admin has separated from an account doesn't get it by name. Whoever is joined stays so when the directory gets another address.
func (x *AdmitIdentity) mayJoin(src Source, p *Staff) bool {
	if x.Join || !IsDirectory(x.Issuer) {
		return x.Join
	}
	joined := directoryIdentities(src, p.Account, x.Subject)
	namesake := load[Namesake](src, namesakeKey(p.Account, x.Subject))
	used := hasUsedAccount(src, p.Account)
	links := scan[Link](src, Range{Index: byAccount, Prefix: string(staffKey(p.Account)), Limit: 1})
	sameAddress := p.Email != "" && strings.EqualFold(p.Email, x.Email)
	forAnother := !sameAddress && (len(links) > 0 || p.Email != "" && x.Role >= RoleAdmin)
	byName := !used && !forAnother && p.Role < RoleAdmin && (namesake == nil || !namesake.Separated)
	return len(joined) > 0 || byName
}

// MayJoin reports whether the identity of an AdmitIdentity has an account, or may have the one that it names. Nodes only.
func (r Reader) MayJoin(x *AdmitIdentity) bool {
	if !r.may(RunNode) {
		return false
	}
	id := load[Identity](r.src, identityKey(x.Issuer, x.Subject))
	p := load[Staff](r.src, staffKey(x.Account))
	return id != nil || p == nil || x.mayJoin(r.src, p)
}

// IsDirectory reports whether an issuer is a directory. Its names are handed out by an office, while at many providers people choose theirs.
func IsDirectory(issuer string) bool { return strings.HasPrefix(strings.ToLower(issuer), "ldap") }

// directoryIdentities returns what joins an account with an entry of the directory: an identity for each address that the directory has had.
func directoryIdentities(src Source, account, subject string) []*Identity {
	return slices.DeleteFunc(identitiesOf(src, account), func(i *Identity) bool { return i.Subject != subject || !IsDirectory(i.Issuer) })
}

// Namesake is an entry of the directory that has the name of an account, and may or may not belong to the same person.
type Namesake struct {
	Account, Subject   string
	Issuer             string
	Login, Name, Email string // as the directory has them
	Joined             Time   // since when it opens the account although nobody was asked; 0 = it doesn't open it
	Separated          bool   // an admin has said that it is somebody else's
}

func namesakeKey(account, subject string) key { return staffKey(account).word(subject) }

func (n *Namesake) table() Table { return "namesake" }
func (n *Namesake) key() key     { return namesakeKey(n.Account, n.Subject) }

// Waits reports whether the namesake is kept out until the account's owner or an admin joins the two.
func (n *Namesake) Waits() bool { return n.Joined == 0 && !n.Separated }

// NoteNamesake lists somebody of the directory who may not have the account of their name, or takes them off the list. It leaves alone
// those who are joined or separated.
type NoteNamesake struct {
	Namesake Namesake
	Gone     bool
}

func (x *NoteNamesake) apply(s *state) (Reply, error) {
	n := x.Namesake
	said := AdmitIdentity{Issuer: n.Issuer, Subject: n.Subject, Account: n.Account, Name: n.Name, Email: n.Email, Login: n.Login}
	if err := said.check(); err != nil {
		return Reply{}, err
	}
	switch old := get[Namesake](s, n.key()); {
	case !n.Waits() || !IsDirectory(n.Issuer):
		return Reply{}, refuseField(Invalid, "namesake")
	case old != nil && !old.Waits():
	case x.Gone:
		remove(s, &n)
	case get[Identity](s, identityKey(n.Issuer, n.Subject)) == nil:
		put(s, &n)
	}
	return Reply{}, nil
}

// DecideNamesake is an admin's word on a namesake: with Same it opens the account from now on, and otherwise it doesn't. If it has another
// account by now, the refusal is Exists with the field "identity"; if another entry opens this account, with the field "account".
type DecideNamesake struct {
	Account, Subject string
	Same             bool
}

func (x *DecideNamesake) apply(s *state) (Reply, error) {
	n, p := get[Namesake](s, namesakeKey(x.Account, x.Subject)), get[Staff](s, staffKey(x.Account))
	if n == nil || p == nil {
		return Reply{}, refuseField(NotFound, "namesake")
	}
	id := &Identity{Issuer: n.Issuer, Subject: n.Subject, Account: n.Account, ByHand: true, Login: n.Login}
	s.auditIdentity(id, false)
	switch {
	case !x.Same:
		return s.separate(n, p), nil
	case n.Joined != 0:
	case get[Identity](s, id.key()) != nil:
		return Reply{}, refuseField(Exists, "identity")
	case len(identitiesAt(s.tx, n.Account, n.Issuer)) > 0:
		return Reply{}, refuseField(Exists, "account")
	default:
		s.accountChanged(n.Account, IdentityJoined, n.Issuer, "")
		put(s, id)
	}
	remove(s, n)
	return Reply{}, nil
}

// separate keeps an entry of the directory out of an account. If it has opened the account, every way back in ends as well: sessions, links,
// device passwords, and the e-mail address, which came from the directory. So do a password and a second factor that were set since it was
// joined unasked, except for admins who separate their own account: nobody might be left to send them a link.
func (s *state) separate(n *Namesake, p *Staff) Reply {
	joined := directoryIdentities(s.tx, n.Account, n.Subject)
	since, own := n.Joined, staffKey(n.Account)
	n.Joined, n.Separated = 0, true
	put(s, n)
	if len(joined) == 0 {
		return Reply{}
	}
	for _, id := range joined {
		remove(s, id)
	}
	if since != 0 && s.staffActor() != n.Account {
		if w := get[WebPassword](s, own); w != nil && w.Changed > since {
			remove(s, w)
		}
		if f := get[SecondFactor](s, own); f != nil && f.Since > since {
			remove(s, f)
		}
	}
	s.dropLinks(n.Account, "")
	removeAll[ChangeNotice](s, Range{Prefix: string(own.word(p.Email))})
	p.Email = "" // before anything can be mailed there
	return s.saveStaff(*p, p).and(s.accountChanged(n.Account, AccountDisowned, "", ""))
}

// namesakeOf returns the namesake that an identity of the directory is, or would be.
func (s *state) namesakeOf(id *Identity, p *Staff) *Namesake {
	return cmp.Or(get[Namesake](s, namesakeKey(id.Account, id.Subject)),
		&Namesake{Account: id.Account, Subject: id.Subject, Issuer: id.Issuer, Login: cmp.Or(id.Login, id.Account), Name: p.Name, Email: p.Email})
}

// listJoinedNamesakes finds the accounts that a directory got by their names below level 5, although they seem to have had an owner. They
// stay joined until an admin decides.
func (s *state) listJoinedNamesakes() {
	all := slices.DeleteFunc(find[Identity](s, Range{}), func(i *Identity) bool { return !IsDirectory(i.Issuer) })
	if len(all) == 0 {
		return
	}
	joins := map[string][]Time{} // level 4 records each time that a node joins an account which exists already
	for a := range each[AuditEntry](s.tx, Range{Index: byAccount, Prefix: string(key("").word(""))}) {
		if account, ok := strings.CutPrefix(a.Of, "sign-in of "); ok {
			joins[account] = append(joins[account], a.At)
		}
	}
	for _, id := range all {
		own := staffKey(id.Account)
		p, since, owned := get[Staff](s, own), s.now, get[WebPassword](s, own) != nil
		addresses := directoryIdentities(s.tx, id.Account, id.Subject)
		if at := joins[id.Account]; p != nil && len(at) >= len(addresses) { // with fewer, the directory has made the account and moved later
			since = at[0]
			owned = owned || p.Role >= RoleAdmin || get[StaffAddress](s, own) != nil ||
				len(identitiesOf(s.tx, id.Account)) > len(addresses) ||
				slices.ContainsFunc(find[Device](s, Range{Prefix: string(own)}), func(d *Device) bool { return d.Created <= since })
		}
		if p != nil && owned {
			n := s.namesakeOf(id, p)
			n.Joined = since
			put(s, n)
		}
	}
}

// Namesakes lists the namesakes of an account, or with "" those of all. Only for those who manage staff.
func (r Reader) Namesakes(account string) []*Namesake {
	if !r.may(ManageStaff) {
		return nil
	}
	if account == "" {
		return scan[Namesake](r.src, Range{})
	}
	return scan[Namesake](r.src, Range{Prefix: string(staffKey(account))})
}

// JoinedForCertain reports whether an entry of a directory opens an account and is known to be its owner's. Below level 5 none is. Nodes only.
func (r Reader) JoinedForCertain(directory, account string) bool {
	if !r.may(RunNode) {
		return false
	}
	joined := identitiesAt(r.src, account, directory)
	return FeatureLevel(r.src) >= level5 && len(joined) > 0 && load[Namesake](r.src, namesakeKey(account, joined[0].Subject)) == nil
}
