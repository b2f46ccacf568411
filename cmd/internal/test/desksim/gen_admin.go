// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"slices"
	"time"

	"refdesk/cluster/desk"
)

func (s *simulation) library(id string) desk.Library {
	owned := map[string][]string{"north": departments[:1], "south": departments[1:]}
	return desk.Library{
		ID:            id,
		Name:          id,
		Departments:   owned[id],
		Color:         maybe(s, "#336699"),
		RingFallback:  maybe[uint64](s, 30),
		Profile:       maybe(s, "Loans last four weeks."),
		Helpline:      maybe(s, "Call 555-0100."),
		Contacts:      someOf(s, "lena", "dora"),
		Synonyms:      maybe(s, "renew, extend"),
		NamesPartners: s.flip(),
		PrivacyURL:    maybe(s, "https://library.example/privacy"),
	}
}

func (s *simulation) setDepartment() desk.Command {
	effort := desk.CustomField{
		Name:     "effort",
		Label:    "Effort",
		Choices:  maybe(s, []string{"one", "two"}),
		Required: s.chance(20),
	}
	var partnerURL string
	partnerLabel := rarely(s, "Night Owl")
	if partnerLabel != "" {
		partnerURL = "https://owl.example/chat"
	}

	today := desk.DayOf(s.now.Std())
	summer := desk.Period{Number: 1, Name: "Summer", First: today, Last: today + 30, Hours: someOf(s, desk.OpeningSpan{Weekday: 5, From: 540, To: 780})}

	return &desk.SetDepartment{
		Department: desk.Department{
			ID:                  oneOf(s, departments...),
			Name:                s.id(),
			PublicName:          maybe(s, "Ask us"),
			AnsweredBy:          maybe(s, someOf(s, departments...)),
			Tags:                rarely(s, s.tags()),
			FormerTags:          rarely(s, []desk.FormerTag{{Was: "loans", Now: "renewals", Listed: true}}),
			TagOptional:         s.flip(),
			TimeZone:            maybe(s, "Europe/Berlin"),
			Hours:               someOf(s, desk.OpeningSpan{Weekday: 1, From: 540, To: 1020}),
			Default:             s.flip(),
			Fallbacks:           someOf(s, "dora", "#digital"),
			Fields:              someOf(s, effort),
			Retention:           oneOf[uint64](s, 0, 1, 30),
			NoStore:             s.chance(10),
			Deadline:            maybe[uint64](s, 30),
			Greeting:            rarely(s, "Welcome"),
			OfflineMessage:      rarely(s, "Closed"),
			OutageNotice:        rarely(s, "The catalogue is down"),
			OutageUntil:         maybe(s, s.now.Add(time.Hour)),
			ShowsDayNames:       s.flip(),
			UnansweredText:      rarely(s, "Call us"),
			AfterChatText:       rarely(s, "Goodbye"),
			FormIntro:           rarely(s, "Ask us anything"),
			ReceiptText:         rarely(s, "Thank you"),
			EmailFooter:         rarely(s, "Example Library"),
			PartnerLabel:        partnerLabel,
			PartnerURL:          partnerURL,
			ResponseTargetHours: rarely(s, s.upTo(8)),
			NoQuote:             s.chance(20),
			Questions:           someOf(s, desk.CustomField{Name: "year", Choices: []string{"one", "two"}}),
			RetiredFields:       rarely(s, []desk.CustomField{{Name: "card"}}),
			Locations:           someOf(s, "Lobby", "Annex"),
			Archived:            s.chance(5),
			CloseAfter:          rarely(s, s.upTo(desk.DefaultCloseAfter)),
			NeverClose:          s.chance(10),
			TicketsOnly:         s.chance(10),
			TeamEmail:           rarely(s, staffEmail("team")),
			EmailOptional:       s.flip(),
			NoForm:              s.flip(),
			NoUnverifiedAck:     s.flip(),
			RecordsText:         s.chance(80),
			FormTitle:           rarely(s, "Ask us"),
			FormPrompt:          rarely(s, "Your question"),

			ReferenceTopics:   rarely(s, []string{"renewals"}),
			DirectionalTopics: rarely(s, []string{"printing"}),

			Periods:          someOf(s, summer),
			StaffNotice:      rarely(s, "Fire drill at noon"),
			StaffNoticeUntil: s.now.Add(time.Hour),
		},
	}
}

