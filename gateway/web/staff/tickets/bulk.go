// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// maxBulk limits the number of chats or tickets in one bulk action.
const maxBulk = ticketops.MaxBulk

// conflictReason is the default explanation for items that a bulk action could not change.
const conflictReason = "already changed by a colleague"

// parseSelection parses up to maxBulk checkbox values as chat or ticket numbers, skipping invalid
// ones.
func parseSelection(values []string) (out []uint64) {
	for _, v := range values {
		if n, err := strconv.ParseUint(v, 10, 53); err == nil && n != 0 && len(out) < maxBulk {
			out = append(out, n)
		}
	}
	return out
}

// submitOne commits the command for one chat of a bulk action.
func (p *Pages) submitOne(r *http.Request, who *session.Identity, n uint64, c desk.Command) (result desk.Result, refused bool, err error) {
	result, err = p.Do(r.Context(), who.Actor, stepKey(r, who, strconv.FormatUint(n, 10)), c)
	if session.Refusal(err, desk.NotFound, desk.NotAllowed, desk.Conflict, desk.Ended, desk.Busy, desk.NewerMessage) != nil {
		return result, true, nil
	}
	return result, false, err
}

// finishBulk redirects with a flash message that summarizes a bulk action. why explains the refused
// items.
func (p *Pages) finishBulk(
	w http.ResponseWriter, r *http.Request, to string, done, refused int, noun, action, why string,
) error {
	text := wording.CountPlain(done, noun) + " " + action
	switch {
	case done+refused == 0:
		return p.RedirectWithError(w, r, to, "Nothing was selected: tick the boxes first.")
	case refused == 0:
		return p.RedirectWithSuccess(w, r, to, text+".")
	case done == 0:
		return p.RedirectWithError(w, r, to, "Nothing was changed: "+why+".")
	}

	return p.RedirectWithError(w, r, to, fmt.Sprintf("%s; %d skipped: %s.", text, refused, why))
}

// finishTickets is finishBulk for an edit of the selected tickets. remark is a further sentence, or "".
func (p *Pages) finishTickets(
	w http.ResponseWriter, r *http.Request, to string, result ticketops.BulkResult, action, remark, why string,
) error {
	if result.Done+len(result.Refused) == 0 && len(parseSelection(r.PostForm["ticket"])) > 0 {
		return p.RedirectWithError(w, r, to, "Nothing was changed: the tickets are already "+action+", or no longer available.")
	}

	if result.SnoozesEnded > 0 {
		remark = sentences("This ended "+wording.Count(result.SnoozesEnded, "snooze")+".", remark)
	}
	return p.finishBulk(w, r, to, result.Done, len(result.Refused), "ticket", withRemark(action, remark), why)
}

// withRemark appends a sentence, which may be empty, to the action of finishBulk.
func withRemark(action, sentence string) string {
	if sentence == "" {
		return action
	}
	return action + ". " + strings.TrimSuffix(sentence, ".")
}

// DismissMany handles POST /missed/dismiss, which dismisses the selected chats with a reason.
func (p *Pages) DismissMany(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	numbers := parseSelection(r.PostForm["chat"])
	why := form.Field(r, "why")
	if why == "" && len(numbers) > 0 {
		return p.RedirectWithError(w, r, "/missed", "Nothing was changed: enter a reason for dismissing them.")
	}

	var dismissed []uint64
	var warning string
	for _, n := range numbers {
		result, rejected, err := p.submitOne(r, who, n, &desk.DismissChat{Chat: n, Why: why})
		if session.Refusal(err, desk.Invalid) != nil {
			return p.RedirectWithError(w, r, "/missed", "Nothing was changed: the reason is longer than 500 characters.")
		}
		if err != nil {
			return err
		}
		if !rejected {
			dismissed = append(dismissed, n)
			warning = cmp.Or(p.Console.NotifyMentions(r.Context(), who.Actor, result, why), warning)
		}
	}

	action := withRemark("dismissed, with your reason saved as a note", warning)
	return p.finishBulk(w, r, afterDismissal(dismissed...), len(dismissed), len(numbers)-len(dismissed), "chat",
		action, conflictReason)
}

// unassignedValue is the form value for "no assignee". An empty value means that nothing was
// selected.
const unassignedValue = "-"

