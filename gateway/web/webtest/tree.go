// SPDX-License-Identifier: Apache-2.0

package webtest

import (
	"encoding/json"
	"strconv"
	"strings"

	"github.com/chromedp/cdproto/accessibility"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
)

// Tree returns the page's accessibility tree, which is what screen readers get: a line for each
// node, with its role, name, value and states. Nodes within others are indented. Frames of the same
// site are included.
func (b *Browser) Tree() string {
	b.t.Helper()
	var out strings.Builder
	b.writeFrame(&out, call(b, page.GetFrameTree, cdp.Empty{}).FrameTree, 0)
	return out.String()
}

// writeFrame writes the tree of a frame.
func (b *Browser) writeFrame(out *strings.Builder, frame *page.FrameTree, depth int) {
	b.t.Helper()
	got := call(b, accessibility.GetFullAXTree, accessibility.GetFullAXTreeParams{FrameID: frame.Frame.ID})
	nodes := make(map[accessibility.NodeID]*accessibility.Node, len(got.Nodes))
	for _, n := range got.Nodes {
		nodes[n.NodeID] = n
	}

	frames := frame.ChildFrames
	var write func(n *accessibility.Node, depth int, ancestorNames string)
	write = func(n *accessibility.Node, depth int, ancestorNames string) {
		line := describe(n, ancestorNames)
		if line != "" {
			out.WriteString(strings.Repeat("  ", depth) + line + "\n")
			depth++
		}

		if text(n.Role) == "Iframe" && len(frames) > 0 {
			b.writeFrame(out, frames[0], depth)
			frames = frames[1:]
			return
		}

		for _, id := range n.ChildIDs {
			if child := nodes[id]; child != nil {
				write(child, depth, ancestorNames+text(n.Name))
			}
		}
	}

	if len(got.Nodes) > 0 {
		write(got.Nodes[0], depth, "")
	}
}

// shownStates are the accessibility properties that Tree prints, unless they are false.
var shownStates = map[string]bool{
	"focused": true, "live": true, "atomic": true, "disabled": true, "expanded": true, "pressed": true,
	"checked": true, "required": true, "invalid": true, "modal": true, "hidden": true, "busy": true,
}

// describe formats a node. It returns "" if screen readers skip the node or if it only repeats an
// ancestor's name.
func describe(n *accessibility.Node, ancestorNames string) string {
	role := text(n.Role)
	name := text(n.Name)
	emptyContainer := role == "generic" && name == "" && len(n.Properties) == 0
	if n.Ignored || role == "none" || emptyContainer || role == "InlineTextBox" {
		return ""
	}
	if role == "StaticText" && strings.Contains(ancestorNames, name) {
		return ""
	}

	line := role
	if name != "" {
		line += " " + strconv.Quote(name)
	}
	if s := text(n.Description); s != "" {
		line += " described " + strconv.Quote(s)
	}
	if s := text(n.Value); s != "" {
		line += " = " + strconv.Quote(s)
	}

	for _, p := range n.Properties {
		state := string(p.Name)
		if v := text(p.Value); shownStates[state] && v != "false" && v != "" && v != "off" {
			line += " " + state
			if v != "true" {
				line += ":" + v
			}
		}
	}

	if line == "generic" {
		return ""
	}
	return line
}

// text formats v as a string.
func text(v *accessibility.Value) string {
	if v == nil || len(v.Value) == 0 {
		return ""
	}
	var s string
	if json.Unmarshal(v.Value, &s) == nil {
		return s
	}
	return string(v.Value)
}
