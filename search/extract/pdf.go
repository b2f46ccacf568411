// SPDX-License-Identifier: Apache-2.0

package extract

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/ledongthuc/pdf"
)

// Limits for PDF files.
const (
	maxPages     = 2000
	maxFormDepth = 4 // nesting of form XObjects
	maxOperands  = 1 << 20
)

// readPDF writes the text of each page to out, line by line in drawing order. Unreadable pages are
// skipped.
func readPDF(out *writer, file []byte) error {
	r, err := pdf.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return fmt.Errorf("read a PDF: %w", err)
	}
	for n := 1; n <= min(r.NumPage(), maxPages) && !out.full; n++ {
		readPage(out, r, n)
	}
	return nil
}

func readPage(out *writer, r *pdf.Reader, n int) {
	defer func() { _ = recover() }() // the library panics on malformed input
	p := r.Page(n)
	if p.V.IsNull() {
		return
	}
	state := &textState{out: out, line: identity, text: identity}
	state.interpret(p.V.Key("Contents"), p.Resources(), 0)
}

// matrix is a PDF transformation matrix [a b c d e f].
type matrix [6]float64

var identity = matrix{1, 0, 0, 1, 0, 0}

// translate returns m translated by (x, y) in its own coordinate space.
func (m matrix) translate(x, y float64) matrix {
	m[4] += x*m[0] + y*m[2]
	m[5] += x*m[1] + y*m[3]
	return m
}

// textState tracks the text position in a content stream (ISO 32000-1, 9.4). Many PDF producers
// emit no spaces, so word boundaries are inferred from the gaps between glyphs.
type textState struct {
	out     *writer
	font    *font
	size    float64
	leading float64
	line    matrix // text line matrix: the start of the current line
	text    matrix // text matrix: the position of the next glyph
	end     matrix // end of the previous glyph
	runs    []run  // buffered runs of the current line

	markedDepth     int     // number of open marked-content sequences (14.6)
	actualText      *string // ActualText that replaces the next glyphs (14.9.4)
	actualTextDepth int     // depth of the sequence that set actualText
}

// font holds the encoding and metrics needed to decode and position text.
type font struct {
	encoding     pdf.TextEncoding
	widths       map[int]float64 // by character code, in thousandths of the font size
	defaultWidth float64         // for codes missing from widths
	codeSize     int             // bytes per character code
}

func (s *textState) interpret(stream, resources pdf.Value, depth int) {
	defer s.endLine()
	fonts := map[string]*font{}
	pdf.Interpret(stream, func(stack *pdf.Stack, op string) {
		args := make([]pdf.Value, min(stack.Len(), maxOperands))
		for i := len(args) - 1; i >= 0; i-- {
			args[i] = stack.Pop()
		}

		if s.out.full {
			return
		}

		arg := func(i int) pdf.Value {
			if i < len(args) {
				return args[i]
			}
			return pdf.Value{}
		}

		switch op {
		case "BT":
			s.line = identity
			s.text = identity
		case "BMC", "BDC":
			s.markedDepth++
			if v := arg(1).Key("ActualText"); v.Kind() == pdf.String && s.actualText == nil {
				text := v.Text()
				s.actualText = &text
				s.actualTextDepth = s.markedDepth
			}
		case "EMC":
			s.markedDepth--
			if s.markedDepth < s.actualTextDepth {
				s.actualText = nil
			}
		case "Tf":
			name := arg(0).Name()
			if fonts[name] == nil {
				fonts[name] = newFont(resources.Key("Font").Key(name))
			}
			s.font, s.size = fonts[name], arg(1).Float64()
		case "TL":
			s.leading = arg(0).Float64()
		case "TD":
			s.leading = -arg(1).Float64()
			s.move(arg(0).Float64(), arg(1).Float64())
		case "Td":
			s.move(arg(0).Float64(), arg(1).Float64())
		case "T*":
			s.move(0, -s.leading)
		case "Tm":
			for i := range s.line {
				s.line[i] = arg(i).Float64()
			}
			s.text = s.line
		case "Tj":
			s.show(arg(0).RawString())
		case "'":
			s.move(0, -s.leading)
			s.show(arg(0).RawString())
		case "\"":
			s.move(0, -s.leading)
			s.show(arg(2).RawString())
		case "TJ":
			for i := range arg(0).Len() {
				if v := arg(0).Index(i); v.Kind() == pdf.String {
					s.show(v.RawString())
				} else {
					s.text = s.text.translate(-v.Float64()/1000*s.size, 0)
				}
			}
		case "Do":
			x := resources.Key("XObject").Key(arg(0).Name())
			if depth >= maxFormDepth || x.Key("Subtype").Name() != "Form" {
				return
			}

			formResources := x.Key("Resources")
			if formResources.IsNull() {
				formResources = resources
			}

			s.endLine()
			inner := *s
			inner.interpret(x, formResources, depth+1)
		}
	})
}

