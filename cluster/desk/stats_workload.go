// SPDX-License-Identifier: Apache-2.0

package desk

// Workload summarises the backlog of chats and outgoing email.
type Workload struct {
	Queues []Queue // one per department, sorted by ID
	Mails  int     // unsent emails, at most MaxCountedMails
	Oldest Time    // when the oldest unsent email was queued; 0 = none

	TicketMails int // how many of Mails are replies and acknowledgements that patrons are waiting for
}

// Queue counts the chats that are waiting in a department.
type Queue struct {
	Department string
	Chats      int
	Since      Time // start of the longest wait; 0 = no chats
}

// MaxCountedMails caps Workload.Mails.
const MaxCountedMails = 1000

// Workload counts waiting chats and unsent emails. Nodes only.
func (r Reader) Workload() Workload {
	var w Workload
	if !r.require(NodeOperations) {
		return w
	}

	for _, d := range scan[Department](r.src, Range{}) {
		q := Queue{Department: d.ID}
		for _, chat := range r.queue(Waiting, d.ID) {
			q.Chats++
			if q.Since == 0 || chat.Since < q.Since {
				q.Since = chat.Since
			}
		}
		w.Queues = append(w.Queues, q)
	}

	for _, index := range []Index{byTime, byState} {
		mails := scan[MailOut](r.src, Range{Index: index, Limit: MaxCountedMails - w.Mails})
		for _, m := range mails {
			if m.Entry != 0 && !m.expiresQuietly() {
				w.TicketMails++
			}
			if w.Oldest == 0 || m.QueuedAt < w.Oldest {
				w.Oldest = m.QueuedAt
			}
		}

		w.Mails += len(mails)
		if w.Mails == MaxCountedMails {
			break
		}
	}

	return w
}
