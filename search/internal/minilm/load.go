// SPDX-License-Identifier: Apache-2.0

package minilm

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unsafe"

	"golang.org/x/sys/cpu"
	"golang.org/x/sys/unix"
)

// Load verifies and loads the model in dir. The caller must close the encoder.
func Load(dir string) (*Encoder, error) {
	if cpu.IsBigEndian {
		return nil, errors.New("the model needs a little-endian processor")
	}

	var tokens strings.Builder
	if err := vocabularyFile.read(&tokens, dir); err != nil {
		return nil, err
	}

	// On the Go heap, the weights would let as much garbage accumulate again. Mapping the file itself
	// would crash the process if the file were truncated.
	memory, err := unix.Mmap(-1, 0, int(weightsFile.size), unix.PROT_READ|unix.PROT_WRITE, unix.MAP_PRIVATE|unix.MAP_ANON)
	if err != nil {
		return nil, fmt.Errorf("allocate memory for the model: %w", err)
	}

	e := &Encoder{memory: memory, vocabulary: parseVocabulary(tokens.String()), kernel: fastestKernel()}
	if err := e.loadWeights(dir); err != nil {
		e.Close()
		return nil, err
	}
	e.allocateBuffers()
	return e, nil
}

// Close frees the model's memory.
func (e *Encoder) Close() {
	_ = unix.Munmap(e.memory) // fails only if already closed
	*e = Encoder{}
}

func (e *Encoder) loadWeights(dir string) error {
	if err := weightsFile.read(bytes.NewBuffer(e.memory[:0]), dir); err != nil {
		return err
	}
	t, err := parseTensors(e.memory)
	if err != nil {
		return err
	}

	e.words = matrix{t["embeddings.word_embeddings.weight"], dimensions}
	e.positions = matrix{t["embeddings.position_embeddings.weight"], dimensions}
	e.tokenTypes = matrix{t["embeddings.token_type_embeddings.weight"], dimensions}
	e.embeddingNorm = t.layerNorm("embeddings")

	for i := range e.layers {
		prefix := fmt.Sprintf("encoder.layer.%d.", i)
		e.layers[i] = layer{
			query:           t.linear(prefix + "attention.self.query"),
			key:             t.linear(prefix + "attention.self.key"),
			value:           t.linear(prefix + "attention.self.value"),
			attentionOutput: t.linear(prefix + "attention.output.dense"),
			attentionNorm:   t.layerNorm(prefix + "attention.output"),
			intermediate:    t.linear(prefix + "intermediate.dense"),
			output:          t.linear(prefix + "output.dense"),
			outputNorm:      t.layerNorm(prefix + "output"),
		}
	}
	return nil
}

// tensors holds a model's parameters by name.
type tensors map[string][]float32

// parseTensors returns views into a verified safetensors file, which consists of the header's
// length, the JSON header, and the data.
func parseTensors(file []byte) (tensors, error) {
	dataStart := 8 + binary.LittleEndian.Uint64(file)
	var header map[string]struct {
		Type    string `json:"dtype"`
		Offsets [2]int `json:"data_offsets"`
	}
	if err := json.Unmarshal(file[8:dataStart], &header); err != nil {
		return nil, fmt.Errorf("parse %s: %w", weightsFile.name, err)
	}

	t := tensors{}
	for name, entry := range header {
		if entry.Type == "F32" {
			data := file[dataStart:][entry.Offsets[0]:entry.Offsets[1]]
			t[name] = unsafe.Slice((*float32)(unsafe.Pointer(&data[0])), len(data)/4)
		}
	}
	return t, nil
}

func (t tensors) linear(name string) linear { return newLinear(t[name+".weight"], t[name+".bias"]) }

func (t tensors) layerNorm(name string) layerNorm {
	return layerNorm{t[name+".LayerNorm.weight"], t[name+".LayerNorm.bias"]}
}
