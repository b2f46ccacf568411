// SPDX-License-Identifier: Apache-2.0

package demotest

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
)

// Status is what `refdesk status --json` says, by the contract of the command line.
type Status struct {
	Leader   string   `json:"leader"`
	Term     uint64   `json:"term"`
	Quorum   bool     `json:"quorum"`
	Words    string   `json:"words"`
	Problems []string `json:"problems"`
	Backup   struct {
		Node    string `json:"node"`
		Place   string `json:"place"`
		Trouble string `json:"trouble"`
	} `json:"backup"`
	Nodes []struct {
		ID       string `json:"id"`
		Voter    bool   `json:"voter"`
		Up       bool   `json:"up"`
		Lag      uint64 `json:"lag"`
		Level    uint64 `json:"level"`
		DiskFree uint64 `json:"disk_free"`
	} `json:"nodes"`
}

// CheckOnline returns an error while the department reference is not online.
func CheckOnline(client *http.Client, url string) error {
	res, err := client.Get(url + "/api/v1/departments")
	if err != nil {
		return err
	}
	defer res.Body.Close()
	var got []struct{ ID, State string }
	if err := json.NewDecoder(res.Body).Decode(&got); err != nil {
		return err
	}
	for _, d := range got {
		if d.ID == "reference" && d.State == "online" {
			return nil
		}
	}
	return fmt.Errorf("departments: %v", got)
}

// Leader returns the index in r.Nodes of the Raft leader. It waits until `refdesk status` names a
// leader and reports no problems other than those whose titles are in allowedProblems.
func (r *Demo) Leader(allowedProblems ...string) int {
	r.T.Helper()
	at := -1
	r.Until("a node leads", func() error {
		code, out, errs := Run(r.T, "status", "--json", "--dir", r.DataDir(0))
		var status struct {
			Leader   string
			Problems []string
		}
		if err := json.Unmarshal([]byte(out), &status); err != nil {
			return fmt.Errorf("%w: %s", err, errs)
		}

		for _, problem := range status.Problems {
			if title, _, _ := strings.Cut(problem, "."); !slices.Contains(allowedProblems, title) {
				return errors.New(problem)
			}
		}
		if code != 0 && len(status.Problems) == 0 {
			return errors.New(errs)
		}

		for i, n := range r.Nodes {
			if n.ID == status.Leader {
				at = i
				return nil
			}
		}
		return errors.New("nobody leads")
	})
	return at
}

// Status returns node i's status, even if it reports problems.
func (r *Demo) Status(i int) Status {
	r.T.Helper()
	_, out, errs := Run(r.T, "status", "--json", "--dir", r.DataDir(i))
	var s Status
	if err := json.Unmarshal([]byte(out), &s); err != nil {
		r.T.Fatalf("refdesk status: %v, %s", err, errs)
	}
	return s
}
