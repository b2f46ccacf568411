// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// ErasureKeptItem is one line in an erasure's preview. It names a record that the erasure leaves unchanged,
// and that an admin should review because it may be about the patron.
type ErasureKeptItem struct {
	Text string
	Path string // of its staff page, if it has one
}

func keptItems(review desk.ErasureReview) (kept []ErasureKeptItem) {
	for _, m := range review.NearMatches {
		what := "name"
		if strings.ContainsAny(m.Name, "0123456789") {
			what = "number"
		}
		kept = append(kept, ErasureKeptItem{
			Text: fmt.Sprintf("Similar %s: %s, in %s %d", what, m.Name, m.Kind, m.Number),
			Path: fmt.Sprintf("/%ss/%d", m.Kind, m.Number),
		})
	}
	for _, number := range review.Tickets {
		kept = append(kept, ErasureKeptItem{
			Text: fmt.Sprintf("Created from their chat, but with another email address: ticket %d", number),
			Path: fmt.Sprintf("/tickets/%d", number),
		})
	}
	for _, number := range review.Chats {
		kept = append(kept, ErasureKeptItem{
			Text: fmt.Sprintf("Their ticket was created from it, but for another email address: chat %d", number),
			Path: fmt.Sprintf("/chats/%d", number),
		})
	}
	for _, number := range review.Derived {
		kept = append(kept, ErasureKeptItem{
			Text: fmt.Sprintf("Split from their ticket, or began as a reply to it: ticket %d", number),
			Path: fmt.Sprintf("/tickets/%d", number),
		})
	}
	for _, e := range review.Joint {
		path := entryPath(e.Entry)
		if e.Forward != 0 {
			path = fmt.Sprintf("/tickets/%d", e.Forward)
		}
		kept = append(kept, ErasureKeptItem{Text: "Written after a merge, so it may be about either patron: " + wording.MergedPatronsEntry(e), Path: path})
	}
	for _, f := range review.Files {
		kept = append(kept, ErasureKeptItem{
			Text: fmt.Sprintf("Sent by someone else: %s, in ticket %d", f.Name, f.Entry.Ticket),
			Path: entryPath(f.Entry),
		})
	}
	for _, number := range review.Relayed {
		kept = append(kept, ErasureKeptItem{
			Text: fmt.Sprintf("Their email was forwarded or passed on by another sender: ticket %d", number),
			Path: fmt.Sprintf("/tickets/%d", number),
		})
	}
	for _, text := range review.Texts {
		kept = append(kept, keptTextItem(text))
	}
	for _, a := range review.Audit {
		kept = append(kept, ErasureKeptItem{Text: fmt.Sprintf("May name them, but can't be changed: audit log entry %d (%s)", a.N, a.Of), Path: "/audit"})
	}
	return kept
}

// keptPages has the staff page of each kind of record that has one. {id} stands for desk.KeptText.ID.
var keptPages = map[desk.KeptKind]string{
	desk.KeptFAQ:           "/faqs/{id}",
	desk.KeptSharedReply:   "/replies",
	desk.KeptPersonalReply: "/people/{id}",
	desk.KeptDepartment:    "/departments/{id}",
	desk.KeptHolidays:      "/departments/{id}#section-holidays",
	desk.KeptRota:          "/rota/{id}",
	desk.KeptWidget:        "/widget",
	desk.KeptLibrary:       "/libraries/{id}",
	desk.KeptAccount:       "/people/{id}",
	desk.KeptSignIn:        "/sign-ins",
	desk.KeptMailAccount:   "/mail-accounts/{id}",
	desk.KeptSMS:           "/sms",
	desk.KeptAPIKey:        "/api-keys",
	desk.KeptWebhook:       "/webhooks",
}

func keptTextItem(text desk.KeptText) ErasureKeptItem {
	path := strings.ReplaceAll(keptPages[text.Kind], "{id}", text.ID)
	if setting, ok := desk.SettingNamed(text.ID); ok && text.Kind == desk.KeptSetting {
		path = setting.Page
	}
	return ErasureKeptItem{Text: "Mentions them: " + wording.KeptText(text), Path: path}
}

func entryPath(e desk.EntryRef) string {
	return fmt.Sprintf("/tickets/%d#e-%[1]d-%d", e.Ticket, e.Entry)
}
