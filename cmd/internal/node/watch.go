// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"maps"
	"time"

	"refdesk/cluster/lifetime"
	"refdesk/cluster/membership"
)

// How often the nodes are checked, and how long the majority has to be missing before the log says so: an election takes about a second.
const (
	nodesEvery    = time.Second
	majorityGrace = 3 * time.Second
)

// majorityWatch notices when the majority is lost and when it is back.
type majorityWatch struct {
	missing time.Time // since when; zero = it is there
	lost    bool      // and was told
}

// note records whether there is a majority. It reports whether that is news, a loss that lasts or the end of one, and how long the majority
// was away.
func (w *majorityWatch) note(now time.Time, quorum bool) (news bool, away time.Duration) {
	switch {
	case quorum:
		news, away = w.lost, now.Sub(w.missing)
		*w = majorityWatch{}
	case w.missing.IsZero():
		w.missing = now
	case !w.lost && now.Sub(w.missing) >= majorityGrace:
		w.lost, news = true, true
	}
	return news, away
}

// watchNodes checks each second what concerns all nodes. It keeps the web pages' addresses up to date, and the websites that may show the chat
// button. It logs when the desk loses its majority and when it regains it; of the nodes that are left, the first one by id raises the alarm for that.
func (n *Node) watchNodes(ctx context.Context) error {
	var majority majorityWatch
	for lifetime.Every(ctx, nodesEvery) {
		n.updateNodeURLs()
		n.updateSites()
		n.shareLink()
		s, err := n.store.Status(ctx)
		members, errMembers := n.store.Members.List(ctx)
		if err != nil || errMembers != nil {
			continue // the node ends, and says why
		}
		now := time.Now()
		quorum, words := describe(s, members, now)
		news, away := majority.note(now, quorum)
		switch {
		case news && quorum:
			n.log.Info("the desk has a majority again", "after", away.Round(time.Second).String())
		case news:
			n.log.Error("the majority is lost", "reason", words)
		}
		if news && firstUp(members) == s.ID {
			head := "The desk can’t confirm anything"
			if quorum {
				head, words = "The desk is back", "The desk has a majority again, after "+away.Round(time.Second).String()+"."
			}
			n.mail.NodesAlarm(ctx, head, words, quorum)
		}
	}
	return nil
}

// firstUp returns the first node by id that votes and can be reached.
func firstUp(members []membership.Member) string {
	for _, m := range members {
		if m.Voter && m.Up {
			return m.ID
		}
	}
	return ""
}

// How often the list of problems is read for alarms, and how long a problem has to be gone before it is news again.
const (
	problemsEvery = 10 * time.Second
	problemsCalm  = time.Hour
)

// problemWatch notices new problems. It knows them by their heads.
type problemWatch map[string]watched

type watched struct {
	seen time.Time // when it was last on the list
	told bool
}

// note records a list, and returns the problems that are news: they are on it for the second time running, and haven't been told lately.
func (w problemWatch) note(now time.Time, list []problem) (news []problem) {
	for _, p := range list {
		x, known := w[p.head]
		if known && !x.told && p.head != "" {
			news = append(news, p)
		}
		w[p.head] = watched{seen: now, told: known}
	}
	maps.DeleteFunc(w, func(_ string, x watched) bool {
		return x.seen.Before(now) && (!x.told || now.Sub(x.seen) >= problemsCalm)
	})
	return news
}

// watchProblems raises an alarm for each new problem, and shows the first one to the service manager. All nodes keep count, so that a new
// leader doesn't repeat what the last one has told.
func (n *Node) watchProblems(ctx context.Context) error {
	w := problemWatch{}
	for lifetime.Every(ctx, problemsEvery) {
		s, _ := n.status(ctx, struct{}{}) // it says in the result what it couldn't read
		if ctx.Err() != nil {
			break
		}
		first := ""
		if len(s.Problems) > 0 {
			first = s.Problems[0]
		}
		n.around.Serving(first)
		for _, p := range w.note(time.Now(), s.list) {
			if p.own || s.Quorum && s.Leader == s.ID {
				n.log.Warn("somebody has to look after the desk", "problem", p.text)
				n.mail.NodesAlarm(ctx, p.head, p.text, s.Quorum)
			}
		}
	}
	return nil
}
