// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"io"

	"refdesk/cmd/internal/node/verify"
)

// runVerify checks the integrity of a running desk or a backup.
func runVerify(in *invocation) action {
	key := in.flags.String("key", "",
		"key `FILE` of the backed-up desk, or - for standard input; without it, only checksums are verified")
	word := in.flags.String("erased", "", "only check that `WORD` appears nowhere on this node's disk")
	asJSON := in.flags.Bool("json", false, "print the result as JSON")
	in.quietFlag()
	in.arguments(1, unexpectedArg)

	return func(ctx context.Context) (err error) {
		var r verify.Result
		switch {
		case len(in.args) > 0 && *word != "":
			return usagef("--erased only checks a running node; erasure does not affect earlier backups")
		case len(in.args) > 0:
			r, err = verify.Backup(ctx, in.args[0], *key, "", in.progress.update)
		default:
			r, err = runJob[verify.Result](ctx, in, "verify", verify.Args{Erased: *word})
		}

		in.progress.end()
		if err != nil {
			return err
		}

		if *asJSON {
			if err := in.printJSON(r); err != nil {
				return err
			}
		} else {
			printVerification(in.stdout, r)
		}

		switch n := len(r.Objections); {
		case n == 0:
			return nil
		case r.Erased:
			return fmt.Errorf("the word is still there; occurrences: %d", n)
		default:
			return fmt.Errorf("verification failed; problems: %d", n)
		}
	}
}

func printVerification(w io.Writer, r verify.Result) {
	for _, s := range r.Nodes {
		digest := "no answer"
		if len(s.Digest) > 16 {
			digest = s.Digest[:16] + "…"
		}
		fmt.Fprintf(w, "%-20s applied %-10d digest %s\n", s.ID, s.Applied, digest)
	}

	if !r.Erased && !r.Sealed {
		for _, row := range []struct {
			what string
			n    uint64
		}{
			{"records", r.Records},
			{"chats", r.Chats},
			{"lines", r.Messages},
			{"events kept", r.Events},
			{"keys", r.Keys},
			{"files", uint64(r.Files)},
			{"last event", r.Seq},
			{"epoch", r.Epoch},
		} {
			fmt.Fprintf(w, "%-20s %d\n", row.what, row.n)
		}
	}

	for _, o := range r.Objections {
		fmt.Fprintf(w, "objection: %s\n", o)
	}

	switch {
	case len(r.Objections) > 0:
	case r.Erased:
		fmt.Fprintf(w, "%s: the word appears nowhere on this node's disk. Earlier backups and staff devices were not checked.\n", r.Of)
	case r.Sealed:
		fmt.Fprintf(w, "%s: the checksums match the manifest. To verify the contents, pass the desk's key with --key.\n", r.Of)
	default:
		fmt.Fprintf(w, "%s: no objections\n", r.Of)
	}
}
