// SPDX-License-Identifier: Apache-2.0

// Package lru provides hashicorp's LRU cache as an interface.
//
// Go compiles the methods of a generic type again in every package that can reach one of its instances,
// even through an unexported field. For the library's own type, that cost about a second for each
// package that imports the console.
package lru

import lru "github.com/hashicorp/golang-lru/v2"

// Cache is a map of limited size that drops the least recently used entry. It is safe for concurrent use.
type Cache[K comparable, V any] interface {
	Add(key K, value V) (evicted bool)
	Get(key K) (value V, ok bool)
	Peek(key K) (value V, ok bool)
	PeekOrAdd(key K, value V) (previous V, ok, evicted bool)
	Remove(key K) (present bool)
	Keys() []K
	Len() int
	Purge()
	Resize(size int) (evicted int)
}

// New returns a cache of up to size entries. It panics unless size is positive.
func New[K comparable, V any](size int) Cache[K, V] {
	cache, err := lru.New[K, V](size)
	if err != nil {
		panic(err)
	}
	return cache
}
