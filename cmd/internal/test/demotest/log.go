// SPDX-License-Identifier: Apache-2.0

package demotest

import "sync"

// Log collects the output of several processes.
type Log struct {
	mu sync.Mutex
	B  []byte
}

func (l *Log) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.B = append(l.B, p...)
	return len(p), nil
}

func (l *Log) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return string(l.B)
}

// Tail returns the last 8,000 bytes.
func (l *Log) Tail() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return string(l.B[max(0, len(l.B)-8000):])
}
