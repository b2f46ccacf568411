// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
)

// addFieldsForm adds the form of custom fields to a transcript, if the user may edit any. The fields
// in the form leave the list of details.
func (b *Board) addFieldsForm(ctx context.Context, actor desk.Actor, c *chatData) error {
	if !slices.ContainsFunc(c.Head.Commands, func(x command) bool { return x.Name == console.FieldsCommand }) {
		return nil
	}

	f, err := b.Console.Form(ctx, actor, consoleConversation(c.Head.Chat), console.FieldsCommand)
	if err != nil || len(f.Fields) == 0 {
		return desk.IgnoreHidden(err)
	}

	c.FieldsForm = newFormView(console.FieldsCommand, f)
	c.Head.Fields = slices.DeleteFunc(c.Head.Fields, func(v fieldValue) bool {
		return slices.ContainsFunc(f.Fields, func(x console.Field) bool { return x.Label == v.Label && slices.Contains(x.Values, v.Value) })
	})
	return nil
}
