// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"refdesk/bridge/webhook"
	"refdesk/cluster/desk"
)

// describeHelpRequest fills in m for a staff member's request for help. It never quotes anything,
// even for a webhook that includes message text.
func (b *Bridge) describeHelpRequest(r desk.Reader, m *webhook.Message, e *desk.Event) error {
	asker, err := r.StaffMember(e.Staff)
	if err != nil {
		return err
	}

	about := ""
	departments := []string{e.Department}
	switch {
	case e.Chat != 0:
		m.Data.Chat = strconv.FormatUint(e.Chat, 10)
		m.Data.URL = b.pageURL("/chats/" + m.Data.Chat)
		about = " with chat " + m.Data.Chat
	case e.Ticket != 0:
		m.Data.Ticket = strconv.FormatUint(e.Ticket, 10)
		m.Data.URL = b.pageURL("/tickets/" + m.Data.Ticket)
		about = " with ticket " + m.Data.Ticket
	default:
		m.Data.URL = b.pageURL("/board")
		departments = asker.Departments
	}

	var names []string
	for _, id := range departments {
		names = append(names, departmentName(r, id))
	}
	if len(names) > 0 {
		about += " in " + strings.Join(names, ", ")
	}

	m.Title = fmt.Sprintf("%s asks for help%s", cmp.Or(asker.PublicName, asker.Account), about)
	m.Data.Summary = m.Title + "."
	m.Text = strings.TrimSpace(m.Data.Summary + " Please answer on the desk: replies here don't reach it. " + m.Data.URL)
	return nil
}
