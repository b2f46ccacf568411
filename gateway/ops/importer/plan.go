// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/rotafile"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/wording"
)

// Plan describes the changes that an import would make or, after Apply, has made.
type Plan struct {
	sheet.Report
	New, Changed, Same int
	Rows               []Row // preview of the first new or changed items
	Applied            bool
	Undo               bool // the applied import can be undone
	Conversations      *Conversations
	Questions          *Questions
	Rota               rotafile.Imported
	PreviewRota        func(context.Context) (*RotaPreview, error) // set if Rota has shifts
	Pictures           []string                                    // URLs of the FAQ images that are still on other sites
	Redirects          int                                         // published FAQs with an old ID or URL

	describe    func(*Plan) string
	accessLabel string         // introduces the counts in access
	access      map[string]int // number of changes by change.access
	changes     []change
	apply       func(context.Context) error // if set, Apply calls it instead of committing changes
	finish      func()                      // if set, Apply calls it after the last change, even if one failed
}

// Row is the preview of one new or changed item.
type Row struct {
	ID      string   // account name, FAQ slug or saved reply name
	Cells   []string // see Kind.Heads
	Changed bool     // the item exists and would be updated

	Overwrites []string // FAQs only: the stored values that would be replaced
}

const (
	previewRows    = 10
	previewTextLen = 160 // characters
)

// change adds or updates one item.
type change struct {
	row     Row
	name    string // identifies the item in the report if it is refused
	isNew   bool
	access  string // what the item becomes, such as "draft" or "operator"
	command desk.Command

	// prepare, if set, stores what the item refers to, and returns the command to commit instead of
	// the planned one. It runs concurrently with that of other changes.
	prepare func(context.Context, *Importer) (desk.Command, error)
}

func (c *change) commit(ctx context.Context, d *Importer) (err error) {
	command := c.command
	if c.prepare != nil {
		command, err = c.prepare(ctx, d)
		if err != nil {
			return err
		}
	}

	_, err = d.Do(ctx, command)
	return err
}

// add dry-runs c and appends it to the plan, or reports it as skipped if the desk would refuse it.
func (p *Plan) add(r desk.Reader, c change, row Row) error {
	err := r.DryRun(c.command, desk.TimeOf(time.Now()))
	if reason, ok := itemRefusal(err); ok {
		p.skipChange(c, reason)
		return nil
	}
	if err != nil {
		return err
	}

	if c.isNew {
		p.New++
	} else {
		p.Changed++
	}

	if c.access != "" {
		p.access[c.access]++
	}

	row.Changed = !c.isNew
	c.row = row
	if len(p.Rows) < previewRows {
		p.Rows = append(p.Rows, row)
	}

	p.changes = append(p.changes, c)
	return nil
}

// itemRefusal returns the reason if err rejects a single item, so that the import can continue. ok
// is false for any other error.
func itemRefusal(err error) (reason string, ok bool) {
	e, ok := errors.AsType[*desk.Error](err)
	if ok && slices.Contains([]desk.ErrorCode{desk.Invalid, desk.Exists, desk.NotFound, desk.Busy, desk.Conflict}, e.Code) {
		return wording.Refusal(e, nil), true
	}
	return "", false
}

func (p *Plan) skipChange(c change, reason string) { p.Skip(0, "«%.80s»: %s", c.name, reason) }

// Summary describes the planned changes or, after Apply, the result.
func (p *Plan) Summary() string {
	if p.describe != nil {
		return p.describe(p)
	}
	return fmt.Sprintf("%d new, %d changed, %d unchanged.", p.New, p.Changed, p.Same)
}

// Access states how many items become public or get an account, or returns "" if that does not apply.
func (p *Plan) Access() string {
	if len(p.access) == 0 || p.New+p.Changed == 0 {
		return ""
	}

	var counts []string
	for _, name := range slices.Sorted(maps.Keys(p.access)) {
		counts = append(counts, wording.CountPlain(p.access[name], name))
	}
	return p.accessLabel + ": " + strings.Join(counts, ", ") + "."
}

// Apply commits the changes, skipping and reporting those that the desk refuses. For chats and
// tickets it only queues the import for the Worker. It changes nothing while a doubt is open.
func (p *Plan) Apply(ctx context.Context, d *Importer, progress func(done, of int)) error {
	if err := p.CheckDoubts(); err != nil {
		return err
	}

	p.Applied = true
	if p.apply != nil {
		return p.apply(ctx)
	}

	refused := make([]string, len(p.changes))
	var done atomic.Int64
	err := parallel(ctx, len(p.changes), func(ctx context.Context, i int) error {
		err := p.changes[i].commit(ctx, d)
		if reason, ok := itemRefusal(err); ok {
			refused[i] = reason
			err = nil
		}

		progress(int(done.Add(1)), len(p.changes))
		return err
	})

	if p.finish != nil {
		p.finish()
	}

	rows := p.Rows[:0:0]
	for i, c := range p.changes {
		switch {
		case refused[i] == "":
			if i < len(p.Rows) {
				rows = append(rows, p.Rows[i])
			}
			continue
		case c.isNew:
			p.New--
		default:
			p.Changed--
		}
		if c.access != "" {
			p.access[c.access]--
		}
		p.skipChange(c, refused[i])
	}

	p.Rows = rows
	p.Undo = p.New+p.Changed > 0
	return err
}

// maxConcurrency limits concurrent proposals. The desk commits them as a batch, and larger batches
// would delay chat messages.
const maxConcurrency = 8

// parallel calls work for each i in [0, n), up to maxConcurrency at a time, and stops at the first
// error.
func parallel(ctx context.Context, n int, work func(ctx context.Context, i int) error) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)

	var wg sync.WaitGroup
	sem := make(chan struct{}, maxConcurrency)
	for i := range n {
		select {
		case sem <- struct{}{}:
		case <-ctx.Done():
		}

		if ctx.Err() != nil {
			break
		}

		wg.Go(func() {
			defer func() { <-sem }()
			if err := work(ctx, i); err != nil {
				cancel(err)
			}
		})
	}

	wg.Wait()
	return context.Cause(ctx)
}
