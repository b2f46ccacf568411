// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"cmp"
	"time"

	"refdesk/cluster/desk"
)

const (
	passwordHash = "$argon2id$v=19$m=1,t=1,p=1$c2FsdA$aGFzaA"
	oidcIssuer   = "https://login.example"
	ldapIssuer   = "ldaps://directory.example"
)

func (s *simulation) issuer() string { return oneOf(s, oidcIssuer, ldapIssuer) }

func (s *simulation) role() desk.Role {
	return oneOf(s,
		desk.RoleViewer, desk.RoleTrainee, desk.RoleOperator, desk.RoleOperator, desk.RoleLead, desk.RoleAdmin)
}

// targetAccount returns an account to create, change or disable. It is seldom one of the initial
// staff, on whom most other commands depend.
func (s *simulation) targetAccount() string {
	return cmp.Or(rarely(s, s.anyAccount()), oneOf(s, "eve", "finn", "gus", "vera"))
}

func (s *simulation) staffMember() desk.Staff {
	account := s.targetAccount()
	return desk.Staff{
		Account:     account,
		Name:        ifUntidy(s, s.name(), "Sam Example"),
		PublicName:  account,
		Role:        s.role(),
		Departments: oneOf(s, departments[:1], someOf(s, departments...)),
		Disabled:    s.chance(10),
		Email:       oneOf(s, "", staffEmail(account), ifUntidy(s, s.email(), staffEmail("sam"))),
		Limit:       maybe(s, s.upTo(3)),
	}
}

// webSession picks a web session and makes its owner the actor.
func (s *simulation) webSession() desk.WebSession {
	session := pickAny[desk.WebSession](s)
	s.account = session.Account
	return session
}

