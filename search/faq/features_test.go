// SPDX-License-Identifier: Apache-2.0

package faq

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"testing"

	"refdesk/search/analysis"
)

var collections = flag.String("collections", "", "directory of test collections for TestExportFeatures")

// A negative weight can fit one collection, but ranks a better match lower in all others.
func TestSimilarityWeightsAreNonNegative(t *testing.T) {
	for feature, weight := range weights {
		penalty := feature == questionLength || feature == bm25Gap || feature == nameMismatch
		if penalty && weight > 0 || !penalty && weight < 0 {
			t.Errorf("feature %d has weight %v, want the opposite sign", feature, weight)
		}
	}
}

// TestExportFeatures writes features.json into each collection, for fit/fit.py. The file maps query
// IDs to their candidates' features, followed by those for reranking if it applies.
func TestExportFeatures(t *testing.T) {
	if *collections == "" {
		t.Skip("no -collections")
	}

	dirs, err := os.ReadDir(*collections)
	if err != nil {
		t.Fatal(err)
	}

	model := loadModel(t)
	for _, dir := range dirs {
		exportFeatures(t, model, filepath.Join(*collections, dir.Name()))
	}
}

func exportFeatures(t *testing.T, model Encoder, dir string) {
	t.Helper()
	var entries []Entry
	for _, d := range readCollectionFile(t, filepath.Join(dir, "docs.jsonl")) {
		entries = append(entries, Entry{ID: d.ID, Question: d.Title, Also: d.Also, Answer: d.Body})
	}

	encode := cacheVectors(t, model, filepath.Join(dir, "vectors.gob"))
	x := New(entries, languages())
	x.Embed(encode)

	byQuery := map[string]map[string][]float64{}
	for _, query := range readCollectionFile(t, filepath.Join(dir, "queries.jsonl")) {
		l, _ := analysis.GuessLanguage(x.languages, query.Text)
		q := x.parseQuestion(l, query.Text, false)
		x.encodeQuestions([]*question{q}, encode)

		byQuery[query.ID] = map[string][]float64{}
		for _, c := range x.compareCandidates(q, &Options{}) {
			row := c.features[:]
			if f := c.reranked; f != nil {
				row = append(row, f.cosine, f.gap, f.lead)
			}
			byQuery[query.ID][x.entries[c.entry].source.ID] = row
		}
	}

	data, err := json.Marshal(byQuery)
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, "features.json"), data, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// cacheVectors returns an encoder that keeps the model's results in a file between runs.
func cacheVectors(t *testing.T, model Encoder, file string) Encoder {
	cache := map[string][]float32{}
	if data, err := os.ReadFile(file); err == nil {
		if err := gob.NewDecoder(bytes.NewReader(data)).Decode(&cache); err != nil {
			t.Fatalf("decoding %s: %v", file, err)
		}
	}

	t.Cleanup(func() {
		var data bytes.Buffer
		if err := errors.Join(gob.NewEncoder(&data).Encode(cache), os.WriteFile(file, data.Bytes(), 0o600)); err != nil {
			t.Error(err)
		}
	})

	return func(texts []string) (vectors [][]float32) {
		for _, text := range texts {
			if cache[text] == nil {
				cache[text] = model([]string{text})[0]
			}
			vectors = append(vectors, cache[text])
		}
		return vectors
	}
}

// collectionRow is a document or a query.
type collectionRow struct {
	ID, Title, Body, Text string
	Also                  []string
}

func readCollectionFile(t *testing.T, name string) (rows []collectionRow) {
	t.Helper()
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}

	for line := range bytes.Lines(data) {
		var row collectionRow
		if err := json.Unmarshal(line, &row); err != nil {
			t.Fatalf("decoding a row of %s: %v", name, err)
		}
		rows = append(rows, row)
	}
	return rows
}
