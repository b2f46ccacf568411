// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// MaxForgetFiles is how many files one ForgetFiles can name.
const MaxForgetFiles = 100

// ForgetFiles emits FileGone for each of the hashes that no record refers to, so that every node
// deletes them. A node proposes it for orphans on its disk: files that were never referenced, or
// whose FileGone it missed.
type ForgetFiles struct{ Hashes []string }

func (x *ForgetFiles) apply(s *state) (Result, error) {
	if len(x.Hashes) > MaxForgetFiles || slices.ContainsFunc(x.Hashes, func(h string) bool { return !isHexHash(h) }) {
		return Result{}, refuseField(Invalid, "hashes")
	}
	s.releaseFiles(x.Hashes...)
	return Result{}, nil
}

// releaseFiles emits FileGone for files to which no record refers any more. It must be called after
// references were removed.
func (s *state) releaseFiles(hashes ...string) {
	for _, h := range unique(slices.Clone(hashes)) {
		if isHexHash(h) && !FileReferenced(s.tx, h) {
			s.emit(Event{Kind: FileGone, Value: h})
		}
	}
}

// fileTables returns the tables whose records refer to files.
func fileTables() []Table {
	return []Table{entryTable, mailOutTable, fileTable, importTable, patronListTable}
}

// FileReferenced reports whether any record refers to the file with this hash.
func FileReferenced(src ReadTx, hash string) bool {
	for _, t := range fileTables() {
		for range src.Scan(t, Range{Index: byHash, Prefix: hashEntry(hash).Value, Limit: 1}) {
			return true
		}
	}
	return false
}

// ReferencedFiles returns the hashes of up to n files that records refer to, sorted, starting after
// a hash; "" = from the beginning.
func ReferencedFiles(src ReadTx, after string, n int) []string {
	var out []string
	for _, t := range fileTables() {
		out = append(out, referencedFilesIn(src, t, after, n)...)
	}

	return firstN(unique(out), n)
}

// referencedFilesIn returns at least n distinct hashes from one table, or all that remain. Records can
// share a file, so that may take several scans.
func referencedFilesIn(src ReadTx, t Table, after string, n int) (hashes []string) {
	r := Range{Index: byHash, Limit: n}
	if after != "" {
		r.After = hashEntry(after).Value
	}

	for {
		before := len(hashes)
		for value := range src.Scan(t, r) {
			if value != r.After {
				hashes = append(hashes, strings.TrimSuffix(value, "\x00"))
				r.After = value
			}
		}
		if len(hashes) >= n || len(hashes) == before {
			return hashes
		}
	}
}

// EachFile calls f with the hash of every file that a record refers to, until f returns an error. A
// hash can occur more than once. It reads the records themselves, not their index.
func EachFile(src ReadTx, f func(hash string) error) error {
	for _, t := range fileTables() {
		for _, data := range eachRow(src, t, Range{}) {
			entries, err := IndexEntries(t, data)
			if err != nil {
				return err
			}

			for _, e := range entries {
				if hash := strings.TrimSuffix(e.Value, "\x00"); e.Index == byHash && hash != "" {
					if err := f(hash); err != nil {
						return err
					}
				}
			}
		}
	}
	return src.Err()
}

// fileHashes is implemented by commands that create references to files.
type fileReferrer interface{ fileHashes() []string }

// CommandFiles returns the hashes of the files to which a command creates references.
func CommandFiles(x Command) []string {
	r, ok := x.(fileReferrer)
	if !ok {
		return nil
	}
	return slices.DeleteFunc(r.fileHashes(), func(h string) bool { return h == "" })
}
