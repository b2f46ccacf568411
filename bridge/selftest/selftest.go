// SPDX-License-Identifier: Apache-2.0

// Package selftest finds out what a mail account can do: the desk writes to itself and looks at what arrives.
//
// Four mails go out. One is ordinary; each of the others tries one thing that servers may refuse or change: another envelope sender,
// an address with a plus, another of the desk's addresses in From. What the servers have written into their headers tells whose word
// about senders counts. The records of the sender's domain tell what other people's servers will make of its mail.
package selftest

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"refdesk/bridge/inbox"
	"refdesk/bridge/mail"
	"refdesk/bridge/mailserver"
	"refdesk/bridge/outbox"
	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// Account is the account that is tried.
type Account struct {
	ID       string
	Address  string
	Bounce   string // the envelope sender that the desk would like to use; "" = none but Address
	Other    string // another address that the desk writes from; "" = none
	Instance string // the desk's name for itself
	Provider string // as in desk.MailAccount
	SMTP     outbox.Config
	IMAP     inbox.IMAPConfig // without an Address nobody can see what arrives
	DNS      Resolver         // nil = the domain's records are not looked up
}

// Resolver looks records up.
type Resolver interface {
	LookupTXT(ctx context.Context, name string) ([]string, error)
}

const (
	patience = time.Minute // how long a mail may take
	lookEach = 2 * time.Second
	// stragglers is how long the other mails may take once the ordinary one is there. A server that throws plus-addresses away says
	// nothing.
	stragglers = 10 * time.Second
)

// probe is one of the mails.
type probe struct {
	id    string
	taken bool // the server took it
	err   error
	found inbox.Found
	mail  *mail.Message // as it arrived
}

// Run tries the account. Whatever goes wrong is a finding.
func Run(ctx context.Context, a Account) desk.MailFindings {
	f := desk.MailFindings{Account: a.ID}
	way := (&outbox.Way{Config: a.SMTP}).Connection()
	defer func() { _ = way.Close() }()
	send := func(envelope, from, to string) *probe {
		p := &probe{id: "<selftest." + strings.ToLower(rand.Text()) + "@" + domain(a.Address) + ">"}
		r, err := way.Send(ctx, outbox.Mail{From: envelope, To: []string{to}, Body: a.letter(p.id, from, to)}, outbox.Hooks{})
		p.taken, p.err = err == nil && len(r.Refused)+len(r.Later) == 0, err
		return p
	}
	plain := send(a.Address, a.Address, a.Address)
	if !plain.taken {
		f.Why = why(plain.err)
		f.Advice = append(refusedAdvice(a, f.Why), domainAdvice(ctx, a, nil)...)
		return f
	}
	f.Sent = true
	all := []*probe{plain, send(a.Address, a.Address, mail.WithTag(a.Address, "selftest"))}
	tagged := all[1]
	var bounce, other *probe
	if a.Bounce != "" {
		bounce = send(a.Bounce, a.Address, a.Address)
		all = append(all, bounce)
	}
	if a.Other != "" {
		other = send(a.Address, a.Other, a.Address)
		all = append(all, other)
	}
	var seen []string // advice on the mailbox
	if a.IMAP.Address == "" {
		f.Why = "the desk reads no mailbox of this account, so it can't see what arrives"
	} else if err := a.visit(ctx, all, &seen); err != nil {
		f.Why = mailserver.OneLine(err.Error())
	} else if plain.mail == nil {
		f.Why = "the e-mail was accepted, but has not arrived in the mailbox"
	}
	f.Arrived = plain.mail != nil
	if bounce != nil && (!bounce.taken || bounce.mail != nil && !strings.Contains(strings.ToLower(bounce.mail.Header.Raw("Return-Path")), strings.ToLower(a.Bounce))) {
		f.Envelope = a.Address
	}
	if other != nil && (!other.taken || other.mail != nil && !strings.EqualFold(other.mail.FromAddress().Addr, a.Other)) {
		f.From = a.Address
	}
	if f.Arrived {
		f.Plus, f.Copies = fact(tagged.mail != nil), fact(plain.found.Sent)
		f.AuthServID, f.Hosts = verdicts(plain.mail)
	} else if !tagged.taken {
		f.Plus = desk.MailFactNo
	}
	f.Advice = slices.Concat(advice(a, f), domainAdvice(ctx, a, plain.mail), seen)
	return f
}

func fact(yes bool) desk.MailFact {
	if yes {
		return desk.MailFactYes
	}
	return desk.MailFactNo
}

