// SPDX-License-Identifier: Apache-2.0

package offline

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"refdesk/search"
	"refdesk/search/faq"
)

// SearchMetrics measure the FAQ search against relevance judgements. The scores are means over the
// queries, from 0 to 1.
type SearchMetrics struct {
	NDCG10   float64 `json:"ndcg10"`
	MRR10    float64 `json:"mrr10"`
	Recall10 float64 `json:"recall10"`
	Queries  int     `json:"queries"`
	First    float64 `json:"first"`    // share of queries whose top hit is relevant
	Answered float64 `json:"answered"` // share whose top hit is relevant and shown to patrons

	Unanswerable int     `json:"unanswerable"`   // queries without a judgement
	NoGoodAnswer float64 `json:"no_good_answer"` // share of those for which no answer is offered
}

// judgements maps document IDs to relevance grades for one query.
type judgements map[string]float64

// EvalSearch indexes dir/docs.jsonl as FAQs, runs the queries in dir/queries.jsonl, and compares
// the results with dir/qrels.tsv.
func EvalSearch(ctx context.Context, dir string) (stats SearchMetrics, err error) {
	rels, err := readJudgements(filepath.Join(dir, "qrels.tsv"))
	if err != nil {
		return SearchMetrics{}, err
	}

	faqs := search.NewFAQs(nil)
	if err := loadDocs(faqs, filepath.Join(dir, "docs.jsonl")); err != nil {
		return SearchMetrics{}, err
	}

	err = jsonLines(filepath.Join(dir, "queries.jsonl"), func(q struct{ ID, Text string }) error {
		stats.add(faqs.Answer(q.Text, search.FAQOptions{Limit: 10}), rels[q.ID])
		return ctx.Err()
	})
	if err != nil {
		return SearchMetrics{}, err
	}
	if stats.Queries == 0 {
		return SearchMetrics{}, fmt.Errorf("%s: none of the queries has a judgement in qrels.tsv", dir)
	}

	return stats.means(), nil
}

func loadDocs(faqs *search.FAQs, file string) error {
	var entries []faq.Entry
	err := jsonLines(file, func(d struct{ ID, Title, Body string }) error {
		entries = append(entries, faq.Entry{ID: d.ID, Question: d.Title, Answer: d.Body})
		return nil
	})
	faqs.Set(entries)
	return err
}

// jsonLines calls f for each line of a file.
func jsonLines[T any](name string, f func(T) error) error {
	file, err := os.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()

	dec := json.NewDecoder(bufio.NewReader(file))
	for n := 1; ; n++ {
		var v T
		err := dec.Decode(&v)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("%s: object %d: %w", name, n, err)
		}
		if err := f(v); err != nil {
			return err
		}
	}
}

// readJudgements reads a qrels file with three columns (query, document, grade) or TREC's four. It
// skips a header row.
func readJudgements(name string) (map[string]judgements, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()

	out := map[string]judgements{}
	s := bufio.NewScanner(file)
	for n := 1; s.Scan(); n++ {
		cols := strings.Split(strings.TrimRight(s.Text(), "\r"), "\t")
		if len(cols) == 4 {
			cols = []string{cols[0], cols[2], cols[3]}
		}
		if len(cols) == 1 && strings.TrimSpace(cols[0]) == "" {
			continue
		}
		if len(cols) != 3 {
			return nil, fmt.Errorf("%s:%d: want query, document and grade separated by tabs", name, n)
		}

		grade, err := strconv.ParseFloat(strings.TrimSpace(cols[2]), 64)
		switch {
		case err != nil && n == 1:
			continue
		case err != nil:
			return nil, fmt.Errorf("%s:%d: the grade %q is not a number", name, n, cols[2])
		case grade <= 0:
			continue
		}

		if out[cols[0]] == nil {
			out[cols[0]] = judgements{}
		}
		out[cols[0]][cols[1]] = grade
	}

	if err := s.Err(); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return out, nil
}

// add adds the result of one query. Gain is the grade itself, the discount log2(rank+1).
func (f *SearchMetrics) add(a search.Answer, judged judgements) {
	if len(judged) == 0 {
		f.Unanswerable++
		if !a.Good {
			f.NoGoodAnswer++
		}
		return
	}

	var gain, found float64
	for i, h := range a.Hits {
		if g := judged[h.Slug]; g > 0 {
			gain += g / math.Log2(float64(i)+2)
			found++
			if found == 1 {
				f.MRR10 += 1 / float64(i+1)
			}

			if i == 0 {
				f.First++
				if a.Good {
					f.Answered++
				}
			}
		}
	}

	grades := slices.Sorted(maps.Values(judged))
	slices.Reverse(grades)
	var ideal float64
	for i, g := range grades[:min(10, len(grades))] {
		ideal += g / math.Log2(float64(i)+2)
	}

	f.NDCG10 += gain / ideal
	f.Recall10 += found / float64(len(judged))
	f.Queries++
}

func (f SearchMetrics) means() SearchMetrics {
	n := float64(f.Queries)
	return SearchMetrics{
		NDCG10:       f.NDCG10 / n,
		MRR10:        f.MRR10 / n,
		Recall10:     f.Recall10 / n,
		Queries:      f.Queries,
		First:        f.First / n,
		Answered:     f.Answered / n,
		Unanswerable: f.Unanswerable,
		NoGoodAnswer: f.NoGoodAnswer / max(1, float64(f.Unanswerable)),
	}
}