func (s *simulation) setSetting() desk.Command {
	setting := oneOf(s, []desk.Setting{
		{Name: desk.NameSetting, Value: "Example Library"},
		{Name: desk.WebsiteSetting, Value: "https://library.example"},
		{Name: desk.PrivacySetting, Value: "https://library.example/privacy"},
		{Name: desk.AddressSetting, Value: "https://ask.library.example"},
		{Name: desk.DeadlineSetting, Value: "10s"},
		{Name: desk.CampusOnlySetting, Value: desk.SettingOn},
		{Name: desk.AutoOfflineSetting, Value: desk.SettingOn},
		{Name: desk.KeySavedSetting, Value: desk.SettingOn},
		{Name: desk.UrgentContactsSetting, Value: "lena ben"},
		{Name: desk.GroupSetting, Value: "reference digital"},
		{Name: desk.HelplineSetting, Value: "Call 555-0100."},
		{Name: desk.PushSetting, Value: "on"},
		{Name: desk.StaffMailSetting, Value: "on"},
		{Name: desk.StaffDomainSetting, Value: "library.example"},
		{Name: desk.SecondFactorSetting, Value: "admins"},
		{Name: desk.IdleDaysSetting, Value: "7"},
		{Name: desk.TextYearsSetting, Value: "1"},
		{Name: desk.StaffStatsSetting, Value: "on"},
		{Name: desk.KeepPaymentCardsSetting, Value: "on"},
		{Name: desk.BackupWatchSetting, Value: "on"},
		{Name: desk.MailboxSetting + "help", Value: s.id()},
		{Name: desk.StatsSetting, Value: s.hash()},
		{Name: desk.SynonymsSetting, Value: "renew, extend"},
	}...)
	if s.chance(20) {
		setting.Value = ""
	}
	return &desk.SetSetting{Setting: setting}
}

func (s *simulation) setWidget() desk.Command {
	return &desk.SetWidget{
		Widget: desk.Widget{
			Department: s.department(),
			Text:       maybe(s, "Ask us"),
			Color:      maybe(s, "#336699"),
			Left:       s.flip(),
			Offset:     maybe(s, s.upTo(80)),
			Locale:     s.locale(),
			Invite:     maybe(s, s.upTo(60)),
			InviteText: maybe(s, "Need help?"),
			Email:      rarely(s, staffEmail("help")),
			Phone:      rarely(s, libraryPhone),
		},
		Logo:       maybe(s, s.blob()),
		RemoveLogo: s.flip(),
	}
}

func (s *simulation) libraryGenerators() []generator {
	return []generator{
		{5, byLead, s.setDepartment},
		{1, byAdmin, func() desk.Command {
			return &desk.SetDepartment{Department: desk.Department{ID: "unused", Name: "Unused"}}
		}},
		{2, byAdmin, func() desk.Command {
			return &desk.ArchiveDepartment{ID: pickAny[desk.Department](s).ID, Archived: s.flip()}
		}},
		{1, byAdmin, func() desk.Command { return &desk.DeleteDepartment{ID: oneOf(s, "unused", s.department())} }},
		{1, byLead, s.setWidget},
		{8, byAdmin, s.setSetting},
		{2, byNode, s.setSetting},
		{1, byLead, func() desk.Command {
			return &desk.SetSpecialHours{Department: s.department(), Text: maybe(s, "2026-12-25 closed")}
		}},
		{1, byLead, func() desk.Command {
			return &desk.SetTicketPolicy{
				Department:          s.department(),
				ResponseTargetHours: maybe(s, s.upTo(8)),
				NoQuote:             s.flip(),
			}
		}},
		{1, byLead, func() desk.Command {
			return &desk.ChangeSites{
				Add:    someOf(s, "https://library.example", "https://*.campus.example"),
				Remove: someOf(s, "https://library.example"),
			}
		}},
		{2, byLead, func() desk.Command {
			return &desk.SetLibrary{Library: s.library(oneOf(s, "north", "south")), Adopt: s.chance(25)}
		}},
		{3, byLead, func() desk.Command { return &desk.ConfirmLibraryProfile{Library: pickAny[desk.Library](s).ID} }},
		{1, byAdmin, func() desk.Command {
			return &desk.RemoveLibrary{ID: pickAny[desk.Library](s).ID, To: s.libraryID()}
		}},
		{1, byNode, func() desk.Command {
			return &desk.RaiseLevel{Level: min(desk.FeatureLevel(s.state)+s.upTo(2), s.maxLevel)}
		}},
	}
}

