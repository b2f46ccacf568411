// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"refdesk/cluster/desk"
)

// filedEmail leads from an email in one of our folders to its desk.MailIn records. For an email in Sent,
// it has only Sent.
type filedEmail struct {
	Department string      `json:"Department,omitempty"` // that would receive it now
	Keys       []recordKey `json:"Keys,omitempty"`
	Sent       sentEmail   `json:"Sent,omitzero"`
}

// recordKey identifies a desk.MailIn record, which need not exist.
type recordKey struct {
	Group  string `json:"Group"`
	Dedupe string `json:"Dedupe"`
}

// identify downloads an email of the selected folder and indexes it. It returns false if it is gone.
func (p *sweepPass) identify(ctx context.Context, x messageInfo) (bool, error) {
	in, err := p.box.fetch(p.conn, x.uid)
	if err != nil && !errors.Is(err, errUnreadable) {
		err = fmt.Errorf("%w: %w", errDownload, err)
	}
	if err != nil || in == nil {
		return false, err
	}
	defer in.spool.close()
	p.downloaded += in.spool.size

	// The desk may have read all of it or only its beginning, depending on the size limit at the time.
	beginning, err := p.box.inbox.newSpool("", io.LimitReader(in.spool.reader(), partialFetchSize))
	if err != nil {
		return false, err
	}
	defer beginning.close()
	m := beginning.parse(ctx)

	_, departments, err := p.box.inbox.readOwn(ctx)
	if err != nil {
		return false, err
	}

	cfg := p.box.inbox.cfg
	email := filedEmail{Department: cmp.Or(cfg.Department, departments.forMessage(m, cfg.Domain))}
	err = p.view(ctx, func(r desk.Reader) {
		for _, group := range append(r.MailGroups(), email.Department) {
			for _, s := range []*spool{in.spool, beginning} {
				k := recordKey{group, dedupe(group, m, s)}
				record := findRecord(r, group, m, s)
				if record != nil {
					k.Dedupe = record.Dedupe
				}

				// An import may yet record it for its department.
				if (record != nil || group == email.Department) && !slices.Contains(email.Keys, k) {
					email.Keys = append(email.Keys, k)
				}
			}
		}
	})
	if err != nil {
		return false, err
	}

	p.index.put(p.conn, x, email)
	return true, nil
}

// judgeFiled compares indexed emails of one of our folders with the records. An email is removed if it has
// a record of this mailbox's copy, and none of its records leads to a ticket that keeps it.
func (p *sweepPass) judgeFiled(ctx context.Context, emails []messageInfo) (v verdict, err error) {
	err = p.view(ctx, func(r desk.Reader) {
		var records []*desk.MailIn
		var owners []int // index into emails, for each record
		matched := make([]bool, len(emails))
		kept := make([]bool, len(emails))

		for i, x := range emails {
			email := p.index.get(p.conn, x)
			for _, k := range email.Keys {
				if record, err := r.MailIn(k.Group, k.Dedupe); err == nil { // a storage error fails the View
					records = append(records, record)
					owners = append(owners, i)
					matched[i] = matched[i] || p.box.isOwnCopy(record, email.Department)
				}
			}
		}

		for n, gone := range r.RemovedMail(records) {
			kept[owners[n]] = kept[owners[n]] || !gone
		}

		for i, x := range emails {
			switch {
			case !matched[i]:
				v.unmatched++
			case !kept[i]:
				v.removed = append(v.removed, x)
			}
		}
	})
	if err != nil {
		return verdict{}, err
	}
	return v, nil
}
