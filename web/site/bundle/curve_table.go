package bundle

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
)

// These describe p256PrecomputedEmbed in Go's crypto/internal/fips140/nistec.
const (
	curveTableStart  = "\x3c\x14\xa9\x18\xd4\x30\xe7\x79\x01\xb6\xed\x5f\xfc\x95\xba\x75"
	curveTableLength = 43 * 32 * 64
	curveTableSum    = "a3a5d08c40939adb7c0e9e4f5b689721296130750ab4e38fe4543294c8dbbfe3"
)

// clearCurveTable fills the table of P-256 points with zeros. Only certificate code reads it, and its 88 KB can't be compressed.
// The checksum makes sure that no other data is cleared if a version of Go changes the table. The module's segments must be merged.
func clearCurveTable(wasm []byte) {
	start := bytes.Index(wasm, []byte(curveTableStart))
	if start < 0 {
		return
	}
	table := wasm[start:min(start+curveTableLength, len(wasm))]
	sum := sha256.Sum256(table)
	if hex.EncodeToString(sum[:]) == curveTableSum {
		clear(table)
	}
}
