package bundle

import "testing"

func TestMergeSegments(t *testing.T) {
	const start = "\x00asm\x01\x00\x00\x00" + "\x05\x03\x01\x00\x01" // the header, and a page of memory
	// "c" at 200, "a" at 64 and "b" at 67.
	module := start + "\x0b\x16\x03" + "\x00\x41\xc8\x01\x0b\x01c" + "\x00\x41\xc0\x00\x0b\x01a" + "\x00\x41\xc3\x00\x0b\x01b"
	want := start + "\x0b\x12\x02" + "\x00\x41\xc0\x00\x0b\x04a\x00\x00b" + "\x00\x41\xc8\x01\x0b\x01c"
	if got, err := mergeSegments([]byte(module)); err != nil || string(got) != want {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
	for name, damaged := range map[string]string{
		"cut off":     module[:len(module)-1],
		"passive":     start + "\x0b\x04\x01\x01\x01a",
		"overlapping": start + "\x0b\x0e\x02" + "\x00\x41\x01\x0b\x02ab" + "\x00\x41\x02\x0b\x01c",
	} {
		if _, err := mergeSegments([]byte(damaged)); err == nil {
			t.Errorf("%s: no error", name)
		}
	}
}
