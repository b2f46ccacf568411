// SPDX-License-Identifier: Apache-2.0

// Package verify checks the integrity of a running node or a backup.
package verify

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/cmd/internal/node/replica"
	"refdesk/search"
)

// Args are the arguments of "verify".
type Args struct {
	Erased string `json:",omitempty"` // search for this word instead of checking consistency
}

// Result is the outcome of a verification. Objections is empty on success.
type Result struct {
	Of         string       `json:"of"` // the node's id, or the backup's directory
	Desk       string       `json:"desk,omitempty"`
	Epoch      uint64       `json:"epoch,omitempty"`
	Seq        uint64       `json:"seq,omitempty"`
	Digest     string       `json:"digest,omitempty"`
	Records    uint64       `json:"records"`
	Chats      uint64       `json:"chats"`
	Messages   uint64       `json:"lines"`
	Events     uint64       `json:"events"`
	Keys       uint64       `json:"keys"`
	Files      int          `json:"files"`
	Nodes      []NodeDigest `json:"nodes,omitempty"`
	Sealed     bool         `json:"sealed,omitempty"` // no key was given, so only the backup's checksums were verified
	Erased     bool         `json:"erased,omitempty"` // this was a search for an erased word
	Objections []string     `json:"objections"`
	Damaged    bool         `json:"damaged,omitempty"` // the backup cannot be restored or does not match its manifest
}

// NodeDigest is a node's state digest. All nodes compute it at the same log index.
type NodeDigest struct {
	ID      string `json:"id"`
	Applied uint64 `json:"applied"`
	Digest  string `json:"digest"` // empty if the node did not respond
}

func (r *Result) addFinding(format string, args ...any) {
	r.Objections = append(r.Objections, fmt.Sprintf(format, args...))
}

// markDamaged adds a finding that makes a backup unusable.
func (r *Result) markDamaged(format string, args ...any) {
	r.Damaged = true
	r.addFinding(format, args...)
}

// addDigests records and compares the nodes' digests. This node's comes first, and is empty if the
// check could not be committed.
func (r *Result) addDigests(digests []consensus.NodeDigest) {
	for _, w := range digests {
		r.Nodes = append(r.Nodes, NodeDigest{ID: w.ID, Applied: w.Applied, Digest: hex.EncodeToString(w.Digest)})
		if len(w.Digest) == 0 && w.ID == r.Of {
			r.addFinding("the nodes weren't compared, because the desk can't save changes right now; refdesk status says why")
		} else if len(w.Digest) == 0 {
			r.addFinding("%s did not report its digest; verify again when it is up", w.ID)
		}
	}
	for _, id := range consensus.DivergedNodes(digests) {
		r.addFinding("%s has different records from %s", id, digests[0].ID)
	}
}

// addReport adds the result of the consistency check.
func (r *Result) addReport(p *desk.VerifyReport) {
	r.Epoch, r.Seq, r.Digest = p.Epoch, p.Seq, hex.EncodeToString(p.Digest)
	r.Records = p.Records
	r.Chats = p.Chats
	r.Messages = p.Messages
	r.Events = p.Events
	r.Keys = p.Keys
	r.Objections = append(r.Objections, p.Problems...)
	if p.More > 0 {
		r.addFinding("%d more objections", p.More)
	}
}

// Verifier checks the data of a running node.
type Verifier struct {
	Store *replica.Store
	Index *search.Index
}

// Verify compares digests with the other nodes and checks the local records and blobs.
func (v *Verifier) Verify(ctx context.Context, a Args, report jobs.Reporter) (*Result, error) {
	r := &Result{Of: v.Store.NodeID, Objections: []string{}}
	if a.Erased != "" {
		return r, v.findWord(ctx, a.Erased, r, report)
	}

	report("ask the nodes for their digests", 0, 0)
	digests, err := v.Store.Consensus.CompareDigests(ctx)
	if err != nil {
		return r, err
	}

	r.addDigests(digests)
	report("scan the records", 0, 0)
	p, err := v.Store.Verify(ctx)
	if err != nil {
		return r, err
	}

	r.addReport(p)
	files, objections, err := v.Store.ReadFiles(ctx, func(done, total int) { report("read the files", done, total) })
	r.Files = files
	r.Objections = append(r.Objections, objections...)
	return r, err
}

// findWord reports every place on disk, including the search index, that contains word.
func (v *Verifier) findWord(ctx context.Context, word string, r *Result, report jobs.Reporter) error {
	if len(strings.TrimSpace(word)) < 3 {
		return errors.New("the search word must have at least three letters")
	}

	r.Erased = true
	report("scan the disk", 0, 0)
	places, err := v.Store.FindOnDisk(ctx, word)
	if err != nil {
		return err
	}

	held, err := v.Index.Contains(ctx, word)
	if err != nil {
		return err
	}
	if held {
		places = append(places, "search index")
	}

	for _, p := range places {
		r.addFinding("%s: the word appears in it", p)
	}
	return nil
}
