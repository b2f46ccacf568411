// SPDX-License-Identifier: Apache-2.0

package desktest

import (
	"crypto/sha256"
	"encoding/hex"

	"refdesk/cluster/desk"
)

// FileHash returns the blob hash of a fake file whose content is its name.
func FileHash(name string) string {
	h := sha256.Sum256([]byte(name))
	return hex.EncodeToString(h[:])
}

// FileID returns a deterministic ID for the file that who uploads under name.
func FileID(who, name string) string { return FileHash(who + ": " + name)[:32] }

// postFile returns the command for "file CHAT NAME".
func (a action) postFile() desk.Command {
	return &desk.PostFile{
		Chat: a.n,
		ID:   "f",
		File: FileID(a.who, a.rest),
		Hash: FileHash(a.text),
		Name: a.text,
		Type: "text/plain",
		Size: uint64(len(a.text)),
	}
}

// fileVerbs returns the commands for files and the patron directory.
func (a action) fileVerbs() verbs {
	id := FileID(a.who, a.rest)
	hash := FileHash(a.rest)
	size := uint64(len(a.rest))
	patrons := &desk.SetPatrons{Hash: hash, Count: size, Size: size}
	if a.rest == "none" {
		patrons = &desk.SetPatrons{}
	}

	return verbs{
		"file":   a.postFile(),
		"upload": &desk.AddFile{File: id, Hash: hash, Name: a.rest, Type: "Image/PNG; x=y", Size: size},
		// CHAT NAME, where NAME is an earlier upload.
		"file-of": &desk.PostFile{Chat: a.n, File: FileID(a.who, "again "+a.rest), Upload: FileID(a.who, a.text)},
		"share":   &desk.ShareFile{File: id},
		"forget":  &desk.ForgetFiles{Hashes: []string{hash}},
		"patrons": patrons, // NAME, or "none"
		"reach":   &desk.ContactPatron{Chat: a.n, Email: a.second, Name: a.tail},
	}
}
