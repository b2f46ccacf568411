// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"

	"refdesk/bridge/mail"
	"refdesk/bridge/sms"
	"refdesk/cluster/desk"
)

// SMS returns the service for text messages, which runs as part of the Bridge. It requires
// Config.PublicURL and Config.FileURL.
func (b *Bridge) SMS() *sms.Service { return b.sms }

func (b *Bridge) newSMS() *sms.Service {
	return sms.New(sms.Config{
		Node:         b.cfg.Node,
		Box:          b.box,
		HashKey:      b.mailboxKey,
		Disabled:     b.cfg.NoAccounts || b.cfg.PublicURL == nil,
		PublicURL:    b.cfg.PublicURL,
		FileURL:      b.cfg.FileURL,
		KeepFiles:    b.keepSMSFiles,
		AllowPrivate: b.cfg.allowsPrivate,
		Now:          b.cfg.Now,
		Log:          b.cfg.Log,
	}, b.store)
}

// keepSMSFiles stores a text's attachments in the same container as those of a web form.
func (b *Bridge) keepSMSFiles(ctx context.Context, x *desk.IngestSMS, files []mail.File) error {
	stored := desk.AskQuestion{Question: "Attachments of a text message"}
	err := b.keepFiles(ctx, &stored, stored.Question, files)
	x.Blob = stored.Blob
	x.BlobSize = stored.BlobSize
	x.Files = stored.Files
	return err
}