func (s *simulation) retentionGenerators() []generator {
	return []generator{
		{1, byAdmin, func() desk.Command { return &desk.Erase{Chat: s.chat()} }},
		{1, byAdmin, func() desk.Command { return &desk.Erase{Ticket: s.ticket()} }},
		{2, byAdmin, func() desk.Command {
			person := desk.Person{
				Email: oneOf(s, "", s.email(), s.email()),
				Name:  maybe(s, s.name()),
				Card:  rarely(s, "21234000567890"),
				Phone: rarely(s, s.person.phone),
			}
			if person.Name != "" && person.Card != "" {
				person.Except = "Mary " + person.Name
			}
			return &desk.Erase{Person: person, Kept: maybe(s, "1 2 3 none"), KeptTexts: rarely(s, "rota faq")}
		}},
		{40, byNode, func() desk.Command {
			pick(s, func(e *desk.Erasure) bool { return e.Done == 0 })
			return &desk.ContinueErasure{}
		}},
		{2, byNode, func() desk.Command {
			return &desk.ConfirmErasure{Node: s.node(), Erasure: pickAny[desk.Erasure](s).ID}
		}},
		{1, byNode, func() desk.Command { return &desk.ForgetFiles{Hashes: []string{s.hash()}} }},
		{2, byNode, func() desk.Command { return &desk.Expire{} }},
	}
}

func (s *simulation) mailAccount() string { return pickAny[desk.MailAccount](s).ID }

func (s *simulation) setMailAccount() desk.Command {
	id := oneOf(s, "help", "music", desk.ConfiguredMail)
	stored := optional(s, func(a *desk.MailAccount) bool { return a.ID == id })
	account := desk.MailAccount{
		ID:          id,
		Address:     staffEmail(id),
		Departments: someOf(s, s.department()),
		Provider:    maybe(s, "microsoft"),
		Server:      s.id() + ".example:587",
		IMAP:        "imap.example:993",
		User:        maybe(s, id),
		SignIn:      oneOf(s, desk.MailPassword, desk.MailOAuth, desk.MailApp),
		Client:      "client",
		Relay:       maybe(s, "relay.example:25"),
		RelayTLS:    maybe(s, "starttls"),
		RelayUser:   maybe(s, id),
		SecretEnds:  rarely(s, s.now.Add(day)),
		Off:         s.chance(10),
		Version:     stored.Version,
	}
	account.UntrustedServers = someOf(s, account.Server, account.IMAP)
	return &desk.SetMailAccount{Account: account, Secret: maybe(s, s.blob())}
}

func (s *simulation) webhook() desk.Webhook {
	types := []desk.WebhookType{
		desk.ChatWaitingType,
		desk.ChatMissedType,
		desk.ChatClosedType,
		desk.TicketOpenedType,
		desk.TicketAnsweredType,
		desk.TicketClosedType,
		desk.HelpRequestedType,
		desk.WebhookAlert,
	}
	return desk.Webhook{
		ID: s.id(),
		Kind: oneOf(s,
			desk.WebhookJSON, desk.WebhookTeams, desk.WebhookSlack, desk.WebhookNtfy, desk.WebhookMatrix),
		Host:       "hooks.example",
		Sealed:     s.blob(),
		Types:      oneOf(s, types, someOf(s, types...)),
		Department: maybe(s, s.department()),
		Text:       s.flip(),
	}
}

