// SPDX-License-Identifier: Apache-2.0

// Package mailadapter adapts the mail service to the configuration file and to the interfaces of
// the web front ends.
package mailadapter

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"refdesk/bridge"
	"refdesk/bridge/mail"
	"refdesk/bridge/maildial"
	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/widget"
)

// LoadConfig returns the configured mail settings, with passwords and DKIM keys read from their
// files.
func LoadConfig(cfg config.Config) (l bridge.LocalConfig, err error) {
	var errP, errI error
	m := cfg.Mail
	a := &l.Account
	l.FromName = m.FromName
	l.DKIM, err = dkimKeys(m)
	a.Password, errP = config.ReadSecret("mail.password_file", m.PasswordFile)
	a.IMAPPassword, errI = config.ReadSecret("mail.imap_password_file", m.IMAPPasswordFile)
	a.Server = m.Server
	a.TLS = maildial.TLSMode(m.TLS, m.Server)
	a.User = m.User
	if m.IMAP != "" {
		a.IMAP = m.IMAP
		a.IMAPTLS = maildial.TLSMode(m.TLS, m.IMAP)
		a.IMAPUser = m.IMAPUser
		a.Folder = m.IMAPFolder
	}

	return l, errors.Join(err, errP, errI)
}

// PasswordsModTime returns the latest modification time of the SMTP and IMAP password files.
func PasswordsModTime(m config.Mail) (last time.Time) {
	for _, file := range []string{m.PasswordFile, m.IMAPPasswordFile} {
		if info, err := os.Stat(file); err == nil && info.ModTime().After(last) {
			last = info.ModTime()
		}
	}
	return last
}

// dkimKeys reads the configured DKIM signing keys.
func dkimKeys(m config.Mail) (keys []smtpclient.DKIMKey, err error) {
	for _, file := range m.DKIMKeys {
		k, err := smtpclient.ReadDKIMKey(file)
		if err != nil {
			return nil, fmt.Errorf("mail.dkim_keys: %w", err)
		}
		keys = append(keys, k)
	}
	return keys, nil
}

// Mailer adapts the mail service to the interfaces of the web front ends.
type Mailer struct{ Bridge *bridge.Bridge }

// Notify implements adminops.Mailer.
func (m Mailer) Notify(ctx context.Context, l desk.SystemMail) error {
	if l.ID != "" {
		return m.Bridge.QueueOnce(ctx, l)
	}
	return m.Bridge.Queue(ctx, l)
}

// Status reports whether outgoing email works.
func (m Mailer) Status(ctx context.Context) (adminops.MailStatus, error) {
	why, captured, err := m.Bridge.MailProblem(ctx)
	return adminops.MailStatus{None: captured, Problem: why}, err
}

// StoreFiles implements widget.FileStore. It stores the files attached to a question form.
func (m Mailer) StoreFiles(ctx context.Context, q *desk.AskQuestion, all []widget.FormFile) error {
	var files []mail.File
	for _, f := range all {
		files = append(files, mail.File{Name: f.Name, Type: f.Type, Data: f.Data})
	}
	return m.Bridge.StoreFiles(ctx, q, files)
}