// letter is one of the mails.
func (a Account) letter(id, from, to string) []byte {
	return []byte(strings.Join([]string{
		"From: <" + from + ">", "To: <" + to + ">", "Subject: Test of the mail account", "Date: " + time.Now().Format(time.RFC1123Z), "Message-ID: " + id,
		"Auto-Submitted: auto-generated", inbox.TestHeader + ": " + a.Instance, "MIME-Version: 1.0", "Content-Type: text/plain; charset=utf-8", "",
		"The help desk has sent this e-mail to itself, to see what its mail server does with it.", "Nobody has to answer, and it may be deleted.", "",
	}, "\r\n"))
}

// visit looks into the mailbox as the desk does when it reads it: it waits for the mails, files the ordinary one and removes all. It adds
// advice on what it sees there.
func (a Account) visit(ctx context.Context, all []*probe, advice *[]string) error {
	box, err := inbox.Open(ctx, a.IMAP)
	if err != nil {
		return err
	}
	defer box.Close()
	var ids []string
	for _, p := range all {
		if p.taken {
			ids = append(ids, p.id)
		}
	}
	if err := await(ctx, box, all, ids); err != nil {
		return err
	}
	if all[0].mail != nil {
		if err := box.File(all[0].id); err != nil {
			*advice = append(*advice, "The desk can't move mail to the folder Refdesk/Done, so mail that it has read stays where it arrives: "+mailserver.OneLine(err.Error())+".")
		}
	}
	// The desk's own reader may be filing some of them at this moment; they are small, and marked as tests.
	_ = box.Remove(ids)
	if folder, n, err := box.Junk(); err == nil && n > 0 {
		*advice = append(*advice, fmt.Sprintf("E-mails in the folder %.100s, which the desk doesn't read: %d. If patrons' questions are among them, move "+
			"those to the inbox, and they become tickets.", mailserver.OneLine(folder), n))
	}
	return nil
}

// await looks until all mails are there, or it has been long enough.
func await(ctx context.Context, box *inbox.TestSession, all []*probe, ids []string) error {
	end := time.Now().Add(patience)
	for {
		found, err := box.Look(ids)
		if err != nil {
			return err
		}
		left := 0
		for _, p := range all {
			p.found = found[p.id]
			if p.mail == nil && p.found.Header != nil {
				p.mail = mail.Parse(ctx, bytes.NewReader(p.found.Header))
				if soon := time.Now().Add(stragglers); p == all[0] && soon.Before(end) {
					end = soon
				}
			}
			if p.taken && p.mail == nil {
				left++
			}
		}
		if left == 0 || time.Now().After(end) {
			return nil
		}
		if !lifetime.Sleep(ctx, lookEach) {
			return ctx.Err()
		}
	}
}

var receivedBy = regexp.MustCompile(`(?i)\bby\s+([a-z0-9._-]+)`)

// verdicts reads who judges senders at the provider, and what its servers are called. All servers that a mail to oneself passes are
// the provider's.
func verdicts(m *mail.Message) (name string, hosts []string) {
	for _, f := range m.Header {
		switch strings.ToLower(f.Name) {
		case "received":
			by := receivedBy.FindStringSubmatch(f.Value)
			if by == nil {
				continue
			}
			if host := mail.Organisation(by[1]); !slices.Contains(hosts, host) && len(hosts) < 10 {
				hosts = append(hosts, host)
			}
		case "authentication-results":
			if name == "" {
				name = cmp.Or(mail.ParseAuthResults(f.Value).ServID, desk.NoAuthServID)
			}
		}
	}
	if name == "" {
		return "", nil
	}
	return name, hosts
}

func why(err error) string {
	if e, ok := errors.AsType[*outbox.Error](err); ok {
		return e.Why
	}
	if err == nil {
		return "the server refuses the account's own address"
	}
	return mailserver.OneLine(err.Error())
}

func domain(address string) string {
	_, d, _ := strings.Cut(address, "@")
	return strings.ToLower(d)
}

// refusedAdvice says what may help when no mail leaves.
func refusedAdvice(a Account, why string) []string {
	if strings.Contains(why, "not owned by user") || strings.Contains(why, "SendAsDenied") {
		return []string{fmt.Sprintf("Ask the mail administrators to let %s send as %s.", cmp.Or(a.SMTP.User, "this account"), a.Address)}
	}
	return nil
}

// advice says what the findings mean for the desk.
func advice(a Account, f desk.MailFindings) []string {
	var out []string
	if f.Plus == desk.MailFactNo {
		local, d, _ := strings.Cut(a.Address, "@")
		out = append(out, fmt.Sprintf("Mail for %s+anything@%s doesn't arrive. Answers find their ticket in other ways, but this one is the surest: ask the mail administrators to allow plus-addresses (in Postfix: recipient_delimiter = +).", local, d))
	}
	if f.From != "" {
		out = append(out, fmt.Sprintf("The server lets this account write from %s only, not from %s. To change that, ask the mail administrators for the right to send as that address.", a.Address, a.Other))
	}
	return out
}
