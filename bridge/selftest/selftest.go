// SPDX-License-Identifier: Apache-2.0

// Package selftest detects a mail account's capabilities by sending messages to the account itself.
//
// It sends up to four probes: an ordinary message, and one each with a different envelope sender, a
// plus address and a different From, which servers may reject or rewrite. The received headers show
// which Authentication-Results to trust. It also checks the domain's SPF, DKIM and DMARC setup.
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
	"refdesk/bridge/mail/mimeparse"
	"refdesk/bridge/maildial"
	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// Account is the account under test.
type Account struct {
	ID       string
	Address  string
	Bounce   string // VERP envelope sender to try; optional
	Other    string // alternative From address to try; optional
	Instance string // value for inbox.TestHeader
	Provider string // as in desk.MailAccount
	SMTP     smtpclient.Config
	IMAP     inbox.IMAPConfig // without an Address, delivery is not checked
	DNS      Resolver         // nil = the domain's records are not looked up
}

// Resolver looks up DNS TXT records.
type Resolver interface {
	LookupTXT(ctx context.Context, name string) ([]string, error)
}

const (
	deliveryTimeout = time.Minute
	pollInterval    = 2 * time.Second
	// stragglerTimeout is how long to wait for the other probes after the ordinary one has arrived.
	// Some servers silently drop email to plus addresses.
	stragglerTimeout = 10 * time.Second
)

// probe is one test message.
type probe struct {
	id       string
	accepted bool // by the SMTP server
	err      error
	found    inbox.LookupResult
	mail     *mail.Message // as it arrived
}