// DismissOverlooked handles POST /tickets/overlooked, which clears the list of tickets that may
// have been closed without an answer.
func (p *Pages) DismissOverlooked(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if _, err := p.ops(r, who).DismissOverlooked(r.Context()); err != nil {
		return err
	}
	return p.RedirectWithSuccess(w, r, "/tickets", "List dismissed. The tickets are unchanged.")
}

// AssignMany handles POST /tickets/assign, which assigns or unassigns the selected tickets.
func (p *Pages) AssignMany(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	to, err := p.Colleague(r, who, "name", "", r.PostFormValue("to"))
	if err != nil {
		return p.NothingChanged(w, r, listURL(r), err)
	}

	switch to {
	case "":
		return p.RedirectWithError(w, r, listURL(r), "Nothing was changed: choose an assignee.")
	case unassignedValue:
		to = ""
	}

	result, err := p.ops(r, who).ApplyAll(r.Context(), parseSelection(r.PostForm["ticket"]), ticketops.Assign(ticketops.Assignment{To: to}))
	if err != nil {
		return err
	}

	action := "unassigned"
	remark := ""
	if to != "" {
		name, err := desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) string { return session.StaffName(rd, to) })
		if err != nil {
			return err
		}
		action = "assigned to " + name
		remark = p.ops(r, who).OutOfOfficeNotice(r.Context(), to, p.Now(), result.Change.Tickets()...)
	}

	return p.finishTickets(w, r, withUndo(listURL(r), result.Change), result, action, remark,
		"the ticket or assignee is no longer available")
}

// MoveMany handles POST /tickets/move, which transfers the selected tickets to a department.
func (p *Pages) MoveMany(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	department := r.PostFormValue("department")
	if department == "" {
		return p.RedirectWithError(w, r, listURL(r), "Nothing was changed: choose a department.")
	}

	numbers := parseSelection(r.PostForm["ticket"])
	result, err := p.ops(r, who).ApplyAll(r.Context(), numbers, ticketops.Assign(ticketops.Assignment{Department: department}))
	if err != nil {
		return err
	}

	action := "moved"
	switch {
	case result.Done == 0:
		action = "in that department"
	case len(result.Change.Tickets()) < result.Done:
		action = "moved to a department whose tickets you can’t access"
	}

	to := withUndo(listURL(r), result.Change)
	return p.finishTickets(w, r, to, result, action, "", "that department can’t take them")
}

// TagMany handles POST /tickets/tag.
func (p *Pages) TagMany(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	typed := form.Field(r, "tag")
	if strings.Trim(typed, ", ") == "" {
		return p.RedirectWithError(w, r, listURL(r), noTagEntered)
	}

	// The field suggests the tags of all departments in the list, which stay whole in any of them.
	listed, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) bool { return isListedTag(rd, typed) })
	if err != nil {
		return err
	}

	edit := ticketops.TagFromText(typed)
	if listed {
		edit = ticketops.Tag([]string{typed}, nil)
	}
	return p.editMany(w, r, who, edit, "their department doesn’t have this tag")
}

// isListedTag reports whether any department has tag on its list.
func isListedTag(rd desk.Reader, tag string) bool {
	return slices.ContainsFunc(rd.DepartmentNames(), func(d desk.DepartmentView) bool {
		return slices.Contains(readDepartment(rd, d.ID).Tags, tag)
	})
}

// editMany applies an edit to the selected tickets, then redirects to the list with an Undo button.
// why explains the refused tickets.
func (p *Pages) editMany(w http.ResponseWriter, r *http.Request, who *session.Identity, e ticketops.Edit, why string) error {
	result, err := p.ops(r, who).ApplyAll(r.Context(), parseSelection(r.PostForm["ticket"]), e)
	if err != nil {
		return err
	}

	to := withUndo(listURL(r), result.Change)
	return p.finishTickets(w, r, to, result, string(result.Change.Action), "", why)
}

// listURL returns the URL of the ticket list from which a form was submitted.
func listURL(r *http.Request) string {
	to := session.LocalPath(r.PostFormValue("back"))
	if u, err := url.Parse(to); err != nil || u.Path != "/tickets" {
		return "/tickets"
	}
	return to
}
