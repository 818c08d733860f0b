package persist

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"
)

func FuzzPack(f *testing.F) {
	for _, text := range []string{"", "x", severalLogs(1), severalLogs(20)} {
		f.Add([]byte(text))
		f.Add(pack([]byte(text)))
	}
	f.Add(foldedLogs(f))
	f.Fuzz(func(t *testing.T, text []byte) {
		if again, err := unpack(pack(text)); err != nil || !bytes.Equal(again, text) {
			t.Fatalf("%q is unpacked as %q, %v", text, again, err)
		}
		if again, err := unpack(fold(text)); err != nil || !bytes.Equal(again, text) {
			t.Fatalf("%q is unfolded as %q, %v", text, again, err)
		}
		if _, err := unpack(text); err != nil && len(err.Error()) < 10 {
			t.Errorf("the error does not say what is wrong: %v", err)
		}
	})
}

// foldedLogs returns severalLogs(50) in the format of record version 1.
func foldedLogs(t testing.TB) []byte {
	folded, err := os.ReadFile("testdata/logs.folded")
	if err != nil {
		t.Fatal(err)
	}
	return folded
}

func TestUnpackReadsFoldedText(t *testing.T) {
	if text, err := unpack(foldedLogs(t)); err != nil || string(text) != severalLogs(50) {
		t.Errorf("%d bytes, %v", len(text), err)
	}
}

// The logs of several servers are similar. Packed, they hardly take more space than one, however far apart they are in
// the text.
func TestPackCompressesSimilarLogs(t *testing.T) {
	one, five := pack([]byte(logOf(8000))), pack([]byte(severalLogs(8000)))
	if len(five) > len(one)*11/10 {
		t.Errorf("one log takes %d bytes, five take %d", len(one), len(five))
	}
}

func TestUnpackRefusesTruncatedText(t *testing.T) {
	for name, whole := range map[string][]byte{"packed": pack([]byte(severalLogs(50))), "folded": foldedLogs(t)} {
		for n := 1; n < len(whole); n++ {
			if text, err := unpack(whole[:n]); err == nil {
				t.Errorf("%s: %d of %d bytes are unpacked to %d", name, n, len(whole), len(text))
			}
		}
	}
}

func severalLogs(entries int) string {
	return strings.Repeat(`{"server":"S","log":`+logOf(entries)+`},`, 5)
}

func logOf(entries int) string {
	var b strings.Builder
	b.WriteByte('[')
	for i := range entries {
		fmt.Fprintf(&b, `{"index":%d,"term":%d,"type":"write","data":{"client":"C1","serial":%d,"key":"x","value":"v%d"}},`, i, i/100, i, i*7919%10007)
	}
	return strings.TrimSuffix(b.String(), ",") + "]"
}