// Run tests the account. Errors are reported in the results.
func Run(ctx context.Context, a Account) desk.MailTestResult {
	f := desk.MailTestResult{Account: a.ID}
	transport := (&smtpclient.Route{Config: a.SMTP}).Connection()
	defer func() { _ = transport.Close() }()

	send := func(envelope, from, to string) *probe {
		p := &probe{id: a.newMessageID()}
		r, err := transport.Send(ctx, smtpclient.Mail{
			From: envelope,
			To:   []string{to},
			Body: a.probeMessage(p.id, from, to),
		}, smtpclient.Hooks{})

		p.accepted = err == nil && len(r.Refused)+len(r.Later) == 0
		p.err = err
		return p
	}

	plain := send(a.Address, a.Address, a.Address)
	if !plain.accepted {
		f.Why = failureReason(plain.err)
		f.Advice = append(refusedAdvice(a, f.Why), domainAdvice(ctx, a, nil)...)
		a.checkReadable(ctx, &f)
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

	var mailboxAdvice []string // advice on the mailbox
	if a.IMAP.Address == "" {
		f.Why = "this account has no mailbox to read, so delivery can't be checked"
	} else if err := a.checkMailbox(ctx, all, &mailboxAdvice); err != nil {
		f.Why = maildial.OneLine(err.Error())
	} else if plain.mail == nil {
		f.Why = "the email was accepted, but has not arrived in the mailbox"
	}

	f.Arrived = plain.mail != nil
	returnPathKept := func(m *mail.Message) bool {
		return strings.Contains(strings.ToLower(m.Header.Raw("Return-Path")), strings.ToLower(a.Bounce))
	}
	if bounce != nil && (!bounce.accepted || (bounce.mail != nil && !returnPathKept(bounce.mail))) {
		f.Envelope = a.Address
	}
	if other != nil && (!other.accepted || (other.mail != nil && !strings.EqualFold(other.mail.FromAddress().Addr, a.Other))) {
		f.From = a.Address
	}

	if f.Arrived {
		f.Plus = testOutcome(tagged.mail != nil)
		f.Copies = testOutcome(plain.found.Sent)
		f.AuthServID, f.Hosts = detectAuthServer(plain.mail)
	} else if !tagged.accepted {
		f.Plus = desk.MailTestNo
	}

	f.Advice = slices.Concat(advice(a, f), domainAdvice(ctx, a, plain.mail), mailboxAdvice)
	return f
}

// SendTo sends one test message to another address. A server that denies relaying passes Run,
// because it accepts mail for its own mailboxes.
func SendTo(ctx context.Context, a Account, to string) error {
	transport := (&smtpclient.Route{Config: a.SMTP}).Connection()
	defer func() { _ = transport.Close() }()

	from := cmp.Or(a.SMTP.From, a.Address)
	_, err := transport.Send(ctx, smtpclient.Mail{
		From: cmp.Or(a.SMTP.EnvelopeFrom, from),
		To:   []string{to},
		Body: a.probeMessage(a.newMessageID(), from, mimeparse.WireAddress(to)),
	}, smtpclient.Hooks{})
	if err != nil {
		return errors.New(failureReason(err))
	}
	return nil
}

func (a Account) newMessageID() string {
	return "<selftest." + strings.ToLower(rand.Text()) + "@" + domain(a.Address) + ">"
}

func testOutcome(yes bool) desk.MailTestOutcome {
	if yes {
		return desk.MailTestYes
	}
	return desk.MailTestNo
}

// probeMessage builds a test message.
func (a Account) probeMessage(id, from, to string) []byte {
	return []byte(strings.Join([]string{
		"From: <" + from + ">",
		"To: <" + to + ">",
		"Subject: Test of the mail account",
		"Date: " + time.Now().Format(time.RFC1123Z),
		"Message-ID: " + id,
		"Auto-Submitted: auto-generated",
		inbox.TestHeader + ": " + a.Instance,
		"MIME-Version: 1.0",
		"Content-Type: text/plain; charset=utf-8",
		"",
		"The help desk sent this email to test its mail account.",
		"No reply is needed, and you can delete it.",
		"",
	}, "\r\n"))
}

// checkReadable records whether the mailbox opens, for a test that could send no probe.
func (a Account) checkReadable(ctx context.Context, f *desk.MailTestResult) {
	if a.IMAP.Address == "" {
		return
	}

	box, err := inbox.Open(ctx, a.IMAP)
	if err == nil {
		defer box.Close()
		_, err = box.FindMessages([]string{a.newMessageID()}) // Exchange accepts the login even without access
	}

	f.Readable = testOutcome(err == nil)
	if err != nil {
		f.Advice = append(f.Advice, "The mailbox can't be read either: "+maildial.OneLine(err.Error())+".")
	}
}

// checkMailbox waits for the probes, tries moving the ordinary one, and deletes them all. It
// appends any problems to advice.
func (a Account) checkMailbox(ctx context.Context, all []*probe, advice *[]string) error {
	box, err := inbox.Open(ctx, a.IMAP)
	if err != nil {
		return err
	}
	defer box.Close()

	var ids []string
	for _, p := range all {
		if p.accepted {
			ids = append(ids, p.id)
		}
	}

	if err := await(ctx, box, all, ids); err != nil {
		return err
	}

	if all[0].mail != nil {
		if err := box.MoveToDone(all[0].id); err != nil {
			*advice = append(*advice, "The desk can't move mail to the folder Refdesk/Done, so mail that it has read stays where it arrives: "+maildial.OneLine(err.Error())+".")
		}
	}

	_ = box.Remove(ids) // the mailbox reader files any probe that is left
	if folder, n, err := box.JunkFolder(); err == nil && n > 0 {
		*advice = append(*advice, fmt.Sprintf("Emails in the folder %.100s, which the desk doesn't read: %d. If patrons' questions are among them, move "+
			"those to the inbox, and they become tickets.", maildial.OneLine(folder), n))
	}
	return nil
}

// await polls until all probes have arrived or the timeout expires.
func await(ctx context.Context, box *inbox.TestSession, all []*probe, ids []string) error {
	end := time.Now().Add(deliveryTimeout)
	for {
		found, err := box.FindMessages(ids)
		if err != nil {
			return err
		}

		left := 0
		for _, p := range all {
			p.found = found[p.id]
			if p.mail == nil && p.found.Header != nil {
				p.mail = mail.Parse(ctx, bytes.NewReader(p.found.Header))
				if soon := time.Now().Add(stragglerTimeout); p == all[0] && soon.Before(end) {
					end = soon
				}
			}

			if p.accepted && p.mail == nil {
				left++
			}
		}

		if left == 0 || time.Now().After(end) {
			return nil
		}
		if !lifetime.Sleep(ctx, pollInterval) {
			return ctx.Err()
		}
	}
}

var receivedBy = regexp.MustCompile(`(?i)\bby\s+([a-z0-9._-]+)`)

// detectAuthServer returns the provider's authserv-id and server domains. Every hop of a message to
// oneself belongs to the provider.
func detectAuthServer(m *mail.Message) (name string, hosts []string) {
	for _, f := range m.Header {
		switch strings.ToLower(f.Name) {
		case "received":
			by := receivedBy.FindStringSubmatch(f.Value)
			if by == nil {
				continue
			}
			if host := mimeparse.Organisation(by[1]); !slices.Contains(hosts, host) && len(hosts) < 10 {
				hosts = append(hosts, host)
			}
		case "authentication-results":
			if name == "" {
				name = cmp.Or(mimeparse.ParseAuthResults(f.Value).ServID, desk.NoAuthServID)
			}
		}
	}

	if name == "" {
		return "", nil
	}
	return name, hosts
}

func failureReason(err error) string {
	if e, ok := errors.AsType[*smtpclient.Error](err); ok {
		return e.Why
	}
	if err == nil {
		return "the server refuses the account's own address"
	}
	return maildial.OneLine(err.Error())
}

func domain(address string) string {
	_, d, _ := strings.Cut(address, "@")
	return strings.ToLower(d)
}

// refusedAdvice suggests a fix for a failure to send.
func refusedAdvice(a Account, why string) []string {
	if strings.Contains(why, "not owned by user") || strings.Contains(why, "SendAsDenied") {
		return []string{fmt.Sprintf("Ask the mail administrators to let %s send as %s.", cmp.Or(a.SMTP.User, "this account"), a.Address)}
	}
	if strings.Contains(why, "SmtpClientAuthentication") {
		return []string{"If your organisation forbids SMTP AUTH, send through its relay: refdesk mail set " + a.ID + " --relay HOST:PORT"}
	}
	return nil
}

// advice explains the restrictions that the test found.
func advice(a Account, f desk.MailTestResult) []string {
	var out []string
	if f.Plus == desk.MailTestNo {
		local, d, _ := strings.Cut(a.Address, "@")
		out = append(out, fmt.Sprintf("Mail for %s+anything@%s doesn't arrive. Answers find their ticket in other ways, but this one is the surest: ask the mail administrators to allow plus-addresses (in Postfix: recipient_delimiter = +).", local, d))
	}
	if f.From != "" {
		out = append(out, fmt.Sprintf("The server lets this account write from %s only, not from %s. To change that, ask the mail administrators for the right to send as that address.", a.Address, a.Other))
	}

	return out
}