func (s *simulation) accountGenerators() []generator {
	return []generator{
		{4, byLead, func() desk.Command { return &desk.SetStaff{Staff: s.staffMember(), New: s.chance(30)} }},
		{1, byLead, func() desk.Command {
			return &desk.DisableStaff{Account: oneOf(s, s.targetAccount(), s.account)}
		}},
		{1, byStaff, func() desk.Command { return &desk.SetStaffMail{Account: s.account, On: s.flip()} }},

		{1, byStaff, func() desk.Command {
			return &desk.SetStaffProfile{Account: s.account, PublicName: s.id(), Signature: maybe(s, "Your library"), Askable: s.chance(80)}
		}},

		// Credentials
		{2, byStaff, func() desk.Command {
			return &desk.SetAccountData{Namespace: desk.CalendarNamespace, Item: s.id(), Data: s.blob()}
		}},
		{2, byStaff, s.addDevice},
		{1, byStaff, func() desk.Command { return &desk.RevokeDevice{Account: s.account, Device: s.id()} }},
		{2, byStaff, func() desk.Command {
			return &desk.SetWebPassword{
				Account: s.account,
				PHC:     passwordHash,
				Keep:    optional[desk.WebSession](s, nil).Hash,
			}
		}},
		{3, byLead, func() desk.Command {
			return &desk.CreateOneTimeLink{
				Hash:    s.newHash(),
				Kind:    oneOf(s, desk.LinkInvite, desk.LinkReset, desk.LinkBoard, desk.LinkEnrol),
				Account: s.account,
				Expires: maybe(s, s.now.Add(time.Hour)),
			}
		}},
		{3, byNode, func() desk.Command {
			link := pickAny[desk.OneTimeLink](s)
			return &desk.RedeemOneTimeLink{Hash: link.Hash, Kind: link.Kind, Password: maybe(s, passwordHash)}
		}},
		{2, byNode, func() desk.Command {
			return &desk.RevokeOneTimeLink{
				Hash:  pickAny[desk.OneTimeLink](s).Hash,
				Cause: oneOf(s, desk.MailHuman, desk.MailHuman, desk.MailAuto, desk.MailBounce),
			}
		}},
		{3, byNode, func() desk.Command {
			link := pick(s, func(l *desk.OneTimeLink) bool { return l.ReplaceDue })
			owner := pick(s, func(p *desk.Staff) bool { return p.Account == link.Account })
			return &desk.ReplaceOneTimeLink{Revoked: link.Hash, Hash: s.newHash(), Mail: *s.notice(owner.Email)}
		}},
		{2, byStaff, func() desk.Command {
			return &desk.SetSecondFactor{
				Account:  s.account,
				Secret:   s.blob(),
				Recovery: []string{s.hash(), s.newHash()},
				Step:     s.upTo(5),
			}
		}},
		{1, byStaff, func() desk.Command { return &desk.RemoveSecondFactor{Account: s.account} }},
		{4, byNode, func() desk.Command {
			return &desk.UseSecondFactor{
				Account:  pickAny[desk.SecondFactor](s).Account,
				Step:     maybe(s, s.upTo(10)),
				Recovery: rarely(s, s.hash()),
				Count:    s.chance(80),
				Known:    s.flip(),
				InARow:   s.flip(),
				Second:   rarely(s, s.hash()),
			}
		}},
		{2, byNode, func() desk.Command {
			notice := pick(s, func(n *desk.AccountChangeNotice) bool { return n.Hash == "" })
			return &desk.QueueChangeNotice{
				Account: notice.Account,
				Changes: uint64(len(notice.Changes)),
				Hash:    s.newHash(),
				Mail:    *s.notice(notice.To),
			}
		}},
		{1, byNode, func() desk.Command {
			return &desk.DisownAccountChanges{
				Hash: pick(s, func(n *desk.AccountChangeNotice) bool { return n.Hash != "" }).Hash,
			}
		}},

		// Browsers
		{3, byNode, func() desk.Command {
			return &desk.OpenWebSession{
				Hash:     s.newHash(),
				Account:  s.account,
				Provider: s.flip(),
				Method:   oneOf(s, desk.ByPassword, desk.ByLink, desk.ByDirectory, desk.ByProvider),
			}
		}},
		{1, byNode, func() desk.Command { return &desk.TouchWebSession{Hash: s.webSession().Hash} }},
		{1, byNode, func() desk.Command {
			return &desk.SetBrowserName{Hash: s.webSession().Hash, Name: "Firefox"}
		}},
		{1, byNode, func() desk.Command { return &desk.SetPushKey{Public: s.id(), Sealed: s.blob()} }},
		{2, byNode, func() desk.Command {
			session := s.webSession()
			return &desk.SetWebPushSubscription{
				ID:      s.hash(),
				Account: session.Account,
				Session: session.Hash,
				Sealed:  s.blob(),
			}
		}},
		{1, byNode, func() desk.Command { return &desk.RemoveWebPushSubscription{ID: s.hash()} }},

		// The audit log
		{1, byStaff, func() desk.Command {
			return &desk.RecordAccess{
				What: oneOf(s, desk.AuditRead, desk.AuditExported),
				Of:   oneOf(s, "chat", "ticket"),
				Ref:  s.upTo(5),
			}
		}},
		{1, byNode, func() desk.Command {
			return &desk.AddAuditCounts{
				Counts: []desk.AuditCount{{
					Since:   s.now.Add(-time.Minute),
					Until:   s.now,
					What:    oneOf(s, desk.AuditRefused, desk.AuditSearched, desk.AuditFetched),
					Account: maybe(s, s.account),
					Count:   s.upTo(5),
				}},
			}
		}},
	}
}

// maybeInvite sometimes creates an invitation for an account, and returns its hash.
func (s *simulation) maybeInvite(account string) string {
	hash := rarely(s, s.newHash())
	if hash != "" {
		s.do(cliActor, &desk.CreateOneTimeLink{Hash: hash, Kind: desk.LinkInvite, Account: account})
	}
	return hash
}

