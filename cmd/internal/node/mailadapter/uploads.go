// SPDX-License-Identifier: Apache-2.0

package mailadapter

import (
	"context"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// StoreUploads stores the attachments of a ticket from the staff API.
func (m Mailer) StoreUploads(ctx context.Context, q *desk.AskQuestion, uploads []desk.UploadedFile) error {
	var files []mail.File
	for _, f := range uploads {
		files = append(files, mail.File{Name: f.Name, Type: f.Type, Data: f.Data})
	}
	return m.Bridge.StoreFiles(ctx, q, files)
}
