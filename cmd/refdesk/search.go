// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"

	"refdesk/cmd/internal/node/offline"
)

func runSearchEval(in *invocation) action {
	asJSON := in.flags.Bool("json", false, "print the result as JSON")
	in.argument("expected one directory; unexpected argument %q", "specify the directory that contains docs.jsonl, queries.jsonl and qrels.tsv")

	return func(ctx context.Context) error {
		folder := in.arg()
		f, err := offline.EvalSearch(ctx, folder)
		if err != nil {
			return err
		}
		if *asJSON {
			return in.printJSON(f)
		}

		fmt.Fprintf(in.stdout, "nDCG@10 %.4f, MRR@10 %.4f, recall@10 %.4f over %d queries\n",
			f.NDCG10, f.MRR10, f.Recall10, f.Queries)
		return nil
	}
}