func (s *textState) move(x, y float64) {
	s.line = s.line.translate(x, y)
	s.text = s.line
}

// wordGap is the minimum gap between words, as a fraction of the font size. A space is typically
// 1/4 wide and rarely under 1/6, while kerning moves letters by at most 1/10.
const wordGap = 0.14

func (s *textState) show(raw string) {
	if s.font == nil || raw == "" {
		return
	}

	along, across := 4, 5
	if s.text[0] == 0 { // vertical text
		along, across = 5, 4
	}

	start := s.text
	s.text = s.text.translate(s.font.width(raw)/1000*s.size, 0)
	glyphs := s.glyphs(raw)
	if len(glyphs) == 0 {
		return
	}

	scale := math.Hypot(start[0], start[1]) * math.Abs(s.size)
	if math.Abs(start[across]-s.end[across]) > scale/2 || len(s.runs) == maxRuns {
		s.endLine()
	}

	s.runs = append(s.runs, run{start[along], s.text[along], wordGap * scale, glyphs})
	s.end = s.text
}

func (s *textState) endLine() {
	writeLine(s.out, s.runs)
	s.out.separate('\n')
	s.runs = nil
}

// glyphs decodes character codes into the form described at run.glyphs.
func (s *textState) glyphs(raw string) []string {
	var out []string
	if s.actualText != nil {
		out = []string{*s.actualText}
		*s.actualText = ""
	} else if out = []string{s.font.encoding.Decode(raw)}; rightToLeft(out[0]) {
		out = nil
		for code := range slices.Chunk([]byte(raw), s.font.codeSize) {
			out = append(out, s.font.encoding.Decode(string(code)))
		}
	}

	return slices.DeleteFunc(out, isVowelMark)
}

// width returns the total width of the character codes, in thousandths of the font size.
func (f *font) width(raw string) (sum float64) {
	for i := 0; i+f.codeSize <= len(raw); i += f.codeSize {
		code := int(raw[i])
		if f.codeSize == 2 {
			code = code<<8 | int(raw[i+1])
		}

		w, ok := f.widths[code]
		if !ok {
			w = f.defaultWidth
		}
		sum += w
	}
	return sum
}

func newFont(v pdf.Value) *font {
	f := &pdf.Font{V: v}
	out := &font{encoding: f.Encoder(), widths: map[int]float64{}, defaultWidth: 500, codeSize: 1}
	if v.Key("Subtype").Name() != "Type0" {
		for i, w := range f.Widths() {
			out.widths[f.FirstChar()+i] = w
		}
		return out
	}

	out.codeSize = 2
	inner := v.Key("DescendantFonts").Index(0)
	out.defaultWidth = cmp.Or(inner.Key("DW").Float64(), 1000)

	// 9.7.4.3: "c [w1 w2 …]" or "first last w".
	w := inner.Key("W")
	for i := 0; i+1 < w.Len(); {
		first := int(w.Index(i).Int64())
		if list := w.Index(i + 1); list.Kind() == pdf.Array {
			for j := range list.Len() {
				out.widths[first+j] = list.Index(j).Float64()
			}
			i += 2
			continue
		}

		for c := first; c <= min(int(w.Index(i+1).Int64()), math.MaxUint16); c++ {
			out.widths[c] = w.Index(i + 2).Float64()
		}
		i += 3
	}

	return out
}
