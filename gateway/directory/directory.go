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
	"refdesk/cluster/desk/sheet"
	"refdesk/cluster/lifetime"
	"refdesk/gateway/limit"
)

// Rate limit of look-ups per member of staff and node: enough for the missed chats of a shift, but far too low to copy the
// directory.
const (
	lookUpsAtOnce = 30
	lookUpEvery   = 5 * time.Second
)

// staleAfter is how often a node checks whether its copy was replaced.
const staleAfter = 10 * time.Second

// Directory searches the desk's patron directories, one for each library that has one, on one node. Its methods may be called concurrently.
type Directory struct {
	store desk.Store
	files desk.Blobs
	node  desk.Actor

	limits *limit.Buckets // of look-ups, by account

	load    sync.Mutex        // held while a file is being loaded
	indexes map[string]*index // by the hash of the file, once it was needed
	used    map[string]bool   // the libraries in whose directories there was a look-up on this node
}

// New returns the directory of a node.
func New(node string, store desk.Store, files desk.Blobs) *Directory {
	return &Directory{
		store: store, files: files, node: desk.NodeActor(node), limits: limit.NewBuckets(lookUpEvery, lookUpsAtOnce),
		indexes: map[string]*index{}, used: map[string]bool{},
	}
}

// Run drops the index of a replaced file from memory, until ctx ends. On nodes that have had look-ups it loads the new file at
// once, so that the next look-up doesn't have to wait.
func (d *Directory) Run(ctx context.Context) error {
	for lifetime.Sleep(ctx, staleAfter) {
		d.reload(ctx)
	}
	return nil
}

// reload loads the files that have replaced those in which this node has had look-ups.
func (d *Directory) reload(ctx context.Context) {
	for _, list := range d.dropStale(ctx) {
		_, _ = d.open(ctx, list) // the next look-up tries again and returns the error
	}
}

// dropStale drops the indexes that aren't of the desk's files, and returns the directories that have had look-ups.
func (d *Directory) dropStale(ctx context.Context) []*desk.PatronList {
	lists, err := d.Lists(ctx, d.node)
	if desk.IgnoreNotFound(err) != nil {
		return nil // the store is closing
	}
	d.load.Lock()
	defer d.load.Unlock()
	maps.DeleteFunc(d.indexes, func(hash string, _ *index) bool {
		return !slices.ContainsFunc(lists, func(l *desk.PatronList) bool { return l.Hash == hash })
	})
	return slices.DeleteFunc(lists, func(l *desk.PatronList) bool { return !d.used[l.Library] })
}

// Lists returns the records of the directories in which the actor looks people up. NotFound means that there is none.
func (d *Directory) Lists(ctx context.Context, actor desk.Actor) ([]*desk.PatronList, error) {
	return desk.Read(ctx, d.store, actor, desk.Reader.PatronLists)
}

// LookUp finds people by name, e-mail address or library id. It returns the ten best matches and the number of all. Errors:
// NotAllowed; NotFound "directory" if there is none; Invalid "name" for less than two letters; Busy "lookups" if the actor has
// reached the rate limit.
func (d *Directory) LookUp(ctx context.Context, actor desk.Actor, text string) (found []desk.Patron, total int, err error) {
	lists, err := d.Lists(ctx, actor)
	if err != nil {
		return nil, 0, err
	}
	if text = sheet.Clean(text); utf8.RuneCountInString(sheet.Key(text)) < 2 || len(text) > maxCell {
		return nil, 0, &desk.Error{Code: desk.Invalid, Field: "name"}
	}
	if ok, _ := d.limits.Take(actor.ID); !ok {
		return nil, 0, &desk.Error{Code: desk.Busy, Field: "lookups"}
	}
	for _, list := range lists {
		x, err := d.open(ctx, list)
		if err != nil {
			return nil, 0, err
		}
		more, n := x.search(text)
		found, total = append(found, more...), total+n
	}
	return found[:min(len(found), maxFound)], total, nil
}

// open returns the index of a file. The first caller loads it while the others wait.
func (d *Directory) open(ctx context.Context, list *desk.PatronList) (*index, error) {
	d.dropStale(ctx) // before another one takes memory
	d.load.Lock()
	defer d.load.Unlock()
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

// read reads a file from the desk's disks.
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

// Replace replaces a library's directory, or for "" the actor's own, with a file made by Encode. It returns when a majority of the nodes has
// stored it.
func (d *Directory) Replace(ctx context.Context, actor desk.Actor, library string, file []byte) error {
	return d.replace(ctx, actor, library, file, "")
}

func (d *Directory) replace(ctx context.Context, actor desk.Actor, library string, file []byte, was string) error {
	n, err := Count(file)
	if err != nil {
		return err
	}
	hash, size, err := d.files.Put(ctx, bytes.NewReader(file), MaxFile)
	if err != nil {
		return err
	}
	return d.set(ctx, actor, &desk.SetPatrons{Hash: hash, Count: n, Size: uint64(size), Was: was, Library: library})
}

// Remove removes the people with this e-mail address, library id or full name from all of the actor's directories, and returns their number.
// The next import may bring them back. Conflict means that a directory was replaced meanwhile.
func (d *Directory) Remove(ctx context.Context, actor desk.Actor, who string) (n int, err error) {
	lists, err := d.Lists(ctx, actor)
	for _, list := range lists {
		x, errOne := d.open(ctx, list)
		if errOne != nil {
			return n, errOne
		}
		left := x.without(who)
		switch n += len(x.rows) - len(left); len(left) {
		case len(x.rows):
		case 0:
			errOne = d.set(ctx, actor, &desk.SetPatrons{Was: list.Hash, Library: list.Library})
		default:
			errOne = d.replace(ctx, actor, list.Library, Encode(left), list.Hash)
		}
		err = errors.Join(err, errOne)
	}
	return n, err
}

// Clear empties a library's directory, or for "" the actor's own, on all nodes.
func (d *Directory) Clear(ctx context.Context, actor desk.Actor, library string) error {
	return d.set(ctx, actor, &desk.SetPatrons{Library: library})
}

func (d *Directory) set(ctx context.Context, actor desk.Actor, x *desk.SetPatrons) error {
	reply, err := d.store.Do(ctx, desk.Request{Actor: actor, Command: x})
	if err == nil {
		err = d.store.WaitApplied(ctx, reply.Seq)
	}
	if err == nil {
		d.dropStale(ctx)
	}
	return err
}
