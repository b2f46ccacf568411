// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"fmt"
	"html/template"
	"io"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"time"

	"refdesk/bridge"
	"refdesk/bridge/mail"
	"refdesk/bridge/mailserver"
	"refdesk/bridge/outbox"
	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/gateway/manage"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/tickets"
	"refdesk/gateway/web/widget"
)

// mailKeys returns the desk's keys for mail, each with a letter: the first key that the desk had is 'a', the next one 'b'.
func mailKeys(keys keyring) []mail.Key {
	out := []mail.Key{{ID: 'a' + byte(len(keys.older)), Secret: keys.key}}
	for i, k := range keys.older {
		out = append(out, mail.Key{ID: out[0].ID - 1 - byte(i), Secret: k})
	}
	return out
}

// newMail creates the mail service of a node on the socket that it listens on, nil for none. The service closes it.
func (n *Node) newMail(socket net.Listener) (*bridge.Bridge, error) {
	cfg, m := n.cfg, n.cfg.Mail
	own, err := localMail(cfg)
	if err != nil {
		return nil, err
	}
	alarms, err := cfg.AlarmTargets()
	if err != nil {
		return nil, fmt.Errorf("alarm.targets: %w", err)
	}
	applied, err := readApplied(filepath.Join(cfg.Desk.Dir, appliedFile))
	if err != nil {
		return nil, err
	}
	c := bridge.Config{
		Shared: applied[mailAccountValue].Value != "",
		Node:   cfg.Cluster.ID, Domain: cfg.MailDomain(), Local: own, DeskKeys: mailKeys(n.keys),
		SecretBox: n.sealing.box(desk.SecretMailAccount), SignInBox: n.sealing.formBox(desk.SecretMailAccount),
		KeyExpired: n.sealing.mailKeyExpired,
		Alarms:     alarms, Board: func() string { return n.web.StaffURL(n.staffURL()) + "/board" },
		InnerNetworks: func() []netip.Prefix { return prefixes(n.file().Alarm.Networks) },
		FileURL:       func(f *desk.File) string { return web.FileURL(n.web.FilesURL(n.filesURL()), f.ID, f.Name) },
		Listen:        socket, LMTP: m.LMTP, MaxSize: int64(m.MaxSize) << 20, Log: n.log, NoAccounts: !m.Accounts, DNS: net.DefaultResolver,
		Capture: n.isDemo(),
	}
	if socket != nil && !onLoopback(socket) { // there it protects nothing, and programs would refuse a certificate for other names
		c.StartTLS = n.certificate.config()
	}
	return bridge.New(c, n.store, n.store, n.store.Files)
}

// localMail returns the mail settings of a configuration, with the passwords and keys from the files that it names.
func localMail(cfg config.Config) (l bridge.Local, err error) {
	var errP, errI error
	m, a := cfg.Mail, &l.Account
	l.FromName = m.FromName
	l.DKIM, err = dkimKeys(m)
	a.Password, errP = config.ReadSecret("mail.password_file", m.PasswordFile)
	a.IMAPPassword, errI = config.ReadSecret("mail.imap_password_file", m.IMAPPasswordFile)
	a.Server, a.TLS, a.User = m.Server, mailserver.Mode(m.TLS, m.Server), m.User
	if m.IMAP != "" {
		a.IMAP, a.IMAPTLS, a.IMAPUser, a.Folder = m.IMAP, mailserver.Mode(m.TLS, m.IMAP), m.IMAPUser, m.IMAPFolder
	}
	return l, errors.Join(err, errP, errI)
}

// changeMail applies another configuration to the mail service. The desk's addresses, and what listens for mail, wait for the next start.
func (n *Node) changeMail(ctx context.Context, cfg config.Config) error {
	own, err := localMail(cfg)
	if err != nil {
		return err
	}
	return n.mail.Change(ctx, own)
}

// passwordsChanged returns when the password files of the mail servers were last written.
func passwordsChanged(m config.Mail) (last time.Time) {
	for _, file := range []string{m.PasswordFile, m.IMAPPasswordFile} {
		if info, err := os.Stat(file); err == nil && info.ModTime().After(last) {
			last = info.ModTime()
		}
	}
	return last
}

