package wsconn

import "testing"

func TestANewConnectionReplacesTheOldOneOfItsTab(t *testing.T) {
	f := newFixture(t, nil)
	base := f.url
	// dial returns once the connection has run a command.
	dial := func(target string) *fakeStream {
		f.url = base + target
		client, stream := f.dial(t)
		if err := client.Send(t.Context(), []byte("command")); err != nil {
			t.Fatal(err)
		}
		<-stream.in
		return stream
	}
	targets := []string{"/a?tab=1", "/a?tab=1", "/a?tab=1", "/a?tab=2", "/b?tab=1", "/a", "/a"}
	var streams []*fakeStream
	for _, target := range targets {
		streams = append(streams, dial(target))
	}
	for i, stream := range streams {
		closed := false
		select {
		case <-stream.closed:
			closed = true
		default:
		}
		if want := i < 2; closed != want {
			t.Errorf("connection %d to %s: closed is %v, want %v", i, targets[i], closed, want)
		}
	}
}
