package wsconn

import (
	"bytes"
	"io"
	"net"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

var normalClose = []byte{0x88, 2, 0x03, 0xe8}

func TestCloseFrameIsFoundInPiecesOfAnySize(t *testing.T) {
	lookalike := func(n int) []byte { return bytes.Repeat([]byte{0x88, 0}, n/2) }
	for _, last := range [][]byte{normalClose, {0x88, 0}} {
		want := slices.Concat([]byte{0x01, 4}, lookalike(4), []byte{0x89, 0}, []byte{0x80, 126, 1, 0}, lookalike(256),
			[]byte{0x82, 127, 0, 0, 0, 0, 0, 1, 0, 0}, lookalike(1<<16), last)
		for _, size := range []int{1, 3, 128, 1 << 20} {
			var f closeFinder
			var got []byte
			for piece := range slices.Chunk(slices.Concat(want, []byte{0x81, 1, 'x'}), size) {
				got = append(got, f.scan(piece)...)
			}
			if !f.found || !bytes.Equal(got, want) {
				t.Errorf("in pieces of %d: got %d bytes, want %d", size, len(got), len(want))
			}
		}
	}
}

// The client reads nothing until the library has written its Close frame, tried to send more, and closed the connection.
func TestSlowClientGetsTheCloseFrameLast(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		server, client := net.Pipe()
		l := &transport{Conn: server, stallTimeout: time.Minute}
		l.holdText([]byte("first"))
		go l.release()
		synctest.Wait()
		for _, frame := range [][]byte{normalClose, {0x81, 1, 'x'}} {
			if _, err := l.Write(frame); err != nil {
				t.Fatal(err)
			}
		}
		if l.holdText([]byte("late")) || l.Close() != nil {
			t.Error("a message was accepted after the Close frame, or closing failed")
		}
		if got, _ := io.ReadAll(client); !bytes.Equal(got, slices.Concat([]byte("\x81\x05first"), normalClose)) {
			t.Errorf("got %q", got)
		}
	})
}

func TestClosingDoesNotWaitForAStalledClient(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		server, client := net.Pipe()
		l := &transport{Conn: server, stallTimeout: time.Minute}
		l.hold()
		_, _ = l.Write(normalClose)
		_ = l.Close()
		err := l.release()
		if _, after := client.Read(make([]byte, 1)); err == nil || after != io.EOF {
			t.Errorf("release returned %v, and then the client got %v", err, after)
		}
	})
}
