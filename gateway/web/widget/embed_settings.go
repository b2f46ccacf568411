// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/ui"
)

// embedSettings returns what a department's embed scripts are served with. It resolves the department
// like the chat page does.
func (s *Service) embedSettings(ctx context.Context, department string) (ui.EmbedSettings, error) {
	all, err := s.departmentViews(ctx)
	if err != nil {
		return ui.EmbedSettings{}, err
	}

	v, _ := all.resolve(department)
	if v.ID == "" {
		return ui.EmbedSettings{}, errNoDepartment
	}

	settings := ui.EmbedSettings{
		Department: v.ID,
		Text:       v.widget.Text,
		Color:      v.color,
		Offset:     v.widget.Offset,
		Locale:     v.widget.Locale,
		Invite:     v.widget.Invite,
		Closed:     v.offersFormInstead(),
	}
	if v.widget.Left {
		settings.Side = "left"
	}
	if v.widget.Invite > 0 {
		settings.InviteText = v.widget.InviteText
	}
	return settings, nil
}

// offersFormInstead reports whether a patron who expects a chat could only send a question. The button
// of a tickets-only department keeps its text, which was not written for a chat.
func (v departmentView) offersFormInstead() bool {
	closed := v.State == string(desk.StateClosed) || v.Unattended
	return closed && v.partner.URL == "" && !v.removed
}