// dkimKeys reads the keys that sign mails.
func dkimKeys(m config.Mail) (keys []outbox.DKIMKey, err error) {
	for _, file := range m.DKIMKeys {
		k, err := outbox.ReadDKIMKey(file)
		if err != nil {
			return nil, fmt.Errorf("mail.dkim_keys: %w", err)
		}
		keys = append(keys, k)
	}
	return keys, nil
}

// mailer is the mail service as the pages use it.
type mailer struct{ b *bridge.Bridge }

// Notify implements manage.Mailer.
func (m mailer) Notify(ctx context.Context, l desk.Letter) error {
	if l.ID != "" {
		return m.b.QueueOnce(ctx, l)
	}
	return m.b.Queue(ctx, l)
}

// post returns whether mail leaves the desk.
func (m mailer) post(ctx context.Context) (manage.MailStatus, error) {
	why, captured, err := m.b.MailProblem(ctx)
	return manage.MailStatus{None: captured, Problem: why}, err
}

// Keep implements widget.FileKeeper: it keeps a file that comes with a question from the library's own form.
func (m mailer) Keep(ctx context.Context, q *desk.AskQuestion, f widget.FormFile) error {
	return m.b.KeepFile(ctx, q, mail.File{Name: f.Name, Type: f.Type, Data: f.Data})
}

// originals shows the staff pages tickets' mails as they arrived.
type originals struct{ desk.Blobs }

// Read implements tickets.Originals.
func (o originals) Read(ctx context.Context, hash string, picture func(file int) string) ([]tickets.MailView, error) {
	raw, _, err := o.Open(ctx, hash)
	if err != nil {
		return nil, err
	}
	defer func() { _ = raw.Close() }()
	m := mail.Parse(ctx, raw)
	pages := []tickets.MailView{mailView(m, m.Attachments, 0, picture)}
	forwarded := 0
	for i, a := range m.Attachments {
		if forwarded < len(m.Forwarded) && a.In == 0 && (a.Type == "message/rfc822" || a.Type == "message/global") {
			pages = append(pages, mailView(m.Forwarded[forwarded], m.Attachments, i+1, picture))
			forwarded++
		}
	}
	return pages, nil
}

// mailView prepares a mail for a page. In says which forwarded mail it is, by the number of its attachment.
func mailView(m *mail.Message, files []mail.Attachment, in int, picture func(file int) string) tickets.MailView {
	page := m.Page(func(id string) string {
		for i, a := range files {
			if a.In == in && strings.EqualFold(a.ContentID, id) {
				return picture(i)
			}
		}
		return ""
	})
	v := tickets.MailView{Subject: m.Subject, Remote: page.Remote, Body: template.HTML(page.HTML)} //nolint:gosec // our own tags
	for _, f := range []tickets.MailField{
		{Name: "From", Value: mailNames(m.From)},
		{Name: "Reply to", Value: mailNames(m.ReplyTo)},
		{Name: "To", Value: mailNames(m.To)},
		{Name: "Copy to", Value: mailNames(m.Cc)},
		{Name: "Date", Value: m.Header.Text("Date")},
	} {
		if f.Value != "" {
			v.Fields = append(v.Fields, f)
		}
	}
	return v
}

// maxNames limits how many addresses a field shows.
const maxNames = 30

func mailNames(all []mail.Address) string {
	if len(all) > maxNames {
		return addressList(all[:maxNames]) + ", …"
	}
	return addressList(all)
}

func addressList(all []mail.Address) string {
	var names []string
	for _, a := range all {
		names = append(names, a.String())
	}
	return strings.Join(names, ", ")
}

// Attachment implements tickets.Originals.
func (o originals) Attachment(ctx context.Context, hash string, file int, w io.Writer) error {
	return mail.Extract(ctx, func() (io.ReadCloser, error) {
		f, _, err := o.Open(ctx, hash)
		return f, err
	}, file, w)
}
