// SPDX-License-Identifier: Apache-2.0

package directory

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/limit"
)

// Lookups are rate limited per account and node. The limit is enough for a shift's missed chats,
// but far too low to scrape the directory.
const (
	lookupBurst    = 30
	lookupInterval = 5 * time.Second
)

// reloadInterval is how often a node checks for a replaced directory file.
const reloadInterval = 10 * time.Second

// Directory searches a node's copies of the patron directories, at most one per library. It is safe
// for concurrent use.
type Directory struct {
	store desk.Store
	files desk.Blobs
	node  desk.Actor

	limits *limit.Buckets // lookup rate limits, by account

	mu      sync.Mutex        // guards the fields below; held while loading a file
	indexes map[string]*index // by file hash; loaded on demand
	used    map[string]bool   // libraries whose directory has been searched on this node
}

// New returns the directory of a node.
func New(node string, store desk.Store, files desk.Blobs) *Directory {
	return &Directory{
		store:   store,
		files:   files,
		node:    desk.NodeActor(node),
		limits:  limit.NewBuckets(lookupInterval, lookupBurst),
		indexes: map[string]*index{},
		used:    map[string]bool{},
	}
}

var reloadJob = lifetime.Job{
	Name:   "patron directory",
	Impact: "Staff cannot look up patrons. Import the directory again.",
	Grace:  time.Minute,
}

// Run periodically evicts the indexes of replaced files, until ctx is cancelled. It preloads the
// replacements of directories that are in use, so that the next lookup doesn't wait.
func (d *Directory) Run(ctx context.Context) error {
	for lifetime.Sleep(ctx, reloadInterval) {
		reloadJob.Report(ctx, nil, d.reload(ctx))
	}
	return nil
}

// reload evicts stale indexes and loads the current file of each directory in use.
func (d *Directory) reload(ctx context.Context) error {
	var failed lifetime.ItemErrors
	for _, list := range d.dropStale(ctx) {
		_, err := d.open(ctx, list)
		failed.Add(err)
	}
	return failed.Err()
}

// dropStale evicts the indexes of replaced files, and returns the directories in use on this node.
func (d *Directory) dropStale(ctx context.Context) []*desk.PatronList {
	lists, err := d.Lists(ctx, d.node)
	if desk.IgnoreNotFound(err) != nil {
		return nil // the store is closing
	}

	d.mu.Lock()
	defer d.mu.Unlock()

	maps.DeleteFunc(d.indexes, func(hash string, _ *index) bool {
		return !slices.ContainsFunc(lists, func(l *desk.PatronList) bool { return l.Hash == hash })
	})
	return slices.DeleteFunc(lists, func(l *desk.PatronList) bool { return !d.used[l.Library] })
}

// Lists returns the directories that the actor can search, or NotFound if there are none.
func (d *Directory) Lists(ctx context.Context, actor desk.Actor) ([]*desk.PatronList, error) {
	return desk.Read(ctx, d.store, actor, desk.Reader.PatronLists)
}

// LookUp finds patrons by name, email address or library ID, and returns the ten best matches and
// the total count. It fails with NotAllowed, with NotFound "directory" if there is none, with
// Invalid "name" if text has fewer than two letters, and with Busy "lookups" if the actor is rate
// limited.
func (d *Directory) LookUp(ctx context.Context, actor desk.Actor, text string) (found []desk.Patron, total int, err error) {
	lists, err := d.Lists(ctx, actor)
	if err != nil {
		return nil, 0, err
	}

	text = textutil.Clean(text)
	if utf8.RuneCountInString(sheet.Key(text)) < 2 || len(text) > maxCell {
		return nil, 0, &desk.Error{Code: desk.Invalid, Field: desk.FieldName}
	}
	if ok, _ := d.limits.Take(actor.ID); !ok {
		return nil, 0, &desk.Error{Code: desk.Busy, Field: desk.FieldLookups}
	}

	for _, list := range lists {
		x, err := d.open(ctx, list)
		if err != nil {
			return nil, 0, err
		}
		more, n := x.search(text)
		found = append(found, more...)
		total += n
	}

	return found[:min(len(found), maxResults)], total, nil
}

