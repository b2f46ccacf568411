// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"sync"
	"sync/atomic"

	"refdesk/cluster/lib/lifetime"
	"refdesk/search/faq"
	"refdesk/search/internal/minilm"
)

// InstallModel puts the sentence encoder's files into dir and verifies their checksums. It copies
// them from the directory from, or downloads them from Hugging Face if from is "".
func InstallModel(ctx context.Context, dir, from string, progress func(file string, done, total int64)) error {
	source := minilm.FromURL(minilm.URL)
	if from != "" {
		source = minilm.FromDir(from)
	}
	return minilm.Install(ctx, dir, source, progress)
}

// ModelState says whether FAQ search uses the model.
type ModelState string

// The states of a Model.
const (
	ModelMissing   ModelState = "not installed"
	ModelPreparing ModelState = "preparing" // loading, or computing the FAQs' vectors
	ModelReady     ModelState = "ready"
	ModelFailed    ModelState = "failed" // see Model.Err
)

// Model adds the optional sentence encoder to the ranking of an FAQ search. It is safe for
// concurrent use.
type Model struct {
	dir  string
	faqs *FAQs
	open func(dir string) (minilm.TextEncoder, error)

	mu           sync.Mutex                        // serialises loading and closing
	installation atomic.Pointer[modelInstallation] // nil if there is none

	cache map[string][]float32 // the vectors of the current FAQs' texts; owned by Run
}

type modelInstallation struct {
	err error // why it could not be loaded
}

// NewModel returns the model in dir, which need not exist. Run starts it.
func NewModel(dir string, faqs *FAQs) *Model {
	open := func(dir string) (minilm.TextEncoder, error) { return minilm.Load(dir) }
	return &Model{dir: dir, faqs: faqs, open: open}
}

// Run loads the model and keeps the FAQs' vectors up to date until ctx ends.
func (m *Model) Run(ctx context.Context) error {
	_ = m.Reload() // Err reports a failure
	for lifetime.Wait(ctx, m.faqs.needVectors) {
		m.embedFAQs(ctx)
	}

	m.mu.Lock()
	defer m.mu.Unlock()
	m.unload()
	return nil
}

// Reload makes an installation or removal take effect.
func (m *Model) Reload() error {
	m.mu.Lock()
	defer m.mu.Unlock()

	m.unload()
	if !minilm.Installed(m.dir) {
		return nil
	}

	m.installation.Store(&modelInstallation{})
	encoder, err := m.open(m.dir)
	if err != nil {
		m.installation.Store(&modelInstallation{err: err})
		return err
	}

	m.faqs.worker.Store(minilm.NewWorker(encoder))
	m.faqs.needVectors.Set()
	return nil
}

func (m *Model) unload() {
	m.installation.Store(nil)
	if worker := m.faqs.worker.Swap(nil); worker != nil {
		worker.Close()
	}
}

// State returns the model's state without blocking.
func (m *Model) State() ModelState {
	switch {
	case m.installation.Load() == nil:
		return ModelMissing
	case m.Err() != nil:
		return ModelFailed
	case m.faqs.worker.Load() == nil || !m.faqs.current.Load().index.Embedded():
		return ModelPreparing
	}
	return ModelReady
}

// Err returns why an installed model could not be loaded, or nil.
func (m *Model) Err() error {
	if status := m.installation.Load(); status != nil {
		return status.err
	}
	return nil
}

// embedFAQs gives the current index its vectors. It encodes only texts that the previous index lacked.
func (m *Model) embedFAQs(ctx context.Context) {
	previous := m.cache
	m.cache = map[string][]float32{}
	encode := m.faqs.backgroundEncoder(ctx)
	if encode == nil {
		return
	}

	m.faqs.current.Load().index.Embed(func(texts []string) (vectors [][]float32) {
		for _, text := range texts {
			vector := previous[text]
			if vector == nil {
				encoded := encode([]string{text})
				if encoded == nil {
					return nil
				}
				vector = encoded[0]
			}

			m.cache[text] = vector
			vectors = append(vectors, vector)
		}
		return vectors
	})
}

// backgroundEncoder returns an encoder that waits for the model instead of giving up when it is busy.
// It returns nil without a model.
func (f *FAQs) backgroundEncoder(ctx context.Context) faq.Encoder {
	worker := f.worker.Load()
	if worker == nil {
		return nil
	}
	return func(texts []string) [][]float32 { return worker.Background(ctx, texts) }
}
