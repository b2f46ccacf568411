// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"refdesk/cluster/backup"
	"refdesk/cluster/blob"
	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/store"
)

// VerifyArgs are the arguments of "verify".
type VerifyArgs struct {
	Erased string `json:",omitempty"` // look for this word instead of proving the history
}

// VerifyResult is the result of a verification. It has no objections where all is well.
type VerifyResult struct {
	Of         string       `json:"of"` // the node's id, or the backup's directory
	Desk       string       `json:"desk,omitempty"`
	Epoch      uint64       `json:"epoch,omitempty"`
	Seq        uint64       `json:"seq,omitempty"`
	Digest     string       `json:"digest,omitempty"`
	Records    uint64       `json:"records"`
	Chats      uint64       `json:"chats"`
	Lines      uint64       `json:"lines"`
	Events     uint64       `json:"events"`
	Keys       uint64       `json:"keys"`
	Files      int          `json:"files"`
	Nodes      []NodeDigest `json:"nodes,omitempty"`
	Sealed     bool         `json:"sealed,omitempty"` // a backup of which only the sums were compared, for want of its key
	Erased     bool         `json:"erased,omitempty"` // a word was looked for
	Objections []string     `json:"objections"`
	Damaged    bool         `json:"damaged,omitempty"` // a backup can't be restored, or isn't what its manifest says
}

// NodeDigest is a node's digest of its records; all nodes compute it at the same entry of the log.
type NodeDigest struct {
	ID      string `json:"id"`
	Applied uint64 `json:"applied"`
	Digest  string `json:"digest"` // "" = it didn't answer
}

func (r *VerifyResult) object(format string, args ...any) {
	r.Objections = append(r.Objections, fmt.Sprintf(format, args...))
}

// damage adds an objection to a backup that nobody should rely on.
func (r *VerifyResult) damage(format string, args ...any) {
	r.Damaged = true
	r.object(format, args...)
}

// compare adds the nodes' digests, of which this node's comes first. It has none if the desk couldn't commit a new check.
func (r *VerifyResult) compare(said []consensus.NodeDigest) {
	for _, w := range said {
		r.Nodes = append(r.Nodes, NodeDigest{ID: w.ID, Applied: w.Applied, Digest: hex.EncodeToString(w.Digest)})
		if len(w.Digest) == 0 && w.ID == r.Of {
			r.object("the nodes weren't compared, because the desk can't confirm anything just now; refdesk status says why")
		} else if len(w.Digest) == 0 {
			r.object("%s doesn't say what its records are; verify again when it is up", w.ID)
		}
	}
	for _, id := range consensus.Differing(said) {
		r.object("%s has different records from %s", id, said[0].ID)
	}
}

// prove adds the result of checking the records.
func (r *VerifyResult) prove(p *desk.VerifyReport) {
	r.Epoch, r.Seq, r.Digest = p.Epoch, p.Seq, hex.EncodeToString(p.Digest)
	r.Records, r.Chats, r.Lines, r.Events, r.Keys = p.Records, p.Chats, p.Lines, p.Events, p.Keys
	r.Objections = append(r.Objections, p.Problems...)
	if p.More > 0 {
		r.object("%d more objections", p.More)
	}
}

// verify checks the node's history, and asks the others for their digests.
func (n *Node) verify(ctx context.Context, a VerifyArgs, report progress) (*VerifyResult, error) {
	r := &VerifyResult{Of: n.cfg.Cluster.ID, Objections: []string{}}
	if a.Erased != "" {
		return r, n.findWord(ctx, a.Erased, r, report)
	}
	report("ask the nodes for their digests", 0, 0)
	said, err := n.store.Consensus.CompareDigests(ctx)
	if err != nil {
		return r, err
	}
	r.compare(said)
	report("look through the records", 0, 0)
	p, err := n.store.Verify(ctx)
	if err != nil {
		return r, err
	}
	r.prove(p)
	files, objections, err := n.store.ReadFiles(ctx, func(done, total int) { report("read the files", done, total) })
	r.Files = files
	r.Objections = append(r.Objections, objections...)
	return r, err
}

// findWord lists the places where a word is found.
func (n *Node) findWord(ctx context.Context, word string, r *VerifyResult, report progress) error {
	if len(strings.TrimSpace(word)) < 3 {
		return errors.New("a word of fewer than three letters appears everywhere; give a longer one")
	}
	r.Erased = true
	report("look through the disk", 0, 0)
	places, err := n.store.Holds(ctx, word)
	if err != nil {
		return err
	}
	held, err := n.search.index.Contains(ctx, word)
	if err != nil {
		return err
	}
	if held {
		places = append(places, "search index")
	}
	for _, p := range places {
		r.object("%s: the word appears in it", p)
	}
	return nil
}

// VerifyBackup compares a backup with its manifest and, with the desk's key, checks the history in it. The database is taken out into a
// temporary directory below tmp, "" = the system's.
func VerifyBackup(ctx context.Context, dir, keyFile, tmp string, report Progress) (r VerifyResult, err error) {
	r = VerifyResult{Of: dir, Objections: []string{}}
	b, err := openBackup(ctx, dir, report)
	if err != nil {
		r.damage("%v", err)
		return r, nil
	}
	m := b.Manifest
	r.Desk, r.Epoch, r.Seq, r.Digest, r.Files = m.Desk, m.Epoch, m.Seq, m.Digest, m.Files
	if keyFile == "" {
		r.Sealed = true
		return r, nil
	}
	key, err := readKey(keyFile)
	if err != nil {
		return r, err
	}
	if err := b.Unlock(key); err != nil {
		r.damage("%v", err)
		return r, nil
	}
	tmp, done, err := verifyRoom(tmp)
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, done()) }()

	err = r.backup(ctx, b, tmp, report)
	return r, err
}

// backup checks the history in a backup.
func (r *VerifyResult) backup(ctx context.Context, b *backup.Backup, tmp string, report Progress) error {
	report("take the database out", 0, 0)
	path := filepath.Join(tmp, store.File)
	if err := b.Database(ctx, path); errors.Is(err, backup.ErrDamaged) {
		r.damage("%v", err)
		return nil
	} else if err != nil {
		return err
	}
	if _, err := store.Inspect(path); err != nil {
		r.damage("%v", err)
		return nil
	}
	report("look through the records", 0, 0)
	lacks := map[string]bool{}
	err := store.Read(path, func(src desk.Source) error {
		p, err := desk.Verify(src)
		if err != nil {
			return err
		}
		r.prove(p)
		return desk.EachFile(src, func(hash string) error { lacks[hash] = true; return nil })
	})
	if err != nil {
		return err
	}
	if r.Digest != b.Manifest.Digest || r.Seq != b.Manifest.Seq || r.Epoch != b.Manifest.Epoch {
		r.damage("the database is at seq %d of epoch %d, and its records differ from those of the manifest", r.Seq, r.Epoch)
	}
	err = b.Files(ctx, func(ref blob.Ref, content io.Reader) error {
		report("read the files", 0, 0)
		h, err := blob.Sum(content)
		if err == nil && h != ref.Hash {
			r.damage("file %s is damaged", ref.Hash)
		}
		delete(lacks, ref.Hash.String())
		return err
	})
	if errors.Is(err, backup.ErrDamaged) {
		r.damage("%v", err)
		return nil
	}
	for hash := range lacks {
		r.object("file %.70s is missing: no node had it when the backup was made", hash)
	}
	return err
}