// HasEmail reports whether any library's directory lists an email address.
func (d *Directory) HasEmail(ctx context.Context, address string) (bool, error) {
	lists, err := d.Lists(ctx, d.node)
	for _, list := range lists {
		x, err := d.open(ctx, list)
		if err != nil {
			return false, err
		}
		if found, _ := x.search(address); len(found) > 0 && desk.SameAddress(found[0].Email, address) {
			return true, nil
		}
	}
	return false, desk.IgnoreNotFound(err)
}

// open returns the index of a file. The first caller loads it while the others wait.
func (d *Directory) open(ctx context.Context, list *desk.PatronList) (*index, error) {
	d.dropStale(ctx) // free memory before loading another index
	d.mu.Lock()
	defer d.mu.Unlock()

	d.used[list.Library] = true
	if x := d.indexes[list.Hash]; x != nil {
		return x, nil
	}

	text, err := d.read(ctx, list.Hash)
	if err != nil {
		return nil, err
	}

	x, err := newIndex(text)
	if err == nil {
		d.indexes[list.Hash] = x
	}
	return x, err
}

// read loads a directory file from the blob store.
func (d *Directory) read(ctx context.Context, hash string) (string, error) {
	f, size, err := d.files.Open(ctx, hash)
	if err != nil {
		return "", fmt.Errorf("open the patron directory: %w", err)
	}
	defer func() { _ = f.Close() }()

	var text strings.Builder
	text.Grow(int(min(size, MaxFile)))
	if _, err := io.Copy(&text, io.LimitReader(f, MaxFile)); err != nil {
		return "", fmt.Errorf("read the patron directory: %w", err)
	}
	return text.String(), nil
}

// Replace replaces a library's directory with a file in Encode's format. An empty library means the
// actor's own. It returns once a quorum has stored the file.
func (d *Directory) Replace(ctx context.Context, actor desk.Actor, library string, file []byte) error {
	return d.replace(ctx, actor, library, file, "")
}

func (d *Directory) replace(ctx context.Context, actor desk.Actor, library string, file []byte, oldHash string) error {
	n, err := Count(file)
	if err != nil {
		return err
	}

	hash, size, err := d.files.Put(ctx, bytes.NewReader(file), MaxFile)
	if err != nil {
		return err
	}
	return d.set(ctx, actor, &desk.SetPatrons{Hash: hash, Count: n, Size: uint64(size), Was: oldHash, Library: library})
}

// Remove deletes the patrons with the given email address, library ID or full name from all of the
// actor's directories, and returns their number. A later import may add them again. It fails with
// Conflict if a directory was replaced concurrently.
func (d *Directory) Remove(ctx context.Context, actor desk.Actor, query string) (n int, err error) {
	lists, err := d.Lists(ctx, actor)
	for _, list := range lists {
		x, listErr := d.open(ctx, list)
		if listErr != nil {
			return n, listErr
		}

		remaining := x.without(query)
		n += len(x.rows) - len(remaining)
		switch len(remaining) {
		case len(x.rows): // no match
		case 0:
			listErr = d.set(ctx, actor, &desk.SetPatrons{Was: list.Hash, Library: list.Library})
		default:
			listErr = d.replace(ctx, actor, list.Library, Encode(remaining), list.Hash)
		}

		err = errors.Join(err, listErr)
	}

	return n, err
}

// Clear deletes a library's directory on all nodes. An empty library means the actor's own.
func (d *Directory) Clear(ctx context.Context, actor desk.Actor, library string) error {
	return d.set(ctx, actor, &desk.SetPatrons{Library: library})
}

func (d *Directory) set(ctx context.Context, actor desk.Actor, x *desk.SetPatrons) error {
	result, err := d.store.Do(ctx, desk.Request{Actor: actor, Command: x})
	if err == nil {
		err = d.store.WaitApplied(ctx, result.Seq)
	}
	if err == nil {
		d.dropStale(ctx)
	}
	return err
}
