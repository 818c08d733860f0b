package textfile

import (
	"errors"
	"math/rand/v2"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/korean"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
)

const (
	chinese = "# 只要一个领导者\n\n三台服务器 S1、S2 和 S3 要保存同样的数据。\n"
	french  = "# Un seul chef\n\nLes serveurs gardent les mêmes données : l’élection a déjà eu lieu.\n"
	german  = "# Nur ein Anführer\n\nDie Server hören „zu“ und wählen.\n"
)

func TestDecode(t *testing.T) {
	for _, c := range []struct {
		name string
		text string
		as   encoding.Encoding
	}{
		{"with a byte-order mark", chinese, unicode.UTF8BOM},
		{"as Notepad's Unicode", chinese, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)},
		{"as UTF-16 in the other order", german, unicode.UTF16(unicode.BigEndian, unicode.UseBOM)},
		{"as UTF-16 without a mark", "version: 1\nsteps: # 步骤\n", unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)},
		{"in GBK", chinese, simplifiedchinese.GBK},
		{"in GBK, with a character that GB 2312 lacks", "朱镕基说：日志要一样。", simplifiedchinese.GBK},
		{"in GBK, a comment", "version: 1 # 两台就够了\n", simplifiedchinese.GBK},
		{"in Windows-1252, French", french, charmap.Windows1252},
		{"in Windows-1252, German", german, charmap.Windows1252},
		{"in UTF-8", chinese + french, encoding.Nop},
		{"empty", "", encoding.Nop},
	} {
		t.Run(c.name, func(t *testing.T) {
			raw, err := c.as.NewEncoder().Bytes([]byte(c.text))
			if err != nil {
				t.Fatal(err)
			}
			got, err := Decode(raw)
			if err != nil || string(got) != c.text {
				t.Errorf("%q, %v", got, err)
			}
		})
	}
}

// What could be one thing or the other is not guessed.
func TestDecodeRefusesWhatIsNotCertain(t *testing.T) {
	for _, c := range []struct {
		text string
		as   encoding.Encoding
	}{
		{"Серверы выбирают лидера.", charmap.Windows1251},
		{"サーバーはリーダーを選ぶ。", japanese.ShiftJIS},
		{"서버가 리더를 뽑는다.", korean.EUCKR},
	} {
		raw, err := c.as.NewEncoder().Bytes([]byte(c.text))
		if err != nil {
			t.Fatal(err)
		}
		if got, err := Decode(raw); !errors.Is(err, ErrEncoding) {
			t.Errorf("%s: %q, %v", c.text, got, err)
		}
	}
	for _, raw := range []string{"V\xc3\xa9d\xc3\xb4 \xff", "a \xb5\xe3 b", "caf\xe9 \x81", "\xff\xfe\x00\xd8"} {
		if got, err := Decode([]byte(raw)); !errors.Is(err, ErrEncoding) {
			t.Errorf("%q: %q, %v", raw, got, err)
		}
	}
}

func TestDecodeTakesAnything(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 20_000 {
		raw := make([]byte, random.IntN(40))
		for i := range raw {
			raw[i] = byte(random.UintN(256))
		}
		if text, err := Decode(raw); err == nil {
			if again, err := Decode(text); err != nil || string(again) != string(text) {
				t.Fatalf("%q becomes %q, and that %q, %v", raw, text, again, err)
			}
		}
	}
}
