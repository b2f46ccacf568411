// SPDX-License-Identifier: Apache-2.0

package codepage

import (
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/korean"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"
)

// Texts are read as they were written, be they a single name.
func TestGuess(t *testing.T) {
	for _, tc := range []struct {
		text string
		e    encoding.Encoding
	}{
		{"Où est la bibliothèque ? Über die Brücke, señor.", charmap.Windows1252},
		{"“Where’s the café?” – Upstairs… £2, 10 m² · 5 €", charmap.Windows1252},
		{"name\nBjørn Kjær\nÅse Røed\n", charmap.Windows1252},
		{"name\nGuenièvre Noël\nNiccolò Gullì\nCauã Simões\nMaría Núñez\n", charmap.Windows1252},
		{"name\nÞórður Guðmundsson\nÆsa Jónsdóttir\n", charmap.Windows1252},
		{"name\nPetra Jurić\nTom Ashby\nZoë Quinn\n", charmap.Windows1250},
		{"name\nPaweł Dąbrowski\n", charmap.Windows1250},
		{"name\nJiří Němec\n", charmap.Windows1250},
		{"name\nZsófia Szűcs\nLászló Erdős\n", charmap.Windows1250},
		{"otázka\nKde najdu učebnice? V prvním patře.\n", charmap.Windows1250},
		{"name\nÇağlar Yıldız\nAyşe Şahin\nİrem Doğan\n", charmap.Windows1254},
		{"name\nJānis Bērziņš\nĒriks Kalniņš\n", charmap.Windows1257},
		{"question,answer\nгде карта,на втором этаже\n", charmap.Windows1251},
		{"name\nИван Петров\n", charmap.KOI8R},
		{"name\nΕλένη Παπαδοπούλου\n", charmap.Windows1253},
		{"name\nשרה כהן\nדוד לוי\n", charmap.Windows1255},
		{"name\nفاطمة الأحمد\n", charmap.Windows1256},
		{"借りている本はどこで返せますか。", japanese.ShiftJIS},
		{"first,last\n花子,山田\n太郎,佐藤\n", japanese.ShiftJIS},
		{"借りている本はどこで返せますか。", japanese.EUCJP},
		{"도서관은 언제 문을 여나요", korean.EUCKR},
		{"first,last\n민준,김\n서연,이\n", korean.EUCKR},
		{"name,note\n李雷,图书馆什么时候开门\n", simplifiedchinese.GB18030},
		{"first,last\n雷,李\n娜,王\n", simplifiedchinese.GB18030},
		{"name\n邦潮沥泪\n", simplifiedchinese.GB18030},
		{"圖書館什麼時候開門", traditionalchinese.Big5},
	} {
		raw, err := tc.e.NewEncoder().Bytes([]byte(tc.text))
		if err != nil {
			t.Fatal(err)
		}
		if got, _ := Guess(raw); got != tc.e {
			t.Errorf("%s: taken for %v", tc.text, got)
		}
	}
}

// Where another encoding makes as good a text, it is named. A clear text has no rival.
func TestGuessReportsRunnerUp(t *testing.T) {
	for text, want := range map[string]encoding.Encoding{
		"name\nK\xeadziora\n":                    charmap.Windows1252, // Kędziora rather than Kêdziora
		"name\nJos\xe9 Garc\xeda, Fran\xe7ois\n": nil,
		"plain":                                  nil,
	} {
		if _, rival := Guess([]byte(text)); rival != want {
			t.Errorf("%q: the rival is %v", text, rival)
		}
	}
}

func FuzzGuess(f *testing.F) {
	f.Add([]byte("Juri\xe6"))
	f.Add([]byte("\x81\x40\xff\xe9"))
	f.Fuzz(func(t *testing.T, data []byte) {
		if best, rival := Guess(data); best == nil || best == rival {
			t.Errorf("%v and %v", best, rival)
		}
	})
}

func BenchmarkGuess(b *testing.B) {
	text := []byte(strings.Repeat("name,\xcd\xbc\xca\xe9\xb9\xdd\n", maxSampleBytes/12))
	for b.Loop() {
		Guess(text)
	}
}
