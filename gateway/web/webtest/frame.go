// SPDX-License-Identifier: Apache-2.0

package webtest

import (
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
)

// UntilInFrame is like Until but evaluates expr in the page's first frame, even if cross-origin. It
// runs in an isolated world, so it sees the DOM but not the frame's script globals.
func (b *Browser) UntilInFrame(expr string) error {
	return testenv.Poll(func() error {
		inFrame, err := b.firstFrame()
		if err != nil {
			return err
		}
		return b.waitTrue(expr, inFrame)
	})
}

// firstFrame returns the option that evaluates a script in an isolated world of the first frame.
func (b *Browser) firstFrame() (chromedp.EvaluateOption, error) {
	var world page.CreateIsolatedWorldResult
	err := b.run(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		got, err := cdp.Call(ctx, target, page.GetFrameTree, cdp.Empty{})
		if err != nil || len(got.FrameTree.ChildFrames) == 0 {
			return errors.Join(err, errors.New("there is no frame"))
		}
		params := page.CreateIsolatedWorldParams{FrameID: got.FrameTree.ChildFrames[0].Frame.ID, WorldName: "test"}
		world, err = cdp.Call(ctx, target, page.CreateIsolatedWorld, params)
		return err
	}))
	return func(p *runtime.EvaluateParams) { p.ContextID = world.ExecutionContextID }, err
}

// Console starts recording console warnings and errors, and returns a function that lists them.
func (b *Browser) Console() func() []string {
	var mu sync.Mutex
	var shown []string
	var reader sync.WaitGroup
	ctx, cancel := context.WithCancel(b.Ctx)
	messages := chromedp.Console(ctx)

	reader.Go(func() {
		for m, err := range messages {
			if err != nil {
				return
			}
			if m.Type == "warning" || m.Type == "error" || m.Type == chromedp.ConsoleException {
				mu.Lock()
				shown = append(shown, m.Text)
				mu.Unlock()
			}
		}
	})

	b.t.Cleanup(func() {
		cancel()
		reader.Wait()
	})

	return func() []string {
		mu.Lock()
		defer mu.Unlock()
		return slices.Clip(shown)
	}
}