func (s *simulation) identityGenerators() []generator {
	return []generator{
		{8, byNode, func() desk.Command {
			member := s.staffMember()
			return &desk.AdmitIdentity{
				Issuer:          s.issuer(),
				Subject:         cmp.Or(rarely(s, s.id()), member.Account),
				Account:         member.Account,
				Name:            member.Name,
				Email:           member.Email,
				Role:            oneOf(s, 0, member.Role, member.Role),
				Departments:     member.Departments,
				Owner:           s.flip(),
				Managed:         s.flip(),
				SignIn:          s.flip(),
				Groups:          maybe(s, oneOf(s, desk.GroupsAbsent, desk.GroupsWithheld)),
				OwnDepartments:  s.flip(),
				Login:           maybe(s, member.Account),
				Join:            s.chance(20),
				EmailVerified:   s.flip(),
				UnverifiedEmail: rarely(s, staffEmail(s.account)),
				Invitation:      s.maybeInvite(member.Account),
			}
		}},
		{1, byNode, func() desk.Command {
			identity := pickAny[desk.Identity](s)
			return &desk.DisableIdentity{Issuer: identity.Issuer, Subject: identity.Subject}
		}},
		{1, byAdmin, func() desk.Command {
			identity := pickAny[desk.Identity](s)
			return &desk.RemoveIdentity{
				Issuer:      identity.Issuer,
				Subject:     identity.Subject,
				WrongPerson: s.flip(),
				Account:     rarely(s, pickAny[desk.Staff](s).Account),
				Former:      s.flip(),
			}
		}},
		{2, byNode, func() desk.Command {
			return &desk.DisableIdleAccounts{Issuer: oidcIssuer, Directory: maybe(s, ldapIssuer)}
		}},
		{1, byNode, func() desk.Command {
			return &desk.ReportSignIn{
				Report: desk.SignInReport{
					Issuer:  s.issuer(),
					Subject: s.id(),
					Account: maybe(s, s.account),
					Claims:  someOf(s, "email", "groups"),
					Groups:  someOf(s, "staff", "students"),
					TooMany: s.flip(),
				},
			}
		}},
		{2, byNode, func() desk.Command {
			return &desk.RecordUsernameConflict{
				UsernameConflict: desk.UsernameConflict{
					Account: s.account,
					Subject: s.id(),
					Issuer:  s.issuer(),
					Login:   s.account,
					Name:    ifUntidy(s, s.name(), "Sam Example"),
					Email:   ifUntidy(s, s.email(), staffEmail("sam")),

					Unverified: s.flip(),
				},
				Gone: s.chance(20),
			}
		}},
		{2, byAdmin, func() desk.Command {
			usernameConflict := pickAny[desk.UsernameConflict](s)
			return &desk.ResolveUsernameConflict{Account: usernameConflict.Account, Subject: usernameConflict.Subject, Same: s.flip()}
		}},
	}
}

func (s *simulation) addDevice() desk.Command {
	return &desk.AddDevice{
		Device: desk.Device{
			Account:    s.account,
			Name:       s.id(),
			Salt:       make([]byte, 16),
			Iterations: 4096,
			Stored1:    make([]byte, 20),
			Server1:    make([]byte, 20),
			Stored256:  make([]byte, 32),
			Server256:  make([]byte, 32),
		},
	}
}

func (s *simulation) pushDeviceGenerators() []generator {
	const service = "push.example"

	return []generator{
		{2, byStaff, s.addDevice},
		{2, byAdmin, func() desk.Command {
			return &desk.SetSetting{Setting: oneOf(s,
				desk.Setting{Name: desk.XMPPPushSetting, Value: "on"}, desk.Setting{Name: desk.PushDomainsSetting, Value: service})}
		}},
		{3, byNode, func() desk.Command {
			device := pickAny[desk.Device](s)
			return &desk.OpenSession{
				ID: s.newID(), Account: device.Account, FrontEnd: "xmpp", Node: "n0", Resource: "phone", Device: device.Name,
			}
		}},
		{3, byNode, func() desk.Command {
			session := pick(s, func(o *desk.Session) bool { return o.Device != "" && o.Ended == 0 })
			return &desk.SetPushDevice{Session: session.ID, Domain: service, Sealed: s.blob()}
		}},
		{1, byNode, func() desk.Command {
			device := pickAny[desk.PushDevice](s)
			return &desk.RemovePushDevice{Account: device.Account, Device: device.Device, Sealed: device.Sealed}
		}},
	}
}
