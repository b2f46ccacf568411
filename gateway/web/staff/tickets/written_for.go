// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// WrittenFor returns the reply box's warning about a draft that could not keep its recipients, or "".
func (t *ticketData) WrittenFor() string { return wording.DraftRecipientsWarning(t.Draft) }

// missedWrittenFor reports whether the posted draft has such a warning, and its page did not show it.
func (p *Pages) missedWrittenFor(r *http.Request, who *session.Identity, n uint64) (bool, error) {
	return desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) bool {
		warning := wording.DraftRecipientsWarning(readDraft(rd, n))
		return warning != "" && draftVersion(r) != 0 && warning != r.PostFormValue("written-for")
	})
}
