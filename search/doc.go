// SPDX-License-Identifier: Apache-2.0

// Package search provides full-text search over transcripts, tickets and FAQs.
//
// An Index is derived data and can always be rebuilt from the store. Change writes each batch
// together with its event sequence number, so after a crash Applied tells the Indexer where to
// resume. Search offers multi-field BM25 ranking, spelling correction, sorting by date, pagination,
// grouping by chat, and facet counts.
//
// Postings are stored in bleve's scorch segments. Ranking, spelling, pagination and highlighting
// are implemented here, directly on the segments; DESIGN.md explains why.
package search
