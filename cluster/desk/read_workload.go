// SPDX-License-Identifier: Apache-2.0

package desk

// Workload counts what is waiting at the desk.
type Workload struct {
	Queues []Queue // of all departments, by id
	Mails  int     // mails still to be sent, at most MaxCountedMails
	Oldest Time    // when the oldest of these mails was queued; 0 = there are none
}

// Queue counts the chats that are waiting in a department.
type Queue struct {
	Department string
	Chats      int
	Since      Time // when the longest waiting one began to wait; 0 = there are none
}

// MaxCountedMails is how many waiting mails a Workload counts.
const MaxCountedMails = 1000

// Workload counts waiting chats and mails. Nodes only.
func (r Reader) Workload() (Workload, error) {
	var w Workload
	if err := r.can(RunNode, Object{}); err != nil {
		return w, err
	}
	departments, err := scan[Department](r.src, Range{})
	if err != nil {
		return w, err
	}
	for _, d := range departments {
		q := Queue{Department: d.ID}
		queue, err := r.queue(Waiting, d.ID)
		if err != nil {
			return w, err
		}
		for _, chat := range queue {
			if q.Chats++; q.Since == 0 || chat.Since < q.Since {
				q.Since = chat.Since
			}
		}
		w.Queues = append(w.Queues, q)
	}
	for _, index := range []Index{byTime, byState} {
		mails, err := scan[MailOut](r.src, Range{Index: index, Limit: MaxCountedMails - w.Mails})
		if err != nil {
			return w, err
		}
		for _, m := range mails {
			if w.Oldest == 0 || m.QueuedAt < w.Oldest {
				w.Oldest = m.QueuedAt
			}
		}
		w.Mails += len(mails)
		if w.Mails == MaxCountedMails {
			break
		}
	}
	return w, nil
}