func (s *simulation) integrationGenerators() []generator {
	return []generator{
		{3, byAdmin, s.setMailAccount},
		{1, byAdmin, func() desk.Command { return &desk.RemoveMailAccount{ID: s.mailAccount()} }},
		{1, byAdmin, func() desk.Command {
			return &desk.SetMailSecret{
				Account:  s.mailAccount(),
				Replaces: maybe(s, s.upTo(2)),
				Secret:   s.blob(),
			}
		}},
		{2, byAdmin, func() desk.Command {
			account := pick(s, (*desk.MailAccount).Unconfirmed)
			return &desk.ConfirmMailbox{Account: account.ID, Version: account.Version}
		}},
		{2, byNode, func() desk.Command {
			return &desk.ReportMailAccount{
				Account:   s.mailAccount(),
				Problem:   maybe(s, "login failed"),
				Permanent: s.flip(),
				Days:      rarely(s, s.upTo(30)),
			}
		}},
		{1, byNode, func() desk.Command {
			return &desk.SetMailTestResult{
				Result: desk.MailTestResult{
					Account:    s.mailAccount(),
					Sent:       s.flip(),
					Arrived:    s.flip(),
					Readable:   maybe(s, desk.MailTestYes),
					Plus:       maybe(s, desk.MailTestNo),
					AuthServID: maybe(s, "mx.example"),
				},
			}
		}},
		{1, byNode, func() desk.Command {
			return &desk.SetMailObservations{
				Observations: desk.MailObservations{
					Account:     s.mailAccount(),
					PlainSender: s.flip(),
					Copies:      maybe(s, "Sent"),
				},
			}
		}},

		{2, byAdmin, func() desk.Command { return &desk.AddWebhook{Webhook: s.webhook()} }},
		{2, byStaff, func() desk.Command {
			return oneOf(s,
				&desk.RequestHelp{},
				&desk.RequestHelp{Chat: optional[desk.Chat](s, nil).Number},
				&desk.RequestHelp{Ticket: optional[desk.Ticket](s, nil).Number})
		}},
		{1, byAdmin, func() desk.Command { return &desk.RemoveWebhook{ID: s.id()} }},
		{1, byAdmin, func() desk.Command { return &desk.SendTestWebhook{ID: s.id()} }},
		{1, byNode, func() desk.Command { return &desk.ConfigureWebhooks{Webhooks: someOf(s, s.webhook())} }},
		{3, byNode, func() desk.Command {
			message := pickAny[desk.WebhookMessage](s)
			return &desk.ReportWebhook{
				Webhook:  message.Webhook,
				Seq:      message.Seq,
				Term:     s.term,
				Answer:   oneOf(s, "200", "503"),
				Accepted: s.flip(),
				Skipped:  s.chance(10),
			}
		}},
	}
}

func (s *simulation) resealSecret() desk.Command {
	mail := optional[desk.MailSecret](s, nil)
	webhook := optional[desk.Webhook](s, nil)
	factor := optional[desk.SecondFactor](s, nil)
	certificate := optional[desk.CertificateItem](s, nil)
	browser := optional[desk.WebPushSubscription](s, nil)

	command := oneOf(s, []desk.ResealSecret{
		{Kind: desk.SecretMailAccount, ID: mail.Account, Old: mail.Sealed},
		{Kind: desk.SecretWebhook, ID: webhook.ID, Old: webhook.Sealed},
		{Kind: desk.SecretSecondFactor, ID: factor.Account, Old: factor.Secret},
		{Kind: desk.SecretCertificate, ID: certificate.Name, Old: certificate.Sealed},
		{Kind: desk.SecretPushKey, Old: optional[desk.PushKey](s, nil).Sealed},
		{Kind: desk.SecretWebPushSubscription, ID: browser.ID, Old: browser.Sealed},
	}...)
	s.noTarget = len(command.Old) == 0
	command.New = slices.Clone(command.Old)
	slices.Reverse(command.New)
	return &command
}

