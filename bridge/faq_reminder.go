// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"fmt"
	"strconv"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

// maxRemindedFAQs limits the questions that a reminder lists.
const maxRemindedFAQs = 20

// faqReminderDraft builds the email that asks a staff member to review FAQs. It names only published
// ones. It returns NotFound if none is due any more.
func (b *Bridge) faqReminderDraft(r desk.Reader, n *desk.StaffNotice) (mail.Draft, error) {
	p, err := r.StaffMember(n.Account)
	if err != nil {
		return mail.Draft{}, err
	}

	due := r.FAQsToReview(n.Account, n.At)
	if len(due) == 0 {
		return mail.Draft{}, &desk.Error{Code: desk.NotFound, Field: desk.FieldFAQ}
	}

	subject := "An FAQ is due for review"
	if len(due) > 1 {
		subject = fmt.Sprintf("%d FAQs are due for review", len(due))
	}

	var list []string
	for _, faq := range due {
		if faq.State == desk.FAQPublished && len(list) < maxRemindedFAQs {
			list = append(list, "- "+faq.Question)
		}
	}
	if rest := len(due) - len(list); rest > 0 {
		list = append(list, fmt.Sprintf("- %d shown only on the FAQs page", rest))
	}

	department := ""
	if len(p.Departments) > 0 {
		department = p.Departments[0]
	} else if all := r.DepartmentNames(); len(all) > 0 {
		department = all[0].ID
	}

	body := fmt.Sprintf("Hello %s,\n\n%s:\n\n%s\n\nPlease check that each answer is still right, then click Mark as reviewed.\n\n%s",
		p.Name, subject, strings.Join(list, "\n"), b.pageURL("/faqs?show=due"))

	return mail.Draft{
		From:      mimeparse.Address{Name: r.LibraryName(department), Addr: b.fromAddress(r, department)},
		To:        []mimeparse.Address{{Name: p.Name, Addr: p.Email}},
		Subject:   subject,
		MessageID: fmt.Sprintf("<faqs.%s.%s@%s>", n.Account, strconv.FormatInt(int64(n.At), 36), b.cfg.Domain),
		Instance:  b.instance,
		Purpose:   mail.Notification,
		Text:      strings.TrimSpace(body),
	}, nil
}
