// Package linktext compresses a file into the text of a link, and back.
package linktext

import (
	"bytes"
	"compress/flate"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"strings"

	"raftplayground/internal/budget"
)

const (
	// MaxPayload limits the encoded text, in bytes.
	MaxPayload = 128 << 10
	// MaxFile limits the decoded file, because a short text can expand to a large one.
	MaxFile = 512 << 10
)

// version precedes the encoded file, so that a program can detect a newer format.
const version = "1"

// Package moment exports and documents these errors.
var (
	ErrDamaged  = errors.New("the link is incomplete or damaged")
	ErrNewer    = errors.New("the link was created by a newer version of the playground")
	ErrTooLarge = errors.New("the run in this link is too large")
)

// Encode returns a text of letters, digits, '-', '_' and '.'.
func Encode(raw []byte) (string, error) {
	if len(raw) > MaxFile {
		return "", fmt.Errorf("%w: %d bytes", ErrTooLarge, len(raw))
	}
	var packed bytes.Buffer
	w, err := flate.NewWriter(&packed, flate.BestCompression)
	if err == nil {
		_, err = w.Write(raw)
	}
	if err == nil {
		err = w.Close()
	}
	if err != nil {
		return "", fmt.Errorf("encoding a run: %w", err)
	}
	payload := version + "." + base64.RawURLEncoding.EncodeToString(packed.Bytes())
	if len(payload) > MaxPayload {
		return "", fmt.Errorf("%w: %d bytes", ErrTooLarge, len(payload))
	}
	return payload, nil
}

// Decode reverses Encode, and charges the work to the budget in ctx.
func Decode(ctx context.Context, payload string) ([]byte, error) {
	if len(payload) > MaxPayload {
		return nil, fmt.Errorf("%w: it is %d bytes, but the limit is %d", ErrTooLarge, len(payload), MaxPayload)
	}
	of, text, ok := strings.Cut(payload, ".")
	switch {
	case !ok || of == "" || strings.Trim(of, "0123456789") != "":
		return nil, fmt.Errorf("%w: the version is missing", ErrDamaged)
	case of != version:
		return nil, fmt.Errorf("%w: it has version %.9s, but this server supports version %s", ErrNewer, of, version)
	}
	packed, err := base64.RawURLEncoding.Strict().DecodeString(text)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	rest := bytes.NewReader(packed) // an io.ByteReader, so that flate does not read beyond its own data
	raw, err := io.ReadAll(io.LimitReader(flate.NewReader(rest), MaxFile+1))
	budget.From(ctx).Spend(2 * budget.Units(len(raw)))
	switch {
	case err != nil:
		return nil, fmt.Errorf("%w: %w", ErrDamaged, err)
	case len(raw) > MaxFile:
		return nil, fmt.Errorf("%w: it expands to more than %d bytes", ErrTooLarge, MaxFile)
	case rest.Len() > 0:
		return nil, fmt.Errorf("%w: it has %d trailing bytes", ErrDamaged, rest.Len())
	}
	return raw, nil
}