func (s *simulation) clusterGenerators() []generator {
	return []generator{
		// Membership
		{2, byAdmin, func() desk.Command {
			return &desk.CreateJoinToken{Hash: s.hash(), Expires: s.now.Add(time.Hour)}
		}},
		{4, byNode, func() desk.Command {
			return &desk.AdmitNode{
				Token:   s.hash(),
				Node:    oneOf(s, "n1", "n2", "n3"),
				Address: "node.example:7000",
				Key:     s.hash(),
				Level:   s.maxLevel,
			}
		}},
		{2, byNode, func() desk.Command {
			up := &desk.NodeUp{
				Node:        s.node(),
				Incarnation: s.id(),
				Chats:       someOf(s, optional[desk.Chat](s, nil).Number),
				URL:         maybe(s, "https://node.example"),
				Level:       s.maxLevel,
			}
			for _, session := range matching(s, func(*desk.Session) bool { return s.chance(80) }) {
				up.Sessions = append(up.Sessions, session.ID)
			}
			return up
		}},
		{1, byNode, func() desk.Command {
			node := pickAny[desk.Node](s)
			return &desk.NodeDown{Node: node.ID, Incarnation: node.Incarnation}
		}},
		{1, byAdmin, func() desk.Command { return &desk.RemoveNode{Node: oneOf(s, "n1", "n2", "n3")} }},
		{1, byNode, func() desk.Command { return &desk.RecoverDesk{Keep: maybe(s, "n0")} }},
		{1, byNode, func() desk.Command { return desk.NextDigestCheck(s.state) }},
		{1, byNode, func() desk.Command { return &desk.FireTimer{Timer: pickAny[desk.Timer](s)} }},

		// Time
		{1, byNode, func() desk.Command {
			return &desk.JumpTime{From: s.now.Add(oneOf(s, -6*day, -time.Hour, ifUntidy(s, time.Hour, 0)))}
		}},
		{1, byAdmin, func() desk.Command { return &desk.ConfirmTime{Time: s.now.Add(-maybe(s, time.Hour))} }},

		// Keys and certificates
		{12, byNode, s.resealSecret},
		{1, byNode, func() desk.Command {
			return &desk.SetAlertTargets{Targets: desk.AlertTargets{Node: s.node(), Sealed: maybe(s, s.blob())}}
		}},
		{1, byAdmin, func() desk.Command { return &desk.SetCA{Cert: s.blob(), Key: s.blob()} }},
		{1, byAdmin, func() desk.Command {
			return &desk.ReplaceDeskKey{
				Hash:  s.hash(),
				Cert:  s.blob(),
				CA:    s.blob(),
				Older: s.blob(),
				Last:  maybe(s, s.hash()),
			}
		}},
		{6, byNode, func() desk.Command {
			return &desk.ConfirmDeskKey{
				Node:  pickAny[desk.Node](s).ID,
				Hash:  pickAny[desk.DeskKey](s).Hash,
				Using: s.flip(),
			}
		}},
		{1, byNode, func() desk.Command {
			return &desk.SetCertificateItem{Name: oneOf(s, "acme", "acme/key"), Sealed: maybe(s, s.blob())}
		}},
		{1, byNode, func() desk.Command { return &desk.LockCertificate{Name: "acme", Holder: s.node()} }},
		{1, byNode, func() desk.Command { return &desk.UnlockCertificate{Name: "acme", Holder: s.node()} }},

		// Backups
		{1, byNode, func() desk.Command {
			return &desk.BeginBackup{Node: s.node(), Last: optional[desk.BackupStatus](s, nil).Begun}
		}},
		{1, byNode, func() desk.Command {
			return &desk.ReportBackup{
				Begun:   pickAny[desk.BackupStatus](s).Begun,
				Dir:     "backups",
				Size:    100,
				Problem: maybe(s, "disk full"),
			}
		}},
	}
}
