// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"encoding/json"
	"fmt"

	"refdesk/cmd/internal/node"
)

func runSearchEval(ctx context.Context, in *invocation) error {
	asJSON := in.flags.Bool("json", false, "print one JSON object")
	names, err := in.arguments(1, "one folder at a time; what is %q?")
	if err != nil {
		return err
	}
	if len(names) == 0 {
		return usagef("name the folder that holds docs.jsonl, queries.jsonl and qrels.tsv")
	}
	f, err := node.EvalSearch(ctx, names[0])
	if err != nil {
		return err
	}
	if *asJSON {
		return json.NewEncoder(in.stdout).Encode(f)
	}
	fmt.Fprintf(in.stdout, "nDCG@10 %.4f, MRR@10 %.4f, recall@10 %.4f over %d queries\n", f.NDCG10, f.MRR10, f.Recall10, f.Queries)
	return nil
}
