// SPDX-License-Identifier: Apache-2.0

package htmlparse

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"golang.org/x/net/html"
)

// numbered repeats a pattern, replacing # with a counter.
func numbered(pattern string, n int) string {
	var b strings.Builder
	for i := range n {
		b.WriteString(strings.ReplaceAll(pattern, "#", fmt.Sprint(i)))
	}
	return b.String()
}

func TestRefusesHTMLThatWouldExplode(t *testing.T) {
	open := numbered("<b id=#>", 400)
	blocks := strings.Repeat("<p>x", 25_000)
	for name, source := range map[string]string{
		"unclosed":         "<p>" + open + blocks,
		"attributes":       "<p><b" + numbered(" a#", 5000) + ">" + blocks,
		"ignored end tags": "<div>" + numbered("<b id=#><table></b></table>", 400) + "</div>" + blocks,
		"surviving links":  "<table>" + numbered("<a href=#>"+strings.Repeat("<div>", 9), 45) + strings.Repeat("<tr>x", 25_000),
		"noscript":         "<body><noscript><p>" + open + blocks,
		"svg":              "<svg><style><p>" + open + blocks,
		"comment in svg":   `<svg><style><!--</style><i title="--><p>` + open + blocks + `">`,
		"CDATA":            `<svg><![CDATA[><i title="]]><p>` + open + blocks + `">`,
		"nesting":          strings.Repeat("<div>", 600) + "x",
	} {
		if _, err := Parse(source); !errors.Is(err, ErrTooComplex) {
			t.Errorf("%s: got error %v, want ErrTooComplex", name, err)
		}
	}
}

func TestAcceptsSloppyHTML(t *testing.T) {
	const link = `<a href="https://library.example/guides/#">Guide</a>`
	for name, source := range map[string]string{
		"unclosed items":  "<ul>" + numbered(`<li><font face="Arial" size=2><b>Item #`, 900),
		"unclosed links":  "<ul>" + numbered(`<li><a href="https://library.example/guides/#">Guide`, 500),
		"unclosed cells":  "<table>" + numbered(`<tr><td><font size=2><b>Item<td><a href="https://library.example/#">Guide`, 900),
		"many colours":    numbered(`<p><font color="##">Line`, 250),
		"unclosed fonts":  numbered(`<font color="navy">Line #<br>`, 300),
		"misnested":       numbered(`<p><b><i>Hours</b></i> `+link, 500),
		"many links":      numbered("<p><span><b>"+link+"</b></span></p>", 3000),
		"icon and script": `<svg><path/></svg><script>if (a<b) go()</script>` + numbered("<p>"+link+"</p>", 100),
		"Word":            `<style><!-- p {margin:0} --></style>` + numbered("<p><b>"+link+"</b><o:p></o:p></p>", 2000),
	} {
		if _, err := Parse(source); err != nil {
			t.Errorf("%s: got error %v, want none", name, err)
		}
	}
}

// assertBoundsTree compares the estimate with the real tree, with scripting on and off.
func assertBoundsTree(t *testing.T, source string) {
	t.Helper()
	estimated := estimateTreeSize(source, math.MaxInt)
	for _, scripting := range []bool{true, false} {
		root, err := html.ParseWithOptions(strings.NewReader(source), html.ParseOptionEnableScripting(scripting))
		if err != nil {
			return
		}

		size := nodeSize
		for n := range root.Descendants() {
			size += nodeSize + len(n.Attr)*attributeSize
		}
		if size > estimated {
			t.Fatalf("%q, scripting %v: got an estimate of %d, want at least %d", source, scripting, estimated, size)
		}
	}
}

var pieces = strings.Split(`<b>|</b>|<b a b c d e f g h i j k l m n o p>|<i x=#>|</i>|<a href=#>|</a>|<nobr a b c d>|</nobr>|<font size=1/>|</font>|`+
	`<p>|</p>|<div>|<div><div><div><div>|<a href=# b c d e f g h i j k l m n>|</div>|<li>|<span>|</span>|<br>|</br>|<table>|</table>|<td>|</td>|<tr>|<col>|<caption>|<select>|</select>|<option>|`+
	`<object>|</object>|<template>|</template>|<button>|<svg>|</svg>|<desc>|</desc>|<math>|<mi>|<noscript>|</noscript>|<style>|</style>|`+
	`<title>|<![CDATA[|]]>|<!--|-->|<u t="|">|</body>|<frameset>|x|x| `, "|")

// fromPieces builds HTML in which each byte of choices selects a piece. It repeats the second half, so that
// a tag that is wrongly counted as closed adds up.
func fromPieces(choices []byte) string {
	var parts []string
	for _, c := range choices {
		parts = append(parts, pieces[int(c)%len(pieces)])
	}

	half := len(parts) / 2
	return strings.Join(parts[:half], "") + numbered(strings.Join(parts[half:], ""), 12) + strings.Repeat("<p>x", 30)
}

func TestEstimateBoundsTree(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		choices := make([]byte, 2+random.IntN(16))
		for i := range choices {
			choices[i] = byte(random.IntN(len(pieces)))
		}
		assertBoundsTree(t, fromPieces(choices))
	}
}

func FuzzEstimateBoundsTree(f *testing.F) {
	f.Add([]byte("<p><b id=1><table></b></table><p>x<p>y"))
	f.Add([]byte{2, 13, 13, 1, 11, 54})
	f.Fuzz(func(t *testing.T, data []byte) {
		data = data[:min(len(data), 200)]
		assertBoundsTree(t, string(data))
		assertBoundsTree(t, fromPieces(data[:min(len(data), 40)]))
	})
}
